using System.CommandLine;
using System.Diagnostics;
using System.Globalization;

namespace Ocf.Cli;

/// <summary>
/// A command that runs for as long as this program holds something in the cluster, as <c>flock</c> runs one on one
/// machine. It finds its fencing token in <c>OCF_TOKEN</c>.
/// </summary>
internal static class HeldProgram
{
    /// <summary>How long the command may take to end after SIGTERM.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(10);

    public static Argument<string[]> Argument(string description) => new("COMMAND")
    {
        Description = description,
        Arity = ArgumentArity.OneOrMore,
    };

    /// <param name="lost">Cancelled when the program may not go on.</param>
    /// <param name="what">What it holds, in words.</param>
    /// <returns>The exit code of the command.</returns>
    public static async Task<int> RunAsync(
        IReadOnlyList<string> command, ulong token, CancellationToken lost, string what, CancellationToken stop)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stop, lost);
        var exitCode = await RunAsync(command, token, end.Token);
        return lost.IsCancellationRequested
            ? throw new CommandFailure(ExitCode.NotConnected, $"{what} was lost, and the command was stopped")
            : exitCode;
    }

    /// <param name="variables">What else the command finds in its environment.</param>
    public static async Task<int> RunAsync(
        IReadOnlyList<string> command, ulong token, CancellationToken stop, params (string, string)[] variables)
    {
        var start = new ProcessStartInfo(command[0], command.Skip(1))
        {
            Environment = { ["OCF_TOKEN"] = token.ToString(CultureInfo.InvariantCulture) },
        };
        foreach (var (name, value) in variables) start.Environment[name] = value;
        using var process = Start(start);
        try
        {
            await process.WaitForExitAsync(stop);
        }
        catch (OperationCanceledException)
        {
            // A minimal system has no program kill, but every shell has the command.
            using var terminate = Process.Start("/bin/sh", ["-c", $"kill -TERM {process.Id}"]);
            var ended = process.WaitForExitAsync(CancellationToken.None);
            await Task.WhenAny(ended, Task.Delay(Grace, CancellationToken.None));
            if (!process.HasExited) process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync(CancellationToken.None);
        }

        return process.ExitCode;
    }

    private static Process Start(ProcessStartInfo start)
    {
        try
        {
            return Process.Start(start) ?? throw new InvalidOperationException("no process was started");
        }
        catch (System.ComponentModel.Win32Exception fault)
        {
            throw new CommandFailure(ExitCode.Usage, $"{start.FileName} cannot be run: {fault.Message}");
        }
    }
}
