using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using static Ocf.Scenarios.RecoveryExemptions;

namespace Ocf.Scenarios;

/// <summary>Which of the <see cref="RecoveryExemptions"/> apply to a group that does not run as it could.</summary>
/// <param name="mayHoldLock">The nodes that may have left under <c>shutdown-lock</c>.</param>
internal sealed class RecoveryDoubts(
    ITruth truth, NodeSet core, AttributeRules rules, RunnableNodes runnable, NodeSet mayHoldLock)
{
    private readonly ConfiguredRecovery _recovery = new(truth);

    /// <summary>All that <see cref="About"/> may return.</summary>
    public static IReadOnlyList<Exemption> Exemptions { get; } =
    [
        FencingUnavailable, PillNotRegistered, DetachedNode, FencingDisabled, SurplusCopy, StateNotCurrent, FailedStop,
        AwaitsCleanup, UnnoticedDeath, FrozenByTicket, DivergedHistories, BrokenAgent, ShutdownLock, CommandInDoubt,
        WaitsInPlace, UnevaluatedRule,
    ];

    private NodeId Member => (core - truth.RemoteNodes).Lowest;

    /// <summary>Each exemption with the nodes on which it leaves the role undemanded.</summary>
    public IEnumerable<(Exemption Why, NodeSet Nodes)> About(ResourceGroup group, NodeSet nodes, Role role)
    {
        foreach (var why in HoldingUp(group)) yield return (why, nodes);
        if (role == Role.Promoted && LacksState()) yield return (StateNotCurrent, nodes);
        if (role == Role.Promoted) yield return (StateNotCurrent, nodes.Those(node => LacksScore(group, node)));
        if (!FailedOn(group.Members, OnFail.Stop).IsEmpty) yield return (AwaitsCleanup, nodes);
        if (group.MultipleActive != MultipleActivePolicy.StopStart
            && group.Members.Any(each => truth.Resource(each.Index).MostCopies > each.MaxActive))
            yield return (AwaitsCleanup, nodes);
        // A dead instance that passes for running keeps its place on the node, and its role.
        if (group.SiblingsIn(truth.Cluster.Groups).Any(_recovery.MayPassForRunning))
            yield return (UnnoticedDeath, nodes);
        if (group.Members.Any(IsAgentBroken)) yield return (BrokenAgent, nodes);
        if (group.CloneOptions is null && group.Members.Any(MayBeLocked)) yield return (ShutdownLock, nodes);
        if (!truth.IsWanted(group.Index)) yield return (CommandInDoubt, nodes);
        var keepsFirstChoice = TiedGroups.Of(group, truth.Cluster).Exists(each => each.Instance is not null);
        if (keepsFirstChoice && (FollowsOneThatWaits(group) || MayWaitElsewhere(group)))
            yield return (WaitsInPlace, nodes);
        yield return (AwaitsCleanup, FailedOn(truth.Cluster.Resources, OnFail.Standby));
        yield return (FailedStop, StuckWithoutFencing());
        foreach (var pill in truth.Cluster.Fencing.Where(each => !truth.IsDeviceHealthy(each.Index)))
            yield return (PillNotRegistered, (truth as IExactTruth)?.UnregisteredOn(pill.Index) ?? NodeSet.Empty);
        yield return (UnevaluatedRule, nodes.Those(node => rules.Forbid(group, node, role) is null));
        yield return (WaitsInPlace, nodes.Those(node => keepsFirstChoice && !runnable.HasRoom(node, group, each =>
            truth.ActiveOn(each.Index) is var active && (active.Contains(node) || active.Count < each.MaxActive))));
        yield return (CommandInDoubt, nodes.Those(truth.MayBeStandby));
        yield return (CommandInDoubt, nodes.Those(node => truth.MayBeBanned(group.Members[0].Index, node)));
    }

    /// <summary>The same for the stop of an instance that has been changed or deleted.</summary>
    public IEnumerable<(Exemption Why, NodeSet Nodes)> AboutStops(ResourceGroup group, NodeSet nodes)
    {
        foreach (var why in HoldingUp(group)) yield return (why, nodes);
        if (group.Members.Any(IsAgentBroken)) yield return (BrokenAgent, nodes);
        yield return (CommandInDoubt, nodes.Those(truth.MayBeStandby));
        // The truth has the last change that any node applied, which may have been lost with the stores.
        if (truth is IServiceTruth { MayHaveLostState: true } exact)
            yield return (
                SharedExemptions.StateLost, nodes.Those(node => exact.FileOn(node).Agreed != truth.Cluster.Agreed));
    }

    /// <summary>No protocol can say which history an operator wants, so the status must ask for that choice.</summary>
    public static bool HaveDiverged(ITruth truth) =>
        truth is IServiceTruth exact
        && (truth.Exemptions.Quorums.IsRevived || (truth.Exemptions.Copies.IsDamaged && !exact.ReplacedDisks.IsEmpty))
        && exact.AsksToChooseHistory;

    /// <summary>The same for a stop that depends on what is known of other groups.</summary>
    public IEnumerable<(Exemption Why, NodeSet Nodes)> AboutTies(ResourceGroup group, NodeSet nodes)
    {
        foreach (var each in TiedGroups.Of(group, truth.Cluster))
        foreach (var doubt in AboutStops(each, nodes))
            yield return doubt;
    }

    /// <summary>Why the cluster may be unable to touch the group, or a group that is tied to it.</summary>
    public IEnumerable<Exemption> HoldingUp(ResourceGroup group)
    {
        var tied = TiedGroups.Of(group, truth.Cluster);
        var resources = tied.SelectMany(each => each.Members).ToList();
        var hasFencing = truth.Cluster.Properties.FencingEnabled;
        if (hasFencing && LacksFenceDevice()) yield return FencingUnavailable;
        if (hasFencing && (NeedsPillForUnstarted() || LacksRegistration())) yield return PillNotRegistered;
        if (truth is IExactTruth exact && !(exact.Detached - core).Those(node => StaysDetached(node, exact)).IsEmpty)
            yield return DetachedNode;
        var runsOutside = resources.Exists(each => !core.Contains(truth.ActiveOn(each.Index)));
        if (runsOutside && !hasFencing) yield return FencingDisabled;
        if (runsOutside && truth.Exemptions.Copies.IsDamaged
            && (truth.Exemptions.Unseen.OverlookedAt >= 0 || truth.Exemptions.Quorums.HaveLostNodesServed))
            yield return SurplusCopy;
        if (LacksState() && (truth.Exemptions.Copies.IsLastAndBehind(truth, Member) || tied.Exists(NeedsState)))
            yield return StateNotCurrent;
        if (StuckWith(resources).Overlaps(StuckWithoutFencing())) yield return FailedStop;
        if (!FailedOn(resources, OnFail.Block).IsEmpty || resources.Exists(IsBlockedAfterReset))
            yield return AwaitsCleanup;
        if (tied.Exists(_recovery.MayPassForRunning)) yield return UnnoticedDeath;
        if (tied.Exists(IsFrozen)) yield return FrozenByTicket;
        if (HaveDiverged(truth)) yield return DivergedHistories;
    }

    /// <summary>
    /// An instance sets its promotion score when it starts, and half of a pair without fencing commits none
    /// (the-last-node-of-an-unfenced-pair-promotes-after-a-confirmation).
    /// </summary>
    private bool LacksScore(ResourceGroup group, NodeId node) =>
        HolderExemptions.IsUnfencedPair(truth.Cluster) && truth.Cluster.MemberNodes - core is { Count: 1 } peer
        && !IsConfirmedByOperator(peer.Lowest) && truth.TroubledSince(peer.Lowest) is { } lost
        && truth.Resource(group.Members[^1].Index).Intervals.Any(
            each => each.Node == node && each.Until < 0 && each.From >= (lost - truth.Cluster.Timing.Token).Ticks);

    /// <summary>A plain clone whose stop has failed again after a reset by the watchdog causes no second one.</summary>
    private bool IsBlockedAfterReset(Resource resource) =>
        resource.CloneOptions is { IsPromotable: false, Max: not 1 } && truth is IExactTruth exact
        && !StuckWith([resource]).Those(node => truth.Cluster.WatchdogOf(node) is not null && exact.LifeOf(node) > 1
            && !truth.ActiveOn(resource.Index).Contains(node)).IsEmpty;

    private NodeSet DueForFencing() =>
        (truth.Cluster.AllNodes - truth.RemovedNodes - core) | StuckWith(truth.Cluster.Resources)
        | FailedOn(truth.Cluster.Resources.Where(StopCauses.FencesOnFailure), OnFail.Fence);

    private bool LacksFenceDevice()
    {
        var due = DueForFencing();
        return !Fenceable(_ => NodeSet.Empty).Contains(due) || truth.Cluster.Fencing.Any(device =>
            CannotFence(device, due & device.Targets) || (device.LeavesPower && CannotUnfence(device)));
    }

    private bool CannotFence(FencingDevice device, NodeSet targets)
    {
        if (targets.IsEmpty) return false;
        if (truth is not IServiceTruth exact) return !truth.IsDeviceHealthy(device.Index);
        var members = core - truth.RemoteNodes;
        if (device.IsHeuristic && exact.Unplugged.Contains(members)) return true;
        // A node resets itself by its watchdog or poison pill, so a fault on its own side counts too.
        return !targets.Those(target => !(device.IsWatchdog ? members + target : members)
            .Those(requester => exact.FailsRequest(device.Index, requester, target)).IsEmpty).IsEmpty;
    }

    /// <summary>A node of the core runs nothing until the device has given it its storage, or confirmed that.</summary>
    private bool CannotUnfence(FencingDevice device)
    {
        if (truth is not IServiceTruth exact) return !truth.IsDeviceHealthy(device.Index);
        var waiting = (core & device.Targets) - exact.SureOfStorage.Those(truth.HasStorage);
        return !waiting.Those(node => exact.FailsRequest(device.Index, node, node)).IsEmpty;
    }

    private bool LacksRegistration() => truth is IExactTruth exact
        && DueForFencing().Overlaps(Fenceable(_ => NodeSet.Empty) - Fenceable(exact.UnregisteredOn));

    /// <param name="missing">By device: the targets that it cannot reach.</param>
    private NodeSet Fenceable(Func<int, NodeSet> missing) => truth.Cluster.Fencing
        .Where(device => !device.IsKdump && !device.IsHeuristic)
        .Aggregate(NodeSet.Empty, (all, device) => all | (device.Targets - missing(device.Index)));

    private bool StaysDetached(NodeId node, IExactTruth exact) => !IsConfirmedByOperator(node)
        && (exact.IsInMaintenance(node) || !truth.Cluster.Properties.FencingEnabled
            || truth.Cluster.LevelsOf(node).All(level => level.Devices.Any(each => each.IsWatchdog || each.IsKdump)));

    private bool NeedsPillForUnstarted() => truth is IExactTruth exact && truth.Cluster.Properties.StartupFencing
        && !(truth.Cluster.AllNodes - truth.RemovedNodes - core - truth.Exemptions.Quorums.Joined)
            .Those(node => !IsConfirmedByOperator(node) && HasOnlyUnreadPill(node, exact)).IsEmpty;

    private bool IsConfirmedByOperator(NodeId node) => truth.Fenced(node) && truth.Fencing.ByOperator.Contains(node);

    private bool HasOnlyUnreadPill(NodeId node, IExactTruth exact) =>
        truth.Cluster.Fencing.Where(device => device.Targets.Contains(node) && !device.IsKdump).ToList()
            is { Count: > 0 } devices
        && devices.TrueForAll(device => device.IsPoisonPill && !exact.HasRead(device.Index, node));

    /// <summary>The lab knows only that an agent was broken at some time, and not where it failed.</summary>
    private NodeSet FailedOn(IEnumerable<Resource> resources, OnFail response) => resources
        .Where(each => each.OnFail.Has(response) && truth.FailCount(each.Index) > 0)
        .Aggregate(NodeSet.Empty, (all, each) =>
            all | (truth is IExactTruth ? truth.Resource(each.Index).FailedOn : core));

    private bool IsAgentBroken(Resource resource) =>
        (truth as IExactTruth)?.IsAgentBroken(resource.Index) ?? truth.MayRun(resource.Index, Member) != true;

    private bool MayBeLocked(Resource resource) =>
        truth.Resource(resource.Index).StartedOn.Overlaps((mayHoldLock - core) | core.Those(LeavesWithLock));

    private bool LeavesWithLock(NodeId node) =>
        truth.Cluster.Properties.ShutdownLock && truth.Exemptions.Commands.Leaving.Contains(node);

    private bool LacksState() => truth.Exemptions.Copies.WaitsForAbsent(truth, Member);

    private bool NeedsState(ResourceGroup group) =>
        group.MultipleActive == MultipleActivePolicy.StopOnly || truth.Cluster.Properties.ShutdownLock
        || (Placers.Of(truth.Cluster, group) & (PlacedBy.Ticket | PlacedBy.Attributes)) != 0;

    private bool FollowsOneThatWaits(ResourceGroup group) => truth.Cluster.Colocations.Any(each =>
        group.Has(each.Dependent) && Math.Abs(each.Score) >= Score.Infinity
        && MayWaitInPlace(truth.Cluster.Groups[truth.Cluster.FindGroupWith(each.Primary)]));

    /// <summary>An interleaved instance may be given a node on which the other clone does not run.</summary>
    private bool MayWaitElsewhere(ResourceGroup group) =>
        group.CloneOptions is { IsInterleaved: true } && group.Members[0].MaxActive < core.Count
        && Placers.OrdersBefore(group, truth.Cluster)
            .Any(order => order.Kind == OrderKind.Mandatory && !runnable.PlacesOfFirst(order).Contains(core));

    /// <summary>
    /// A group gets its node before orders are looked at, as in Pacemaker. So a group that waits for another one keeps
    /// its rivals from a node on which it does not run, unless the search for a better placement changes that.
    /// </summary>
    /// <param name="followers">The groups on the way here, because colocations may form a cycle.</param>
    private bool MayWaitInPlace(ResourceGroup group, params int[] followers) =>
        !followers.Contains(group.Index) && truth.ActiveOn(group.Members[0].Index).Count < group.Members[0].MaxActive
        && (Placers.OrdersBefore(group, truth.Cluster).Any(order => order.Kind == OrderKind.Mandatory)
            || truth.Cluster.Colocations.Any(each => each.Score >= Score.Infinity && group.Has(each.Dependent)
                && MayWaitInPlace(
                    truth.Cluster.Groups[truth.Cluster.FindGroupWith(each.Primary)], [.. followers, group.Index])));

    /// <summary>
    /// A group that a lost ticket has frozen goes on running. Nothing starts that depends on it, nothing stops on
    /// which it depends, and its rivals keep off its node.
    /// </summary>
    private bool IsFrozen(ResourceGroup group) =>
        group.Members.Any(each => !truth.Resource(each.Index).StartedOn.IsEmpty)
        && truth.Cluster.Tickets.Any(
            each => each.LossPolicy == "freeze" && group.Has(each.Resource) && rules.Lacks(each) != false);

    /// <summary>
    /// A member that cannot stop a resource is fenced only if those that can are a majority, and not under maintenance.
    /// </summary>
    private NodeSet StuckWithoutFencing()
    {
        var stuck = StuckWith(truth.Cluster.Resources);
        var canFence = truth.Cluster.Properties.FencingEnabled && new WorkingCore(truth).HasMostVotes(core - stuck);
        if (!canFence) return stuck;
        return StuckWith(truth.Cluster.Resources.Where(each => each.OnFail.Stop != OnFail.Fence))
            | stuck.Those(node => (truth as IExactTruth)?.IsInMaintenance(node) == true);
    }

    private NodeSet StuckWith(IEnumerable<Resource> resources) =>
        core.Those(node => resources.Any(each => truth.MayBeStuck(each.Index, node)));
}
