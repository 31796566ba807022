using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>At protocol level 1, the coordinator's request that every member store the newest operator state.</summary>
[Wire(7, 4)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OperatorStateChosen(ViewId View, OperatorState State) : Message
{
    public override Channel Channel => Channel.Repeated;

    internal override bool IsPlausible => State.IsPlausible;
}

/// <summary>
/// Confirms that the sender has persisted the operator state whose version is (<c>Epoch</c>, <c>Change</c>).
/// </summary>
[Wire(7, 8)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OperatorStateKept(ViewId View, ulong Epoch, ulong Change) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Tracks, on the coordinator, which members have stored the operator state. That state holds the lasting effects of
/// commands, such as maintenance.
/// </summary>
/// <remarks>
/// Normally it is enough to commit the state in the replicated log. In two cases every member must confirm it:
/// <list type="number">
/// <item>
/// Protocol level 1 has no replicated state, so every member needs an <see cref="OperatorRecord"/> on its own disk.
/// </item>
/// <item>
/// The state makes something unmanaged, or puts a node under maintenance. A member that did not know this would stop
/// the affected resources if the operator then disconnected that member from the cluster.
/// </item>
/// </list>
/// </remarks>
internal sealed class OperatorStateAckTracker(ManagerView view)
{
    // By node index, on the coordinator: the version of the state that the member is known to hold.
    private (ulong, ulong)?[] _acknowledgedVersions = new (ulong, ulong)?[view.Configuration.Nodes.Count];

    public bool IsProtocolLevelOne => view.Current is { Level: < FeatureLevel.ReplicatedState };

    /// <summary>Whether the state puts any node under maintenance, or makes any group unmanaged.</summary>
    public static bool HasUnmanagedParts(OperatorState state) =>
        !state.Maintenance.IsEmpty || state.Overrides.Any(each => each.IsManaged == false);

    public void OnViewBegun()
    {
        Invariant.That(view.Current is not null);
        Array.Clear(_acknowledgedVersions);
        view.Members.MakeRoomIn(ref _acknowledgedVersions);
    }

    public void OnAcknowledged(NodeId node, (ulong Epoch, ulong Change) version)
    {
        Invariant.That(view.IsHead && view.Members.Contains(node));
        _acknowledgedVersions[node.Index] = version;
    }

    /// <summary>Returns the members of the view that must hold the state, and are not known to.</summary>
    public NodeSet GetLaggingMembers(OperatorState state)
    {
        var lagging = NodeSet.Empty;
        var required = IsProtocolLevelOne || HasUnmanagedParts(state) ? view.Members - view.Self : NodeSet.Empty;
        foreach (var node in required)
            if (_acknowledgedVersions[node.Index] != state.Version)
                lagging += node;
        return lagging;
    }
}
