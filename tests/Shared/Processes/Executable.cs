using System.Diagnostics;

namespace Ocf.Tests;

/// <summary>A file that a test writes and then runs.</summary>
internal static class Executable
{
    /// <summary>
    /// Another process writes the file. A fork in a parallel test would inherit it from this process, and Linux runs no
    /// file that is open for writing.
    /// </summary>
    public static void Write(string path, string text)
    {
        var start = new ProcessStartInfo("install", ["-Dm700", "/dev/stdin", path]) { RedirectStandardInput = true };
        using var writer = Process.Start(start) ?? throw new InvalidOperationException("install does not start");
        writer.StandardInput.Write(text + "\n");
        writer.StandardInput.Close();
        writer.WaitForExit();
        Assert.Equal(0, writer.ExitCode);
    }
}
