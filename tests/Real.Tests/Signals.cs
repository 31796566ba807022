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
        // One thread gets the signal, and stops the others only when it runs. Until then they answer requests.
        if (name == "STOP" && !target.StartsWith('-'))
            Assert.True(SpinWait.SpinUntil(() => HasStopped(target), TimeSpan.FromMinutes(1)), $"{target} runs on");
    }

    private static bool HasStopped(string process)
    {
        try
        {
            return Directory.GetDirectories($"/proc/{process}/task").Select(task => File.ReadAllText($"{task}/stat"))
                .All(stat => stat[stat.LastIndexOf(')') + 2] is not ('R' or 'S'));
        }
        catch (IOException)
        {
            return !Directory.Exists($"/proc/{process}");
        }
    }
}
