using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;

namespace Ocf.Monitor;

/// <summary>Runs a program in a session of its own, so that it can be killed with all that it has started.</summary>
internal static class AgentProcess
{
    private const int MaxOutput = 4096;

    /// <summary>A child that the program leaves in the background keeps the pipes open.</summary>
    private static readonly TimeSpan OutputTimeout = TimeSpan.FromMilliseconds(500);

    /// <param name="environment">Nothing is inherited.</param>
    /// <returns>No exit code if the program has been killed.</returns>
    public static async Task<(int? ExitCode, string Output)> RunAsync(
        string[] command, IReadOnlyDictionary<string, string> environment, TimeProvider time, CancellationToken kill)
    {
        // The runtime ignores SIGPIPE, which the program would inherit.
        var start = new ProcessStartInfo("/usr/bin/env", ["--default-signal", "/usr/bin/setsid", .. command])
        {
            RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true,
            WorkingDirectory = "/",
        };
        start.Environment.Clear();
        foreach (var (name, value) in environment) start.Environment[name] = value.Replace('\0', ' ');
        using var process = Process.Start(start) ?? throw new IOException($"{command[0]} does not start");
        process.StandardInput.Close();
        using var reading = new CancellationTokenSource(Timeout.InfiniteTimeSpan, time);
        var output = Task.WhenAll(
            ReadAsync(process.StandardOutput, reading.Token), ReadAsync(process.StandardError, reading.Token));
        try
        {
            await process.WaitForExitAsync(kill);
            reading.CancelAfter(OutputTimeout);
            return (process.ExitCode, string.Concat(await output));
        }
        catch (OperationCanceledException)
        {
            Kill(process);
            await reading.CancelAsync();
            return (null, string.Concat(await output));
        }
    }

    /// <summary>The tree has the children that left the group, and the group those whose parent has ended.</summary>
    private static void Kill(Process process)
    {
        const int sigKill = 9;
        try
        {
            process.Kill(entireProcessTree: true);
        }
        catch (Exception fault) when (fault is AggregateException or Win32Exception)
        {
            // A child of sudo is beyond this user's reach.
        }

        _ = Signal(-process.Id, sigKill);
    }

    private static async Task<string> ReadAsync(StreamReader pipe, CancellationToken end)
    {
        var (kept, block) = (new StringBuilder(), new char[MaxOutput]);
        try
        {
            using (pipe)
                while (await pipe.ReadAsync(block, end) is > 0 and var count)
                    kept.Append(block, 0, Math.Min(count, MaxOutput - kept.Length));
        }
        catch (OperationCanceledException)
        {
            // What has come so far is the output.
        }

        return kept.ToString();
    }

    [DllImport("libc", EntryPoint = "kill")]
    private static extern int Signal(int process, int signal);
}
