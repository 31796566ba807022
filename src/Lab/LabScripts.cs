using Ocf.Kernel;

namespace Ocf.Lab;

/// <summary>The scripts that a lab puts on its machines.</summary>
internal static class LabScripts
{
    public static string ReadEmbedded(string name)
    {
        using var reader = new StreamReader(
            typeof(LabScripts).Assembly.GetManifestResourceStream($"Ocf.Lab.{name}")
            ?? throw new InvariantViolation($"the lab has no {name}"));
        return reader.ReadToEnd();
    }

    /// <summary>
    /// Writes a script that all users may run, because Pacemaker reads the meta-data of agents as <c>hacluster</c>.
    /// </summary>
    public static void Install(string path, string text)
    {
        if (OperatingSystem.IsWindows()) throw new PlatformNotSupportedException();
        File.WriteAllText(path, text);
        File.SetUnixFileMode(path, (UnixFileMode)0b111_101_101); // rwxr-xr-x
    }
}
