using System.CommandLine;
using Ocf.Alerts;
using Ocf.Client;

namespace Ocf.Cli;

/// <summary><c>ocf alert</c>: sends a test alert, to check the whole path from this node to the recipients.</summary>
internal static class AlertCommand
{
    public static Command Create(Terminal terminal)
    {
        var id = new Argument<string?>("ALERT")
        {
            Description = "Its id in the cluster file; without it all alerts",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var test = ClientCommand.CreateLongRunning(
            "test", "Have the monitor of this node send a test alert, and show the results", [id],
            (parsed, cluster, stop) => TestAsync(parsed.GetValue(id), cluster, terminal, stop));
        return new Command("alert", "Test the alerts of the cluster file") { test };
    }

    /// <summary>
    /// Requests a test alert and prints the results. It needs no timeout, because the agents have theirs, and the node
    /// limits the wait if its monitor hangs.
    /// </summary>
    private static async Task<int> TestAsync(string? id, Cluster cluster, Terminal terminal, CancellationToken stop)
    {
        if (id is not null && Scenarios.Names.Check(id, "name of an alert") is { } nameError)
            throw new CommandFailure(ExitCode.Usage, nameError);
        try
        {
            var answer = await cluster.CallAsync<AlertsAnswered>(new TestAlert(id ?? ""), stop);
            var (refusal, results) = answer.Parts[0];
            if (refusal != "") throw new CommandFailure(ExitCode.Unsatisfied, refusal);
            foreach (var (target, fault, output) in results)
            {
                terminal.Output.WriteLine($"{target}: {(fault == "" ? "the agent succeeded" : fault)}");
                if (output != "") terminal.Output.WriteLine($"  it printed: {output}");
            }

            return results.All(each => each.Fault == "") ? ExitCode.Success : ExitCode.Unsatisfied;
        }
        catch (OperationCanceledException)
        {
            return ExitCode.Interrupted;
        }
    }
}
