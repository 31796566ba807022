using System.CommandLine;
using Ocf.Client;

namespace Ocf.Cli;

/// <summary>
/// Builds commands that act as ordinary clients of the local node (<see cref="Cluster"/>), and maps their exceptions to
/// exit codes.
/// </summary>
internal static class ClientCommand
{
    /// <summary>Creates a command with the options <c>--socket</c> and <c>--timeout</c>.</summary>
    /// <param name="run">The command's action.</param>
    /// <param name="confirm">Runs before the timeout starts, because it may wait for the user.</param>
    public static Command Create(
        string name, string description, Argument[] arguments, Func<ParseResult, Cluster, CancellationToken, Task> run,
        Func<ParseResult, CancellationToken, Task>? confirm = null)
    {
        var socket = LocalNode.SocketOption();
        var timeout = SecondsOption.Create("--timeout", "Seconds to wait for the cluster");
        var command = new Command(name, description) { socket, timeout };
        foreach (var argument in arguments) command.Add(argument);
        command.SetAction(async (parsed, stop) =>
        {
            if (confirm is not null) await confirm(parsed, stop);
            using var waitTimeout = CreateTimeoutSource(TimeSpan.FromSeconds(parsed.GetValue(timeout)), stop);
            return await RunAsync(
                async () =>
                {
                    await run(
                        parsed, CreateClient(LocalNode.ResolveSocketPath(parsed.GetValue(socket))), waitTimeout.Token);
                    return ExitCode.Success;
                },
                stop);
        });
        return command;
    }

    /// <summary>
    /// Creates a command without a timeout, which may run until it is stopped and returns its own exit code.
    /// </summary>
    public static Command CreateLongRunning(
        string name, string description, Argument[] arguments,
        Func<ParseResult, Cluster, CancellationToken, Task<int>> run)
    {
        var socket = LocalNode.SocketOption();
        var command = new Command(name, description) { socket };
        foreach (var argument in arguments) command.Add(argument);
        command.SetAction((parsed, stop) =>
            RunAsync(() => run(parsed, CreateClient(parsed.GetValue(socket)), stop), stop));
        return command;
    }

    /// <summary>
    /// Creates a command whose exit code decides whether a script continues. An interruption therefore gives
    /// <see cref="ExitCode.Interrupted"/>, whereas the other commands treat it as success.
    /// </summary>
    public static Command CreateInterruptible(
        string name, string description, Argument[] arguments, Option[] options,
        Func<ParseResult, Cluster, CancellationToken, Task<int>> run) =>
        CreateLongRunning(name, description, arguments, async (parsed, cluster, stop) =>
        {
            try
            {
                await cluster.GetMembershipAsync(stop); // Fails at once where no node runs.
                return await run(parsed, cluster, stop);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                return ExitCode.Interrupted;
            }
        }).With(options);

    /// <summary>
    /// Returns a client without a connect timeout, because a command either has its own timeout or waits for the node
    /// to start.
    /// </summary>
    private static Cluster CreateClient(string? socket) =>
        new(new ClusterOptions { Socket = socket, ConnectTimeout = Timeout.InfiniteTimeSpan });

    public static Command With(this Command command, params Option[] options)
    {
        foreach (var option in options) command.Add(option);
        return command;
    }

    /// <summary>
    /// Returns a token source that is cancelled after the given time, or when the command is stopped.
    /// </summary>
    public static CancellationTokenSource CreateTimeoutSource(TimeSpan time, CancellationToken stop)
    {
        var source = CancellationTokenSource.CreateLinkedTokenSource(stop);
        source.CancelAfter(time);
        return source;
    }

    /// <summary>Runs an action, and translates the client library's exceptions into messages and exit codes.</summary>
    public static async Task<int> RunAsync(Func<Task<int>> run, CancellationToken stop)
    {
        try
        {
            return await run();
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return ExitCode.Success;
        }
        catch (OperationCanceledException)
        {
            throw new CommandFailure(
                ExitCode.Timeout, "the cluster has not answered in time: see 'ocf status' for its quorum");
        }
        catch (NodeUnavailableException fault)
        {
            throw new CommandFailure(ExitCode.NotConnected, fault.Message);
        }
        catch (Exception fault) when (fault is RequestRefusedException or BarrierBrokenException)
        {
            // A user who lacks the permission gets this exit code too, because scripts written for 0.3.0 expect it.
            throw new CommandFailure(ExitCode.Unsatisfied, fault.Message);
        }
        catch (OutcomeUnknownException fault)
        {
            throw new CommandFailure(ExitCode.Indeterminate, fault.Message);
        }
        catch (TimeoutException fault)
        {
            throw new CommandFailure(ExitCode.Timeout, fault.Message);
        }
    }
}
