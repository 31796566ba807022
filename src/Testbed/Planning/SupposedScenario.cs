using System.Text.Json;
using Ocf.Cli;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Builds the scenario of <c>ocf simulate --over-time</c>. It first brings a simulated cluster into the state in which
/// the given cluster would settle, and then injects the hypothetical events.
/// </summary>
internal sealed class SupposedScenario(HypotheticalCluster supposed, SchedulerInput input, InjectedEvents events)
{
    /// <summary>When the hypothetical events occur. It is late enough for agents that take minutes to start.</summary>
    public static readonly TimeSpan EventsAt = TimeSpan.FromMinutes(10);

    public static readonly TimeSpan End = EventsAt + RehearsedCluster.BaseTimeout;

    private static readonly string EventTimeText = TimeText.Write(EventsAt);

    public Scenario Build()
    {
        if (events.HasQuorum is not null || events.StandbyTickets.Count + events.ActivatedTickets.Count > 0)
            throw new CommandFailure(
                ExitCode.Usage, "--over-time cannot suppose a quorum, or a ticket in standby; leave that option out");
        var models = new RehearsalModels(
            supposed.Cluster, new KnownTimes(new(), new(), supposed.History), useGuesses: false).Text;
        var steps = SetupSteps().Concat(PlacementSteps()).Concat(EventSteps());
        var text = $"""
            ocf: 1
            name: over-time
            limit: 1h
            {models}
            steps:
            {string.Concat(steps.Select(step => $"  - {{{step}}}\n"))}
            expect:
              sometimes:
                - that: stable
            """;
        var read = ScenarioReader.Read(text, fileName: "");
        return read.Value ?? throw new CommandFailure(ExitCode.Usage, $"--over-time: {read.FirstError}");
    }

    /// <summary>
    /// Translates a name of the input to its name in the simulated cluster. A clone instance, such as <c>db:0</c>, is
    /// looked up without its number if need be.
    /// </summary>
    private string TranslateName(string id) => supposed.Names.GetValueOrDefault(id)
        ?? supposed.Names.GetValueOrDefault(id.Split(':')[0])
        ?? throw new CommandFailure(ExitCode.Usage, $"--over-time: a cluster of Ocf cannot have '{id}'");

    private static string Quote(string text) => $"\"{JsonEncodedText.Encode(text)}\"";

    /// <summary>
    /// Returns the steps that set the node attributes, take absent nodes down, and grant the tickets that are held.
    /// </summary>
    private IEnumerable<string> SetupSteps()
    {
        foreach (var node in input.Nodes.Where(each => each.Kind == NodeKind.Member))
        {
            var name = TranslateName(node.Name);
            var nodeStatus = input.Status.FirstOrDefault(each => each.Id == node.Id);
            var attributeValues =
                node.Attributes.Concat(nodeStatus?.Attributes ?? []).SelectMany(block => block.Values);
            foreach (var (key, value) in attributeValues.DistinctBy(each => each.Key))
            {
                if (key is "standby" or "maintenance")
                {
                    if (value is "on" or "true" or "yes" or "1") yield return $"at: 20s, {key}: {name}";
                }
                else if (!key.StartsWith("master-", StringComparison.Ordinal))
                {
                    // Promotion scores (master-*) are left out, because the simulated agents set their own.
                    yield return $"at: 10s, attribute: {{node: {name}, name: {Quote(key)}, value: {Quote(value)}}}";
                }
            }

            if (nodeStatus is { UnderMaintenance: true }) yield return $"at: 20s, maintenance: {name}";
            if (nodeStatus is not { InCluster: true }) yield return $"at: 30s, restart: {{node: {name}, down-for: 1d}}";
        }

        // A ticket that is to be revoked is granted only until the time of the events.
        var grantDuration = TimeText.Write(EventsAt - TimeSpan.FromSeconds(10));
        foreach (var ticket in input.Tickets.Where(each => each.Granted && !each.Standby))
            yield return $"at: 10s, grant: {{ticket: {ticket.Id}, node: all}}"
                + (events.RevokedTickets.Contains(ticket.Id) ? $", for: {grantDuration}" : "");
    }

    /// <summary>
    /// Returns the steps that put each service on its planned node. A temporary move suffices, because at equal scores
    /// a service stays where it is.
    /// </summary>
    private IEnumerable<string> PlacementSteps() =>
        from placed in Scheduler.Plan(input).Resources
        where placed.Nodes.Count == 1 && (placed.CloneId is null || placed.Role == Role.Promoted)
        let service = supposed.Cluster.FindGroupWith(supposed.Names.GetValueOrDefault(placed.Definition, ""))
        where service >= 0 && supposed.Names.ContainsKey(placed.Nodes[0])
        group placed.Nodes[0] by supposed.Cluster.Groups[service].Id into nodes
        select $"at: 40s, for: 5m, move: {{resource: {nodes.Key}, to: {TranslateName(nodes.First())}}}";

    /// <summary>Returns the steps that inject the hypothetical events, and the step that ends the run.</summary>
    private IEnumerable<string> EventSteps()
    {
        foreach (var node in events.FailedNodes) yield return $"at: {EventTimeText}, power-off: {TranslateName(node)}";
        foreach (var node in events.LeavingNodes)
            yield return $"at: {EventTimeText}, restart: {{node: {TranslateName(node)}, down-for: 1d}}";
        foreach (var node in events.JoiningNodes
            .Where(up => !input.Status.Any(status => status.Name == up && status.InCluster == true)))
            yield return $"at: {EventTimeText}, restart: {TranslateName(node)}";
        foreach (var ticket in events.GrantedTickets)
            yield return $"at: {EventTimeText}, grant: {{ticket: {ticket}, node: all}}";
        foreach (var result in events.OperationResults.Where(each => each.ExitCode != 0))
        {
            var group = supposed.Cluster.Groups[supposed.Cluster.FindGroupWith(TranslateName(result.Resource))];
            var resourceId = group.CloneOptions is null ? TranslateName(result.Resource) : group.Members[^1].Id;
            var fault = $"at: {EventTimeText}, fail-resource: {{id: {resourceId}, node: {TranslateName(result.Node)}";
            // Kill the resource, so that its recovery calls the action that is set to fail.
            if (result.Task != "monitor") yield return $"{fault}, action: {result.Task}, count: 1}}";
            yield return $"{fault}, how: die}}";
        }

        yield return $"at: {TimeText.Write(End)}, stop: {{}}";
    }
}
