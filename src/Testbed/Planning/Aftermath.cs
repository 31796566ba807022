using System.Text.Json;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// Simulates the hypothetical events of <c>ocf simulate --over-time</c>, and reports their outcome: downtimes, fenced
/// nodes and the final placement.
/// </summary>
internal sealed class Aftermath : IAftermath
{
    /// <summary>Limits the listed events, because a resource that fails repeatedly would fill the screen.</summary>
    private const int MaxEvents = 100;

    private readonly ClusterConfiguration _cluster;
    private readonly List<(TimeSpan After, string Text)> _events = [];
    // For each resource group, by its index: the nodes that serve it now, and its downtime so far.
    private readonly (NodeSet On, TimeSpan Down)[] _services;
    private TimeSpan _countedTo = SupposedScenario.EventsAt;
    private NodeSet _fenced;

    public Aftermath(Scenario scenario)
    {
        _cluster = scenario.Cluster;
        _services = new (NodeSet, TimeSpan)[_cluster.Groups.Count];
        var run = ScenarioRunner.Run(
            scenario, seed: 1, new RunOptions { StopAtFailure = false, OnKeyEvent = OnKeyEvent });
        if (run.Bug != "") throw new InvalidOperationException(run.Bug);
        CountTo(SupposedScenario.End);
    }

    /// <summary>The groups that the configuration wants to run.</summary>
    private IEnumerable<ResourceGroup> Wanted => _cluster.Groups.Where(group => group.Started);

    public void WriteText(TextWriter output)
    {
        output.WriteLine();
        output.WriteLine($"Over Time ({Words.Exact(RehearsedCluster.LeastTimeout)} in the simulator):");
        foreach (var (after, text) in _events) output.WriteLine($"  * {Rehearsal.Seconds(after),7}  {text}");
        if (_events.Count == MaxEvents) output.WriteLine("  * and more");
        output.WriteLine();
        output.WriteLine("In the End:");
        output.WriteLine($"  * Fenced: {(_fenced.IsEmpty ? "no node" : string.Join(' ', Names(_fenced)))}");
        foreach (var service in Wanted)
        {
            var (on, down) = _services[service.Index];
            var role = service.CloneOptions is { IsPromotable: true } ? "Promoted" : "Started";
            var time = down == TimeSpan.Zero ? "never down" : $"down for {Rehearsal.Seconds(down)}";
            var end = on.IsEmpty ? "DOWN until repaired" : $"{role} {string.Join(' ', Names(on))}, {time}";
            output.WriteLine($"  * {service.Id}: {end}");
        }
    }

    public void WriteJson(Utf8JsonWriter json)
    {
        json.WriteStartObject("overTime");
        WriteNames(json, "fenced", _fenced);
        json.WriteStartArray("services");
        foreach (var service in Wanted)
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

    private void OnKeyEvent(KeyEvent change, IFacts facts)
    {
        var at = TimeSpan.FromTicks(change.Time);
        if (at >= SupposedScenario.End) return;
        if (at >= SupposedScenario.EventsAt)
        {
            CountTo(at);
            var subject = change.Node is { } node ? $"{_cluster.NameOf(node)} " : "";
            // A power cut is reported for both the machine and its process, so skip the duplicate.
            var line = (at - SupposedScenario.EventsAt, subject + change.Text);
            if (_events.Count < MaxEvents && _events.LastOrDefault() != line) _events.Add(line);
            foreach (var each in facts.Nodes)
                if (facts.Fenced(each))
                    _fenced += each;
        }

        foreach (var group in _cluster.Groups) _services[group.Index].On = ServedOn(group, facts);
    }

    /// <summary>Adds the time since the last call to the downtime of each service that runs nowhere.</summary>
    private void CountTo(TimeSpan at)
    {
        for (var i = 0; i < _services.Length; i++)
            if (_services[i].On.IsEmpty)
                _services[i].Down += at - _countedTo;
        _countedTo = at;
    }

    /// <summary>
    /// Returns the nodes on which all members of the group run. For a promotable clone, only the promoted instance
    /// counts.
    /// </summary>
    private static NodeSet ServedOn(ResourceGroup group, IFacts facts)
    {
        var candidates =
            group.CloneOptions is { IsPromotable: true } ? facts.PromotedOn(group.Members[^1].Index) : facts.Nodes;
        return group.Members.Aggregate(candidates, (nodes, member) => nodes & facts.ActiveOn(member.Index));
    }

    private string[] Names(NodeSet nodes) => nodes.Select(_cluster.NameOf);

    private void WriteNames(Utf8JsonWriter json, string key, NodeSet nodes)
    {
        json.WriteStartArray(key);
        foreach (var name in Names(nodes)) json.WriteStringValue(name);
        json.WriteEndArray();
    }
}
