using System.CommandLine;
using System.Globalization;
using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary><c>ocf resource report</c> and <c>trace</c>: the health of a resource on this node (paper 4.4.2).</summary>
internal static class HealthCommands
{
    public static Command CreateReport()
    {
        var id = new Argument<string>("RESOURCE") { Description = "Its id" };
        id.CompleteResources();
        var health = new Argument<string>("HEALTH")
        {
            Description = "ok, degraded, failed, or failed-here to have it recovered on another node",
            HelpName = "HEALTH",
        };
        health.AcceptOnlyFromAmong("ok", "degraded", "failed", "failed-here");
        var reason = new Argument<string?>("REASON") { Description = "One line", Arity = ArgumentArity.ZeroOrOne };
        var evidence = new Option<string?>("--evidence")
        {
            Description = "What helps to find the cause of a failure",
            HelpName = "TEXT",
        };
        var command = ClientCommand.Create(
            "report", "Report the health of a resource; each report is a heartbeat", [id, health, reason],
            async (parsed, cluster, stop) =>
            {
                var name = parsed.GetRequiredValue(id);
                var healthName = parsed.GetRequiredValue(health).Replace("-", "");
                var healthValue = Enum.Parse<ResourceHealth>(healthName, ignoreCase: true);
                var reasonText = parsed.GetValue(reason) ?? "";
                var evidenceText = parsed.GetValue(evidence) ?? "";
                if (await cluster.Health.Of(name).ReportAsync(healthValue, reasonText, evidenceText, stop)) return;
                throw new CommandFailure(
                    ExitCode.Unsatisfied,
                    $"ignored: this instance of '{name}' does not run on this node, or the node is under maintenance");
            });
        command.Add(evidence);
        return command;
    }

    public static Command CreateTrace(Terminal terminal)
    {
        var id = new Argument<string>("RESOURCE") { Description = "Its id" };
        id.CompleteResources();
        var follow = new Option<bool>("--follow", "-f") { Description = "Also print each further action" };
        var command = ClientCommand.CreateLongRunning(
            "trace", "Print the failures of a resource on this node, with what its agent printed", [id],
            async (parsed, cluster, stop) =>
            {
                var name = parsed.GetRequiredValue(id);
                var isEmpty = true;
                await foreach (var entry in cluster.Health.TraceAsync(name, parsed.GetValue(follow), stop))
                {
                    Print(entry, terminal.Output);
                    isEmpty = false;
                }

                if (isEmpty) await PointToOtherNodesAsync(name, cluster, terminal, stop);
                return ExitCode.Success;
            });
        command.Add(follow);
        return command;
    }

    /// <summary>
    /// Names the other nodes on which the resource failed, because a node keeps only the output of its own agents.
    /// </summary>
    private static async Task PointToOtherNodesAsync(
        string name, Cluster cluster, Terminal terminal, CancellationToken stop)
    {
        terminal.Error.WriteLine($"this node remembers no failure of '{name}'");
        var status = await cluster.GetStatusAsync(GetStatus.InteractiveTimeout, explain: null, stop);
        var failures =
            from resource in status.Resources
            where resource.IsPartOf(name)
            from instance in resource.Instances
            where instance.FailCount > 0 && instance.Node != status.Details.Node
            select instance;
        foreach (var failure in failures)
            terminal.Error.WriteLine($"it has failed on {failure.Node} ({failure.Reason}); run this command there");
    }

    private static void Print(TraceEntry entry, TextWriter output)
    {
        var at = DateTimeOffset.FromUnixTimeMilliseconds(entry.At).ToString("u", CultureInfo.InvariantCulture);
        output.WriteLine($"{at} {(entry.IsFailure ? "FAILED" : "ok    ")} {entry.Text}");
        // Replace control characters, so that a service's output cannot control the administrator's terminal.
        foreach (var line in entry.Evidence.Split('\n', StringSplitOptions.RemoveEmptyEntries))
            output.WriteLine($"    {string.Concat(line.Select(each => char.IsControl(each) ? ' ' : each))}");
        output.Flush();
    }
}
