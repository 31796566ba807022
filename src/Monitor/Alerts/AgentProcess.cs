using System.Text;

namespace Ocf.Monitor;

/// <summary>Runs a program in a session of its own, so that it can be killed with all that it has started.</summary>
internal static class AgentProcess
{
    private const int MaxOutputChars = 4096;

    /// <summary>
    /// How long to wait for output after the program exits. A child left in the background would keep the pipes open.
    /// </summary>
    private static readonly TimeSpan OutputTimeout = TimeSpan.FromMilliseconds(500);

    /// <param name="environment">The complete environment. Nothing is inherited.</param>
    /// <returns>The exit code, or null if the program was killed, and the start of its output and errors.</returns>
    public static async Task<(int? ExitCode, string Output)> RunAsync(
        string[] command, IReadOnlyDictionary<string, string> environment, TimeProvider time, CancellationToken kill)
    {
        string[] variables = [.. environment.Select(each => $"{each.Key}={each.Value.Replace('\0', ' ')}")];
        // Start the program through 'nice -n 0', which changes no priority and only performs the exec. A direct exec
        // would block this thread if the program's file system hangs. A shell cannot replace nice, because a shell
        // drops the environment variables whose names it cannot use.
        var launch = new Launch("/usr/bin/nice", ["-n", "0", .. command], variables);
        var process = ChildProcess.StartDetached(launch, out var standardOutput, out var errors);
        using var readCancellation = new CancellationTokenSource(Timeout.InfiniteTimeSpan, time);
        var output = Task.WhenAll(
            ReadAsync(new(standardOutput), readCancellation.Token), ReadAsync(new(errors), readCancellation.Token));
        try
        {
            var code = await process.WaitAsync(kill);
            readCancellation.CancelAfter(OutputTimeout);
            return (code, string.Concat(await output));
        }
        catch (OperationCanceledException)
        {
            process.Kill();
            await readCancellation.CancelAsync();
            return (null, string.Concat(await output));
        }
    }

    /// <summary>Drains the pipe, so that the program never blocks, but keeps only the first characters.</summary>
    private static async Task<string> ReadAsync(StreamReader pipe, CancellationToken cancellation)
    {
        var text = new StringBuilder();
        var buffer = new char[MaxOutputChars];
        try
        {
            using (pipe)
                while (await pipe.ReadAsync(buffer, cancellation) is > 0 and var count)
                    text.Append(buffer, 0, Math.Min(count, MaxOutputChars - text.Length));
        }
        catch (OperationCanceledException)
        {
            // Return what has been read so far.
        }

        return text.ToString();
    }
}
