using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// How many files this process may have open. systemd gives a service a soft limit of 1,024, and leaves it to the
/// program to raise that. A node without a free descriptor cannot stop a resource, and is fenced.
/// </summary>
internal static partial class DescriptorLimit
{
    /// <summary>
    /// The number of descriptors that clients must leave to agents, fencing and the store. At most half of the limit is
    /// reserved.
    /// </summary>
    private const int Reserve = 4096;

    /// <summary>
    /// Administrators may use one eighth of the reserve, because agents and operators connect as administrators.
    /// </summary>
    private const int AdministratorShareDivisor = 8;

    /// <summary>FD_SETSIZE: a program that calls <c>select</c> fails with a higher descriptor.</summary>
    private const ulong DefaultSoft = 1024;

    private const int OpenFiles = 7; // RLIMIT_NOFILE

    /// <summary>The soft limit that child processes get: the one from before <see cref="Raise"/>, else null.</summary>
    public static ulong? ForChildren { get; private set; }

    public static long Current => Read() is { } limits ? (long)Math.Min(limits.Soft, int.MaxValue) : (long)DefaultSoft;

    /// <summary>Raises the soft limit to the hard one.</summary>
    public static void Raise()
    {
        if (ForChildren is not null || Read() is not { } limits) return;
        // Unless the program is compiled natively, the .NET runtime has already raised the soft limit, so assume that
        // the original one was the default. Only the runtime's host sets TRUSTED_PLATFORM_ASSEMBLIES.
        var isNative = AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES") is null;
        ForChildren = isNative ? limits.Soft : Math.Min(limits.Soft, DefaultSoft);
        SetLimits(process: 0, OpenFiles, limits with { Soft = limits.Hard }, previous: 0);
    }

    /// <summary>
    /// Returns whether a client may keep its descriptor. The kernel assigns the lowest free number, so a high number
    /// means that few are free. If no client keeps a high one, the highest numbers always remain for the rest of the
    /// process.
    /// </summary>
    public static bool HasRoomFor(Socket client, bool isAdministrator = false)
    {
        var limit = Current;
        var reserve = Math.Min(Reserve, limit / 2);
        var usableReserve = isAdministrator ? reserve / AdministratorShareDivisor : 0;
        return client.Handle < limit - reserve + usableReserve;
    }

    private static Limits? Read() => GetLimits(process: 0, OpenFiles, next: 0, out var limits) == 0 ? limits : null;

    // For prlimit, process 0 is this process, and a null pointer (0) leaves out the new or the previous limits.
    [LibraryImport("libc", EntryPoint = "prlimit")]
    private static partial int GetLimits(int process, int resource, nint next, out Limits previous);

    [LibraryImport("libc", EntryPoint = "prlimit")]
    private static partial int SetLimits(int process, int resource, in Limits next, nint previous);

    /// <summary><c>struct rlimit</c> of a 64-bit Linux.</summary>
    private readonly record struct Limits(ulong Soft, ulong Hard);
}
