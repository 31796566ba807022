using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Sim;

/// <summary>
/// The state that a dry run predicts: the actual state before the command, with the dry run's steps applied.
/// </summary>
internal sealed class ForeseenState
{
    private readonly World _world;

    // By resource: the nodes on which it will be active, will be promoted, and will keep running without a stop.
    private readonly NodeSet[] _active;
    private readonly NodeSet[] _promoted;
    private readonly NodeSet[] _untouched;
    private readonly bool _losesQuorum;

    /// <summary>The state after the steps that wait for <c>shutdown-lock-limit</c>; null if there are none.</summary>
    private readonly ForeseenState? _later;
    private NodeSet _up;

    public ForeseenState(World world, IReadOnlyList<Previewed> answer, bool includesLater = false)
    {
        _world = world;
        _active = [.. world.Configuration.Resources.Select(each => world.Truth.Resource(each.Index).PresentOn)];
        _promoted = [.. world.Configuration.Resources.Select(each => world.Truth.Promotion(each.Index).PresentOn)];
        _untouched = [.. _active];
        _up = Running;
        IsRefused = answer[0].Objection != "";
        if (IsRefused) return;
        _losesQuorum = answer[0].Consequences.Any(each => each.Kind == Consequence.Quorum);
        foreach (var step in answer.SelectMany(part => part.Steps))
        {
            if (world.Configuration.FindNode(step.Node) is not { } node) continue;
            if (!step.Action.StartsWith(PreviewStep.Later, StringComparison.Ordinal)) ApplyStep(step, node);
            else if (includesLater) ApplyStep(step with { Action = step.Action[PreviewStep.Later.Length..] }, node);
            else _later ??= new ForeseenState(world, answer, includesLater: true);
        }
    }

    public bool IsRefused { get; }

    /// <summary>The nodes whose daemons end.</summary>
    public NodeSet Ending { get; private set; }

    /// <summary>The ending nodes that restart by themselves.</summary>
    public NodeSet Restarting { get; private set; }

    private NodeSet Running => _world.Configuration.AllNodes.Where(node => _world.Nodes[node.Index].IsRunning);

    public bool IsUntouched(int resource, NodeId node) => (_later ?? this)._untouched[resource].Contains(node);

    /// <summary>
    /// Describes how the actual state differs from the prediction. Returns null if it matches the state either before
    /// or after the delayed steps.
    /// </summary>
    public string? Difference() => _later is { } later && later.Difference() is null ? null : OwnDifference();

    private string? OwnDifference()
    {
        var cluster = _world.Configuration;
        if (Running != _up) return $"Ocf runs on {Names(Running)}, not on {Names(_up)}";
        foreach (var node in _up & cluster.MemberNodes)
            if (_world.Truth.Beliefs.IsQuorate(node) == _losesQuorum)
                return $"{cluster.NameOf(node)} has {(_losesQuorum ? "kept" : "lost")} its quorum";
        foreach (var (id, index) in cluster.Resources.Select(each => (each.Id, each.Index)))
        {
            var active = _world.Truth.Resource(index).PresentOn;
            if (active != _active[index]) return $"{id} runs on {Names(active)}, not on {Names(_active[index])}";
            var promoted = _world.Truth.Promotion(index).PresentOn;
            if (promoted != _promoted[index])
                return $"{id} is promoted on {Names(promoted)}, not on {Names(_promoted[index])}";
        }

        return null;
    }

    private void ApplyStep(PreviewStep step, NodeId node)
    {
        // A step without a resource ends the node's daemon.
        if (step.Resource == "")
        {
            Ending += node;
            if (step.Action == PreviewStep.RestartNode) Restarting += node;
            else _up -= node;
            if (step.Action is PreviewStep.Fence or PreviewStep.ResetNode)
                for (var i = 0; i < _active.Length; i++)
                    Stop(i, node);
            return;
        }

        var index = _world.IndexOf(step.Resource);
        if (Is(AgentAction.Start) || Is(AgentAction.MigrateFrom)) _active[index] += node;
        else if (Is(AgentAction.Stop) || Is(AgentAction.MigrateTo)) Stop(index, node);
        else if (Is(AgentAction.Promote)) _promoted[index] += node;
        else if (Is(AgentAction.Demote)) _promoted[index] -= node;

        bool Is(AgentAction action) => step.Action == action.Word();
    }

    private void Stop(int resource, NodeId node)
    {
        _active[resource] -= node;
        _promoted[resource] -= node;
        _untouched[resource] -= node;
    }

    private string Names(NodeSet nodes) =>
        nodes.IsEmpty ? "no node" : string.Join(", ", nodes.Select(_world.Configuration.NameOf));
}
