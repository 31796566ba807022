using System.Diagnostics;

namespace Ocf.Tests;

internal static class Signals
{
    /// <summary>With the shell's own command, because a minimal system has no program <c>kill</c>.</summary>
    /// <param name="target">A process id, or the negative id of a process group.</param>
    public static void Send(string name, string target)
    {
        using var kill = Process.Start("/bin/sh", ["-c", $"kill -s {name} -- {target}"]);
        kill.WaitForExit();
    }
}
