using System.Text.Json;
using Ocf.Cli;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Builds the scenario of <c>ocf simulate --over-time</c>. It first brings a simulated cluster into the state in which
/// the given cluster would settle, and then injects the hypothetical events.
/// </summary>
/// <remarks>
/// The scenario is written as YAML text, and then parsed. Its timeline: attributes and tickets at 10 s, standby and
/// maintenance at 20 s, absent nodes go down at 30 s, services move to their planned nodes at 40 s, and the events
/// occur at <see cref="EventsAt"/>. A restart with <c>down-for: 1d</c> keeps a node down for the rest of the run.
/// </remarks>
/// <param name="supposed">The cluster as an Ocf configuration, with a map from the input's names to its own.</param>
/// <param name="input">The cluster and its state, in the scheduler's form.</param>
/// <param name="events">The hypothetical events from the command line.</param>
internal sealed class SupposedScenario(HypotheticalCluster supposed, SchedulerInput input, InjectedEvents events)
{
    /// <summary>When the hypothetical events occur. It is late enough for agents that take minutes to start.</summary>
    public static readonly TimeSpan EventsAt = TimeSpan.FromMinutes(10);

    public static readonly TimeSpan End = EventsAt + RehearsedCluster.BaseTimeout;

    private static readonly string EventTimeText = TimeText.Write(EventsAt);

    public Scenario Build()
    {
        var changesTicketStandby = events.StandbyTickets.Count + events.ActivatedTickets.Count > 0;
        var overridesQuorum = events.HasQuorum is not null;
        if (overridesQuorum || changesTicketStandby)
            throw new CommandFailure(
                ExitCode.Usage, "--over-time cannot suppose a quorum, or a ticket in standby; leave that option out");
        var models = new RehearsalModels(
            supposed.Cluster, new KnownTimes(new(), new(), supposed.History), useGuesses: false).ScenarioText;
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
    /// a service stays where it is. Of a clone, only the promoted instance is moved.
    /// </summary>
    private IEnumerable<string> PlacementSteps() =>
        from placed in Scheduler.Plan(input).Resources
        where placed.Nodes.Count == 1 && (placed.CloneId is null || placed.Role == Role.Promoted)
        // Skip a resource or a node that the simulated cluster lacks. The group index is -1 for such a resource.
        let groupIndex = supposed.Cluster.FindGroupWith(supposed.Names.GetValueOrDefault(placed.Definition, ""))
        where groupIndex >= 0 && supposed.Names.ContainsKey(placed.Nodes[0])
        group placed.Nodes[0] by supposed.Cluster.Groups[groupIndex].Id into nodes
        select $"at: 40s, for: 5m, move: {{resource: {nodes.Key}, to: {TranslateName(nodes.First())}}}";

    /// <summary>Returns the steps that inject the hypothetical events, and the step that ends the run.</summary>
    private IEnumerable<string> EventSteps()
    {
        foreach (var node in events.FailedNodes) yield return $"at: {EventTimeText}, power-off: {TranslateName(node)}";
        foreach (var node in events.LeavingNodes)
            yield return $"at: {EventTimeText}, restart: {{node: {TranslateName(node)}, down-for: 1d}}";
        foreach (var node in events.JoiningNodes.Where(name => !IsInCluster(name)))
            yield return $"at: {EventTimeText}, restart: {TranslateName(node)}";
        foreach (var ticket in events.GrantedTickets)
            yield return $"at: {EventTimeText}, grant: {{ticket: {ticket}, node: all}}";
        foreach (var result in events.OperationResults.Where(each => each.ExitCode != 0))
        {
            var group = supposed.Cluster.Groups[supposed.Cluster.FindGroupWith(TranslateName(result.Resource))];
            // In a clone, the fault is injected into the last member of the cloned group.
            var resourceId = group.CloneOptions is null ? TranslateName(result.Resource) : group.Members[^1].Id;
            // This text leaves the brace of fail-resource open. Each step below adds its own fields and closes it.
            var fault = $"at: {EventTimeText}, fail-resource: {{id: {resourceId}, node: {TranslateName(result.Node)}";
            // Kill the resource, so that its recovery calls the action that is set to fail.
            if (result.Task != "monitor") yield return $"{fault}, action: {result.Task}, count: 1}}";
            yield return $"{fault}, how: die}}";
        }

        yield return $"at: {TimeText.Write(End)}, stop: {{}}";
    }

    private bool IsInCluster(string nodeName) =>
        input.Status.Any(status => status.Name == nodeName && status.InCluster == true);
}
