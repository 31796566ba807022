namespace Ocf.Real;

/// <summary>The kernel draws this id anew at each boot.</summary>
internal static class BootId
{
    public static string Read() => File.ReadAllText("/proc/sys/kernel/random/boot_id").Trim();
}
