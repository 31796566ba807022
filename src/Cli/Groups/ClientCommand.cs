using System.CommandLine;
using Ocf.Client;

namespace Ocf.Cli;

/// <summary>A command that is a program of the node on this machine, like any other (<see cref="Cluster"/>).</summary>
internal static class ClientCommand
{
    /// <param name="run">Is given the cluster, and ends when the command does.</param>
    /// <param name="confirm">Comes before the timeout begins, because it may wait for a person.</param>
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
            using var waitTimeout = Limited(TimeSpan.FromSeconds(parsed.GetValue(timeout)), stop);
            return await RunAsync(
                async () =>
                {
                    await run(parsed, ClusterAt(LocalNode.PathOf(parsed.GetValue(socket))), waitTimeout.Token);
                    return ExitCode.Success;
                },
                stop);
        });
        return command;
    }

    /// <summary>The same for a command that may go on until it is stopped, and says itself how it ended.</summary>
    public static Command CreateEndless(
        string name, string description, Argument[] arguments,
        Func<ParseResult, Cluster, CancellationToken, Task<int>> run)
    {
        var socket = LocalNode.SocketOption();
        var command = new Command(name, description) { socket };
        foreach (var argument in arguments) command.Add(argument);
        command.SetAction((parsed, stop) =>
            RunAsync(() => run(parsed, ClusterAt(parsed.GetValue(socket)), stop), stop));
        return command;
    }

    /// <summary>The same for a command by whose success a script goes on: to be stopped is no success.</summary>
    public static Command CreateVerdict(
        string name, string description, Argument[] arguments, Option[] options,
        Func<ParseResult, Cluster, CancellationToken, Task<int>> run) =>
        CreateEndless(name, description, arguments, async (parsed, cluster, stop) =>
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

    /// <summary>A command has its own timeout, or waits for the node to start.</summary>
    private static Cluster ClusterAt(string? socket) =>
        new(new ClusterOptions { Socket = socket, ConnectTimeout = Timeout.InfiniteTimeSpan });

    public static Command With(this Command command, params Option[] options)
    {
        foreach (var option in options) command.Add(option);
        return command;
    }

    /// <summary>Cancelled after a time, or when the command is stopped.</summary>
    public static CancellationTokenSource Limited(TimeSpan time, CancellationToken stop)
    {
        var limited = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limited.CancelAfter(time);
        return limited;
    }

    /// <summary>Says in the words of the command line why the cluster did not do it.</summary>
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
            // Also for a user without the right: scripts for 0.3.0 expect this code of these commands.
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
