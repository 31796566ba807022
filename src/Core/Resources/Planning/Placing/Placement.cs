using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Assigns a node to every instance, the most important resources first. The algorithm is greedy, so no choice is
/// revisited. If resource A is colocated with resource B, then B is a "primary" of A, and is placed before A.
/// </summary>
/// <remarks>
/// This folder chooses a node for each instance. <c>Preferences</c> computes the initial scores,
/// <c>ColocationScores</c> and <c>TicketRules</c> adjust them, and <c>NodeSelector</c> picks the best node.
/// <c>Placement</c> directs this work, and leaves clones to <c>ClonePlacement</c>. <c>Utilization</c> and
/// <c>CapacityReservations</c> account for capacity.
/// <para>
/// A primitive is a single resource. A remote node is reached through a connection resource, which runs on a member. A
/// guest is a remote node that lives in a container resource. A null <c>Target</c> after placement means that the
/// resource is to run nowhere. A quirk is a behaviour of Pacemaker that the planner can imitate on request.
/// </para>
/// </remarks>
internal sealed class Placement(ClusterState state)
{
    private readonly ColocationScores _colocations = new(state);
    private readonly NodeSelector _nodeSelector = new(state);

    /// <summary>
    /// The capacity that running resources reserve. Null if capacity does not count, and when planning as Pacemaker,
    /// which has no reservations.
    /// </summary>
    public CapacityReservations? Reservations { get; } =
        state.Options.CountsCapacity && !state.HasQuirk(Quirk.NoReservations) ? new CapacityReservations(state) : null;

    public void PlaceAll()
    {
        Invariant.That(state.Nodes.TrueForAll(node => node.Load == 0));
        new ColocationBuilder(state).AddAll();
        // Place the connections of remote nodes first, because they decide which of those nodes are available.
        foreach (var node in state.Nodes)
        {
            if (node.Connection is not { EnclosingClone: null } connection) continue;
            Invariant.That(node.IsRemote);
            if (connection.Container is { } container) Place(container);
            Place(connection);
            node.CancelFencingIfReachable();
            // A failed connection that no member can run leaves the remote node out of reach.
            if (connection is { Target: null, IsFailed: true, Container: null })
                RemoteNodes.FenceAfterConnectionFailure(state, connection);
            if (IsLostWithResources(node, connection))
                node.MarkForFencing("resources may be active but connection is unrecoverable");
            RemoteNodes.RecoverGuest(node);
        }

        // Then place all other resources. When capacity counts, the order decides which resources still fit.
        foreach (var resource in state.Options.CountsCapacity ? ResourceOrder.Sort(state) : state.Resources)
            Place(resource);
        Invariant.That(state.Primitives.All(instance => instance.Phase == PlacingPhase.Placed));
    }

    /// <summary>
    /// Whether a remote node must be fenced, because its connection is lost for good and nothing can stop its resources
    /// any more.
    /// </summary>
    private bool IsLostWithResources(Node node, Instance connection)
    {
        // The connection still counts as running, but no member can run it any more.
        var isActiveWithoutTarget = connection is { Target: null, IsActive: true };
        if (!isActiveWithoutTarget || !state.Options.FencingEnabled) return false;
        var areAllHostsUnclean = Array.TrueForAll(connection.RunningOn, host => host.IsUnclean);
        if (!areAllHostsUnclean || !MayHaveActiveResources(node)) return false;
        var isGuestOnOnlineHost = connection is { Container: not null, RunningOn: [{ IsOnline: true }] };
        return !isGuestOnOnlineHost;
    }

    private bool MayHaveActiveResources(Node node) => Array.Exists(
        state.Primitives, each => each.RunningOn.Contains(node) || IsUnprobedOnRemote(each, node));

    /// <summary>Whether the primitive should be probed on a remote node, but its state there is unknown.</summary>
    private static bool IsUnprobedOnRemote(Instance primitive, Node node) =>
        node.Kind == NodeKind.Remote && primitive.IsProbedOn(node)
        && Array.TrueForAll((primitive.EnclosingClone ?? primitive).Primitives, peer => !peer.IsKnownOn[node.Index]);

    /// <summary>
    /// Places a resource, unless its placement has already begun. If its parent (a group or clone) is still unplaced,
    /// places the whole parent instead.
    /// </summary>
    public void Place(Instance instance)
    {
        if (instance.Phase != PlacingPhase.Open) return;
        if (instance.Parent is { Phase: PlacingPhase.Open } parent)
        {
            Place(parent);
            return;
        }

        instance.Phase = PlacingPhase.Placing;
        if (instance.IsPrimitive) PlacePrimitive(instance);
        else if (instance.CloneSettings is not null) new ClonePlacement(state, this, _colocations, instance).Place();
        else foreach (var child in instance.Children) Place(child);
        instance.Phase = PlacingPhase.Placed;
        Invariant.That(!instance.IsPrimitive || instance.NextRole != Role.Unknown);
    }

    /// <summary>Places the primitive's primaries, applies its colocations, and assigns it the best node.</summary>
    public Node? PlacePrimitive(Instance instance)
    {
        Invariant.That(instance.IsPrimitive);
        instance.UpdateBanReasons(default); // Drops the reasons recorded for nodes whose score is not negative.
        var imitatesPacemaker = state.HasQuirk(Quirk.RoleColocationsPlace);
        foreach (var colocation in ColocationScores.GetPrimaryColocations(instance))
        {
            // A colocation of the promoted role does not affect where the instance runs, so it is skipped.
            // When Pacemaker is imitated (the quirk), such a colocation does count if its score is finite and negative.
            var appliesByQuirk = imitatesPacemaker && colocation.Score is < 0 and > Score.MinusInfinity;
            if (colocation.DependentRole == Role.Promoted && !appliesByQuirk) continue;
            // Pacemaker also ignores a positive colocation of the unpromoted role.
            if (imitatesPacemaker && colocation is { DependentRole: Role.Unpromoted, Score: > 0 }) continue;
            Place(colocation.Primary);
            _colocations.ApplyToDependent(colocation, instance.Scores);
            instance.UpdateBanReasons(colocation.Reason);
            Reservations?.Update(instance);
        }

        _colocations.MergeDependentScores(instance);
        instance.AssignTo(ChooseNode(instance));
        Reservations?.Update(instance);
        instance.NextRole = instance.Target is null ? Role.Stopped : instance.ActiveRole;
        return instance.Target;
    }

    private Node? ChooseNode(Instance instance)
    {
        Invariant.That(instance.Phase == PlacingPhase.Placing);
        var mustStop = instance.NextRole == Role.Stopped || state.Options.StopAll || instance.IsOrphan
            || instance.Settings.TargetRole == Role.Stopped;
        // An unmanaged resource stays where it is.
        if (!IsManaged(instance)) return instance.RunningOn.FirstOrDefault();
        if (state.Options.StopAll)
            foreach (var node in state.Nodes)
                instance.RecordBanReason(node, new(ReasonKind.Setting, "stop-all-resources"));
        if (mustStop) return null;
        // A resource in a bundle has no choice of node. If its container does not run, it cannot be started.
        return instance.BundleNode ?? _nodeSelector.SelectBest(instance, Reservations);
    }

    /// <summary>Whether the cluster may act on the resource: it is managed, and on no node under maintenance.</summary>
    public static bool IsManaged(Instance instance) =>
        instance.IsManaged && !Array.Exists(instance.RunningOn, node => node.IsUnderMaintenance);
}
