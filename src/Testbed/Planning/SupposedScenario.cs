using System.Text.Json;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Builds the scenario of <c>ocf simulate --over-time</c>. It first brings a simulated cluster into the state in which
/// the given cluster would settle, and then injects the hypothetical events.
/// </summary>
internal sealed class SupposedScenario(SupposedCluster supposed, SchedulerInput input, InjectedEvents events)
{
    /// <summary>When the hypothetical events occur. It is late enough for agents that take minutes to start.</summary>
    public static readonly TimeSpan EventsAt = TimeSpan.FromMinutes(10);

    public static readonly TimeSpan End = EventsAt + RehearsedCluster.LeastTimeout;

    private static readonly string Now = TimeText.Write(EventsAt);

    public Scenario Make()
    {
        if (events.HasQuorum is not null || events.Standby.Count + events.Active.Count > 0)
            throw new CommandFailure(
                ExitCode.Usage, "--over-time cannot suppose a quorum, or a ticket in standby; leave that option out");
        var text = $"""
            ocf: 1
            name: over-time
            limit: 1h
            {new RehearsalModels(supposed.Cluster, new KnownTimes(new(), new(), supposed.History), guesses: false).Text}
            steps:
            {string.Concat(Nodes().Concat(PlacementSteps()).Concat(Events()).Select(step => $"  - {{{step}}}\n"))}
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
    private string Name(string id) => supposed.Names.GetValueOrDefault(id)
        ?? supposed.Names.GetValueOrDefault(id.Split(':')[0])
        ?? throw new CommandFailure(ExitCode.Usage, $"--over-time: a cluster of Ocf cannot have '{id}'");

    private static string Quoted(string text) => $"\"{JsonEncodedText.Encode(text)}\"";

    /// <summary>
    /// Returns the steps that set the node attributes, take absent nodes down, and grant the tickets that are held.
    /// </summary>
    private IEnumerable<string> Nodes()
    {
        foreach (var node in input.Nodes.Where(each => each.Kind == NodeKind.Member))
        {
            var name = Name(node.Name);
            var record = input.Status.FirstOrDefault(each => each.Id == node.Id);
            var attributeValues = node.Attributes.Concat(record?.Attributes ?? []).SelectMany(block => block.Values);
            foreach (var (key, value) in attributeValues.DistinctBy(each => each.Key))
            {
                if (key is "standby" or "maintenance")
                {
                    if (value is "on" or "true" or "yes" or "1") yield return $"at: 20s, {key}: {name}";
                }
                else if (!key.StartsWith("master-", StringComparison.Ordinal))
                {
                    // Promotion scores (master-*) are left out, because the simulated agents set their own.
                    yield return $"at: 10s, attribute: {{node: {name}, name: {Quoted(key)}, value: {Quoted(value)}}}";
                }
            }

            if (record is { UnderMaintenance: true }) yield return $"at: 20s, maintenance: {name}";
            if (record is not { InCluster: true }) yield return $"at: 30s, restart: {{node: {name}, down-for: 1d}}";
        }

        // A ticket that is to be revoked is granted only until the time of the events.
        var held = TimeText.Write(EventsAt - TimeSpan.FromSeconds(10));
        foreach (var ticket in input.Tickets.Where(each => each.Granted && !each.Standby))
            yield return $"at: 10s, grant: {{ticket: {ticket.Id}, node: all}}"
                + (events.Revoked.Contains(ticket.Id) ? $", for: {held}" : "");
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
        select $"at: 40s, for: 5m, move: {{resource: {nodes.Key}, to: {Name(nodes.First())}}}";

    /// <summary>Returns the steps that inject the hypothetical events, and the step that ends the run.</summary>
    private IEnumerable<string> Events()
    {
        foreach (var node in events.Failed) yield return $"at: {Now}, power-off: {Name(node)}";
        foreach (var node in events.Down) yield return $"at: {Now}, restart: {{node: {Name(node)}, down-for: 1d}}";
        foreach (var node in events.Up.Where(up => !input.Status.Any(one => one.Name == up && one.InCluster == true)))
            yield return $"at: {Now}, restart: {Name(node)}";
        foreach (var ticket in events.Granted) yield return $"at: {Now}, grant: {{ticket: {ticket}, node: all}}";
        foreach (var result in events.Results.Where(each => each.ExitCode != 0))
        {
            var group = supposed.Cluster.Groups[supposed.Cluster.FindGroupWith(Name(result.Resource))];
            var part = group.CloneOptions is null ? Name(result.Resource) : group.Members[^1].Id;
            var fault = $"at: {Now}, fail-resource: {{id: {part}, node: {Name(result.Node)}";
            // Kill the resource, so that its recovery calls the action that is set to fail.
            if (result.Task != "monitor") yield return $"{fault}, action: {result.Task}, count: 1}}";
            yield return $"{fault}, how: die}}";
        }

        yield return $"at: {TimeText.Write(End)}, stop: {{}}";
    }
}
