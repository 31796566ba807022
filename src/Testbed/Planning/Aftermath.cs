using System.Text.Json;
using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Simulates the hypothetical events of <c>ocf simulate --over-time</c>, and reports their outcome: downtimes, fenced
/// nodes and the final placement.
/// </summary>
internal sealed class Aftermath : ISimulationReport
{
    /// <summary>Limits the listed events, because a resource that fails repeatedly would fill the screen.</summary>
    private const int MaxEvents = 100;

    private readonly ClusterConfiguration _cluster;
    private readonly List<(TimeSpan After, string Text)> _events = [];
    // For each resource group, by its index: the nodes that serve it now, and its downtime so far.
    private readonly (NodeSet On, TimeSpan Down)[] _services;
    private TimeSpan _downtimeCountedUntil = SupposedScenario.EventsAt;
    private NodeSet _fenced;

    public Aftermath(Scenario scenario)
    {
        _cluster = scenario.Cluster;
        _services = new (NodeSet, TimeSpan)[_cluster.Groups.Count];
        var run = ScenarioRunner.Run(
            scenario, seed: 1, new RunOptions { StopAtFailure = false, OnKeyEvent = OnKeyEvent });
        if (run.Bug != "") throw new InvalidOperationException(run.Bug);
        AccumulateDowntime(SupposedScenario.End);
    }

    /// <summary>The groups that the configuration wants to run.</summary>
    private IEnumerable<ResourceGroup> EnabledGroups => _cluster.Groups.Where(group => group.Started);

    public void WriteText(TextWriter output)
    {
        output.WriteLine();
        output.WriteLine($"Over Time ({HumanFormat.ExactDuration(RehearsedCluster.BaseTimeout)} in the simulator):");
        foreach (var (after, text) in _events) output.WriteLine($"  * {Rehearsal.FormatSeconds(after),7}  {text}");
        if (_events.Count == MaxEvents) output.WriteLine("  * and more");
        output.WriteLine();
        output.WriteLine("In the End:");
        output.WriteLine($"  * Fenced: {(_fenced.IsEmpty ? "no node" : string.Join(' ', GetNames(_fenced)))}");
        foreach (var service in EnabledGroups)
        {
            var (on, down) = _services[service.Index];
            var role = service.CloneOptions is { IsPromotable: true } ? "Promoted" : "Started";
            var downtimeText = down == TimeSpan.Zero ? "never down" : $"down for {Rehearsal.FormatSeconds(down)}";
            var finalState =
                on.IsEmpty ? "DOWN until repaired" : $"{role} {string.Join(' ', GetNames(on))}, {downtimeText}";
            output.WriteLine($"  * {service.Id}: {finalState}");
        }
    }

    public void WriteJson(Utf8JsonWriter json)
    {
        json.WriteStartObject("overTime");
        WriteNames(json, "fenced", _fenced);
        json.WriteStartArray("services");
        foreach (var service in EnabledGroups)
        {
            json.WriteStartObject();
            json.WriteString("id", service.Id);
            json.WriteNumber("downSeconds", Math.Round(_services[service.Index].Down.TotalSeconds, 3));
            WriteNames(json, "nodes", _services[service.Index].On);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private void OnKeyEvent(KeyEvent keyEvent, IFacts facts)
    {
        var at = TimeSpan.FromTicks(keyEvent.Time);
        if (at >= SupposedScenario.End) return;
        if (at >= SupposedScenario.EventsAt)
        {
            AccumulateDowntime(at);
            var subject = keyEvent.Node is { } node ? $"{_cluster.NameOf(node)} " : "";
            // A power cut is reported for both the machine and its process, so skip the duplicate.
            var line = (at - SupposedScenario.EventsAt, subject + keyEvent.Text);
            if (_events.Count < MaxEvents && _events.LastOrDefault() != line) _events.Add(line);
            foreach (var each in facts.Nodes)
                if (facts.Fenced(each))
                    _fenced += each;
        }

        foreach (var group in _cluster.Groups) _services[group.Index].On = GetServingNodes(group, facts);
    }

    /// <summary>Adds the time since the last call to the downtime of each service that runs nowhere.</summary>
    private void AccumulateDowntime(TimeSpan at)
    {
        for (var i = 0; i < _services.Length; i++)
            if (_services[i].On.IsEmpty)
                _services[i].Down += at - _downtimeCountedUntil;
        _downtimeCountedUntil = at;
    }

    /// <summary>
    /// Returns the nodes on which all members of the group run. For a promotable clone, only the promoted instance
    /// counts.
    /// </summary>
    private static NodeSet GetServingNodes(ResourceGroup group, IFacts facts)
    {
        var candidates =
            group.CloneOptions is { IsPromotable: true } ? facts.PromotedOn(group.Members[^1].Index) : facts.Nodes;
        return group.Members.Aggregate(candidates, (nodes, member) => nodes & facts.ActiveOn(member.Index));
    }

    private string[] GetNames(NodeSet nodes) => nodes.Select(_cluster.NameOf);

    private void WriteNames(Utf8JsonWriter json, string key, NodeSet nodes)
    {
        json.WriteStartArray(key);
        foreach (var name in GetNames(nodes)) json.WriteStringValue(name);
        json.WriteEndArray();
    }
}
