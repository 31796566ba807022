using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>
/// The truth about resources: a start makes one active from the moment it is asked for, a stop inactive only when it
/// has ended. So whatever two nodes could do to each other in between is counted as done.
/// </summary>
public sealed class AgentWorld(ClusterConfiguration configuration)
{
    public static readonly TimeSpan Span = TimeSpan.FromMilliseconds(10);

    private readonly NodeSet[] _activeOn = new NodeSet[configuration.Resources.Count];
    private readonly NodeSet[] _promotedOn = new NodeSet[configuration.Resources.Count];
    private NodeSet _withoutPower;

    /// <summary>Answers in the place of an agent, or null for a healthy one.</summary>
    public Func<NodeId, AgentCall, AgentReply?> Fault { get; set; } = (_, _) => null;

    /// <summary>How long a call of an agent takes.</summary>
    public Func<AgentCall, TimeSpan> Duration { get; set; } = _ => Span;

    /// <summary>What moves alive arrives at the end of its migration, and not already at the beginning.</summary>
    public bool MovesLate { get; set; }

    /// <summary>Every time that a resource was started or promoted on more nodes than it may be.</summary>
    public List<string> Doubled { get; } = [];

    public List<(NodeId Node, AgentCall Call)> Calls { get; } = [];

    public NodeSet ActiveOn(int resource) => _activeOn[resource];

    public NodeSet PromotedOn(int resource) => _promotedOn[resource];

    public void PowerOff(NodeId node)
    {
        _withoutPower += node;
        for (var i = 0; i < _activeOn.Length; i++) Kill(node, i);
    }

    public void Kill(NodeId node, int resource)
    {
        _activeOn[resource] -= node;
        _promotedOn[resource] -= node;
    }

    public void Begin(NodeId node, AgentCall call)
    {
        call = ById(call);
        Calls.Add((node, call));
        _withoutPower -= node;
        if (call.Action == AgentAction.MigrateTo && !MovesLate) Move(node, call);
        if (call.Action is not (AgentAction.Start or AgentAction.Promote)) return;
        var resource = configuration.Resources[call.Resource];
        var (nodes, most) = call.Action == AgentAction.Start
            ? (_activeOn, resource.MaxActive)
            : (_promotedOn, resource.CloneOptions?.PromotedMax ?? 0);
        var others = nodes[call.Resource] - node;
        if (others.Count >= most) Doubled.Add($"{call.Action} of r{call.Resource} on {node} beside {others}");
        nodes[call.Resource] += node;
    }

    public AgentReply End(NodeId node, AgentCall call)
    {
        call = ById(call);
        if (Fault(node, call) is { } fault) return fault with { Id = call.Id };
        if (call.Former?.Parameters.Concat(call.Definition.Parameters).Any(each => each.Key != "reloadable") == true)
            return new AgentReply(call.Id, AgentOutcome.Exited, Ocf.Resources.AgentVerdict.Unimplemented, "");
        if (call.Action == AgentAction.Stop) Kill(node, call.Resource);
        if (call.Action == AgentAction.Demote) _promotedOn[call.Resource] -= node;
        if (call.Action == AgentAction.Monitor && _promotedOn[call.Resource].Contains(node))
            return new AgentReply(call.Id, AgentOutcome.Exited, Ocf.Resources.AgentVerdict.RunningPromoted, "");
        if (call.Action == AgentAction.MigrateTo && MovesLate) Move(node, call);
        var home = call.Action == AgentAction.MigrateTo && call.Peer is { } target ? target : node;
        var isActive = _activeOn[call.Resource].Contains(home);
        return new AgentReply(call.Id, AgentOutcome.Exited, isActive || call.Action == AgentAction.Stop ? 0 : 7, "");
    }

    /// <summary>A node may know the resource by another configuration.</summary>
    private AgentCall ById(AgentCall call) =>
        configuration.FindResource(call.Definition.Id) is >= 0 and var index && index != call.Resource
            ? call with { Definition = call.Definition with { Index = index } }
            : call;

    private void Move(NodeId source, AgentCall call)
    {
        if (call.Peer is not { } target || _withoutPower.Contains(target)) return;
        if (!_activeOn[call.Resource].Contains(source)) return;
        _activeOn[call.Resource] = _activeOn[call.Resource] - source + target;
    }
}
