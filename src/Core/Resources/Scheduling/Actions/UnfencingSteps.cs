using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Some devices cut a node off from its storage instead of switching it off. A node that starts anew has to be let in
/// again before anything may run there.
/// </summary>
internal sealed class UnfencingSteps
{
    private readonly ActionGraph _graph;
    private readonly ClusterAction?[] _admissions = [];

    public UnfencingSteps(ClusterState state, ActionGraph graph)
    {
        _graph = graph;
        if (!state.Options.FencingEnabled || !Array.Exists(state.Primitives, IsDevice)) return;
        _admissions = new ClusterAction?[state.Nodes.Count];
        foreach (var node in state.Nodes)
            if (node is { IsOnline: true, IsUnclean: false, Kind: not NodeKind.Guest }
                && node.Attributes["#node-unfenced"] is null or "0")
                _admissions[node.Index] = graph.Add("on", null, node, false);
        Invariant.That(_admissions.Length == state.Nodes.Count);
    }

    public void Admit()
    {
        if (Array.TrueForAll(_admissions, admission => admission is null)) return;
        Invariant.That(_graph.Actions.Count > 0);
        foreach (var action in _graph.Actions)
            if (action is { Task: "start" or "monitor", IsPossible: true, IsFixed: false })
                Admit(action);
    }

    private void Admit(ClusterAction action)
    {
        Invariant.That(action.Instance is not null);
        if (action.Node is not { } node || _admissions[node.Index] is not { } admission) return;
        if (action.Instance.Meta["requires"] is "nothing" or "quorum" or "fencing") return;
        // A device may be started at any time: it is what lets nodes in.
        if (action is { Task: "start", Instance.IsFenceDevice: true }) return;
        ClusterAction.Connect(admission, action, Link.RequiresFirst | Link.NeedsFirst);
    }

    private static bool IsDevice(Instance instance) =>
        instance.IsFenceDevice && instance.Meta["provides"]?.Contains("unfencing", StringComparison.Ordinal) == true;
}
