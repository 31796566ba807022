using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using static Ocf.Resources.Advice;

namespace Ocf.Resources;

/// <summary>Works out what the cluster and its resources are waiting for, and which commands end each wait.</summary>
/// <remarks>
/// This folder tells operators how to end a wait. <c>Waits</c> finds what the cluster waits for, and <c>Advice</c>
/// describes each remedy. <c>IRecoveryCheck</c> supplies what only the recovery component knows.
/// </remarks>
/// <param name="members">The members of the view, and the remote nodes.</param>
/// <param name="givenUp">
/// The nodes that a recovery of the cluster has given up (<see cref="Readiness.GivenUp"/>).
/// </param>
/// <param name="recoverers">The members that would accept <c>ocf cluster recover</c> now.</param>
internal sealed class Waits(
    ClusterConfiguration cluster, NodeId self, NodeSet members, NodeSet givenUp, OperatorState decisions,
    NodeSet recoverers)
{
    private const string OfCluster = WaitSummary.OfCluster;

    // The lost nodes that recovery waits for.
    private NodeSet _unclean;

    /// <summary>
    /// The next step towards ending maintenance mode. In that mode a lost node is not fenced automatically. Until it is
    /// known to be off, the last node of a pair commits no change, and every cluster refuses to arm fencing. In those
    /// cases the advice is to fence the node first.
    /// </summary>
    private Advice EndMaintenanceMode
    {
        get
        {
            var needsFencingFirst = PairRules.SurvivorCommitsAlone(cluster) || cluster.Properties.IsFencingDisarmed;
            var lost = _unclean - members;
            if (needsFencingFirst && !lost.IsEmpty) return Fence(lost.Lowest);
            if (cluster.Properties.IsFencingDisarmed) return new(AdviceKind.Arm);
            return new(AdviceKind.Edit, "property set maintenance-mode=false");
        }
    }

    private NodeSet Absent => cluster.MemberNodes - members;

    /// <summary>
    /// The advice to recover without the absent nodes. Its condition warns of the data loss, because with <c>--lost</c>
    /// the command acts at once and its own warning comes too late.
    /// </summary>
    private Advice Recover => new(AdviceKind.Recover, Nodes: string.Join(',', Absent.Select(cluster.NameOf)))
    {
        Condition = "only to give up the changes and database writes that the survivors lack, "
            + "if the absent nodes are off and permanently lost",
    };

    /// <summary>The advice to recover, naming another member if only others would accept it; else empty.</summary>
    private Advice[] RecoverIfAccepted
    {
        get
        {
            if (recoverers.IsEmpty) return [];
            if (recoverers.Contains(self)) return [Recover];
            return [Recover with { Condition = $"on {cluster.NameOf(recoverers.Lowest)}, {Recover.Condition}" }];
        }
    }

    /// <summary>The remedy of a wait that no single command ends.</summary>
    public static Advice AskWhy(string group) => Inquire("for details", $"ocf why {group}");

    /// <summary>
    /// Describes the wait of a partition without quorum. The remedies are to start absent nodes, or to go on without
    /// them: by confirming that they are off if the members have enough votes and only wait for all nodes to appear,
    /// and otherwise by a recovery.
    /// </summary>
    public AdvisedWait ForQuorum(NodeSet knownOff, bool waitsForAll)
    {
        var hasVotes = default(QuorumForecast).WouldWin(cluster, members);
        Advice[] without = waitsForAll && hasVotes && !(Absent - knownOff).IsEmpty
            ? (Absent - knownOff).Select(ConfirmWithLoss)
            : RecoverIfAccepted;
        var needed = givenUp.Contains(Absent) ? Absent : Absent - givenUp;
        // Use at most half of the list, so that there is room for the other remedies.
        var starts = needed.Select(Start).Take(WaitSummary.MaxRemedies / 2);
        return WaitOf(OfCluster, $"no quorum without {Names(needed)}", starts.Concat(without));
    }

    /// <summary>Lists the waits of a quorate partition in which every member has reported.</summary>
    /// <param name="history">The last attempts to fence, oldest first.</param>
    public IEnumerable<AdvisedWait> In(Situation now, ClusterOverview snapshot, Func<IReadOnlyList<FenceLine>> history)
    {
        var fencing = FencingNeed.In(now);
        _unclean = cluster.Properties.FencingEnabled ? fencing.NotKnownOff - fencing.Spared : NodeSet.Empty;
        if (!_unclean.IsEmpty) yield return ForRecovery(history());
        foreach (var group in cluster.Groups)
        {
            var obstacle = snapshot.ObstacleOf(group);
            // The cluster-wide wait already covers all resources that a lost node blocks.
            if (obstacle is { Nodes.IsEmpty: false, Kind: not ObstacleKind.NoZoneQuorum }
                && _unclean.Contains(obstacle.Nodes)) continue;
            // Detached nodes that are spared from fencing may still run the primary, unless they had stopped the group.
            var lacksPrimary = group is { CloneOptions.IsPromotable: true, StaysUnpromoted: false }
                && now.HomesOf(group).IsEmpty && now.Detached.Without(group.Members).Contains(fencing.Spared);
            // A stuck election shows as one promotion after another, each of which seems about to succeed.
            var seemsBusy = lacksPrimary && obstacle.Kind == ObstacleKind.WaitsForAction;
            if (seemsBusy && FindStuckElection(group, now) is { } election)
                yield return election;
            else if (snapshot.WhyNotAsWanted(group) is not "" and var why)
                yield return WaitOf(group.Id, why, RemediesFor(obstacle, group, now, snapshot.Plan));
            else if (obstacle.Kind == ObstacleKind.None && lacksPrimary)
                yield return ForCopies(group, now)
                    ?? WaitOf(group.Id, "no instance may be promoted", ForPromotion(group, now, snapshot.Plan));
        }
    }

    /// <summary>Returns the wait of a database with no electable primary, if a copy is busy; else null.</summary>
    private AdvisedWait? FindStuckElection(ResourceGroup group, Situation situation)
    {
        if (DatabaseCopies.Of(group, situation) is not { } copies) return null;
        return (copies.Promoting | copies.Starting).IsEmpty ? null : ForCopies(group, situation);
    }

    /// <summary>Describes the cluster-wide wait for the fencing of the unclean nodes.</summary>
    private AdvisedWait ForRecovery(IReadOnlyList<FenceLine> history)
    {
        var reason = $"recovery needs the fencing of {Names(_unclean)}";
        var failed = _unclean.Select(node => history.LastOrDefault(line => line.Target == cluster.NameOf(node)))
            .FirstOrDefault(line => line is { Outcome: not FenceLine.Confirmed });
        if (failed is null) return WaitOf(OfCluster, reason, ForFencing(_unclean));
        var repair = Inquire("to see why, and then repair the device", "ocf fence history");
        return WaitOf(
            OfCluster, $"{reason}, and the last attempt to fence {failed.Target} has failed",
            ForFencing(_unclean).Append(repair));
    }

    private static AdvisedWait WaitOf(string subject, string reason, IEnumerable<Advice> remedies) =>
        new(subject, reason, [.. remedies.Distinct().Take(WaitSummary.MaxRemedies)]);

    /// <summary>Lists the commands that remove an obstacle; none if it goes away by itself.</summary>
    private IEnumerable<Advice> RemediesFor(Obstacle obstacle, ResourceGroup group, Situation now, Plan plan)
    {
        var id = obstacle.Resource >= 0 ? cluster.Resources[obstacle.Resource].Id : group.Id;
        var where = Names(obstacle.Nodes);
        var refresh = Order(OperatorAction.Refresh, id);
        var surplus = obstacle.Nodes.IsEmpty ? NodeSet.Empty : obstacle.Nodes - obstacle.Nodes.Lowest;
        return obstacle.Kind switch
        {
            ObstacleKind.None => [Order(OperatorAction.Unmove, group.Id) with { Condition = "to cancel the move" }],
            ObstacleKind.WaitsForFencing => ForFencing(obstacle.Nodes),
            ObstacleKind.WaitsForState when now.IsStale && !Absent.IsEmpty =>
                [.. Absent.Select(Start), .. RecoverIfAccepted],
            ObstacleKind.WaitsForProbe =>
                from node in obstacle.Nodes.Select(each => each)
                let reason = now.Table[node, obstacle.Resource].Reason
                where !string.IsNullOrEmpty(reason)
                select refresh with { Condition = $"after fixing {cluster.NameOf(node)} ({reason})" },
            ObstacleKind.Blocked or ObstacleKind.KeptDown or ObstacleKind.Invalid => [CleanUp(id)],
            ObstacleKind.StopFailed =>
                [CleanUp(id) with { Condition = $"after stopping it by hand on {where}", StopByHand = obstacle.Nodes }],
            ObstacleKind.RanTwice => [CleanUp(id) with { Condition = "after checking its data" }],
            ObstacleKind.RunsTwice =>
                [refresh with { Condition = "after stopping all but one by hand", StopByHand = surplus }],
            ObstacleKind.ShutdownLock =>
                [.. obstacle.Nodes.Select(Start), refresh with { Condition = "to run it elsewhere" }],
            ObstacleKind.Detached => [.. obstacle.Nodes.Select(Start), .. obstacle.Nodes.Select(Confirm)],
            ObstacleKind.NoTicket => [Grant(obstacle.Detail)],
            ObstacleKind.NoZoneQuorum => obstacle.Nodes.Select(Start),
            ObstacleKind.AllStopped => [new(AdviceKind.Edit, "property set stop-all-resources=false")],
            ObstacleKind.Unmanaged => [Manage(group)],
            ObstacleKind.NoNodeMayRunIt => ForPlacement(group, now, plan).DefaultIfEmpty(Inquire(
                "after changing the constraints, node health or capacity that forbid it", "ocf config apply FILE")),
            ObstacleKind.NoQuorum or ObstacleKind.NotCoordinator => [], // The plan for this view has not been made yet.
            _ when obstacle.IsPassing => [],
            _ => [AskWhy(group.Id)], // Do not throw: a status request must not crash the node.
        };
    }

    private Advice ConfirmWithLoss(NodeId node) =>
        Confirm(node) with { Condition = $"{Confirm(node).Condition} (--dry-run says what may be lost)" };

    private IEnumerable<Advice> ForFencing(NodeSet nodes) =>
    [
        .. (nodes - members).Select(Start), .. nodes.Select(Confirm),
        .. cluster.Properties.MaintenanceMode ? [EndMaintenanceMode] : Array.Empty<Advice>(),
    ];

    /// <summary>Returns the wait of a database that cannot elect a primary; null for any other group.</summary>
    private AdvisedWait? ForCopies(ResourceGroup group, Situation now)
    {
        if (DatabaseCopies.Of(group, now) is not { } copies) return null;
        if (ForProcedure(group, now, copies) is { } procedure) return procedure;
        if (new ForcedPromotion(cluster, copies) is not { WhyNeeded: { } why } forced) return null;
        // An agent that runs without its data may just be looking in the wrong place, and a forced promotion would
        // discard that data.
        var emptied = forced.Missing & members & now.Table.RunningOn(group.Members[0].Index);
        var lookAgain = Order(OperatorAction.Restart, group.Id) with
        {
            Condition = $"after mounting or moving back the data of {Names(emptied)}, or undoing a change of 'pgdata'",
        };
        var returns = (forced.Missing & cluster.AllNodes)
            .Select(node => emptied.Contains(node) ? [lookAgain] : ForNode(group, node, now));
        var losses = forced.Candidates.Select(node => Order(OperatorAction.ForcePromote, group.Id, cluster.NameOf(node))
            with { Condition = $"only to {forced.LossOf(node)}" });
        Advice[] restore = copies.Settings.HasBackups && !emptied.IsEmpty
            ? [Inquire("if no copy has the data any more", $"ocf database restore {group.Id} latest")]
            : [];
        return WaitOf(
            group.Id, why,
            [.. returns.SelectMany(each => each).Take(WaitSummary.MaxRemedies / 2), .. restore, .. losses]);
    }

    /// <summary>
    /// Returns the wait if a procedure keeps the database from having a primary; else null. A forced promotion is not
    /// advised then, because it would discard data.
    /// </summary>
    private AdvisedWait? ForProcedure(ResourceGroup group, Situation now, DatabaseCopies copies)
    {
        if (copies.UndoneInPart is { } upgraded)
            return WaitOf(
                group.Id, $"its data is of version {upgraded.Version}, and its parameters are not",
                [new Advice(AdviceKind.Cancel, copies.Id) { Condition = "to go on with that data" }]);
        if (copies.State.Record.Procedure is not { } open || copies.Procedure is not { } summary) return null;
        var canCancel = open.Goal.Task == DatabaseTask.Restore
            || (open.Goal.Task == DatabaseTask.Undo && copies.State.Record.Former?.Successor is not null);
        var end = new Advice(canCancel ? AdviceKind.Cancel : AdviceKind.Undo, copies.Id)
        {
            Condition = "to go on with the data from before",
        };

        // An upgrade has ended without new data, but copies already run with the parameters of the new version.
        if (copies.Stranded is { Version: var version })
            return WaitOf(group.Id, $"its data is of version {version}, and its parameters are not", [end]);

        // Concerns is true for a copy that runs the version which the procedure aims at.
        var isMoved = open.Stage == DatabaseStage.Ready
            && !copies.Present.Where(node => open.Concerns(copies.CopyOn(node))).IsEmpty;
        if (!open.HoldsElections && !isMoved) return null;
        var needed = open.Goal.Task == DatabaseTask.Undo ? NodeSet.Of(open.Node) & cluster.AllNodes : copies.Awaited;
        var absent = needed - copies.Present - copies.Starting;

        // Advise ending the procedure only if it has failed, has no node to wait for, or needs a node that is absent or
        // runs another version.
        var isStuck = open.Failure != "" || !absent.IsEmpty || needed.IsEmpty
            || !(needed & copies.Present).Where(node => !open.Concerns(copies.CopyOn(node))).IsEmpty;
        return WaitOf(
            group.Id, $"{summary.Name}: {summary.Activity}",
            absent.Select(node => ForNode(group, node, now)).SelectMany(each => each).Concat(isStuck ? [end] : []));
    }

    /// <summary>Lists the remedies for a promotable group of which no instance may be promoted.</summary>
    private IEnumerable<Advice> ForPromotion(ResourceGroup group, Situation now, Plan plan)
    {
        if (!now.IsManaged[group.Index] || cluster.Properties.MaintenanceMode) return [Manage(group)];
        if (now.MissingTicket(group, forPromotion: true) is { } ticket) return [Grant(ticket)];
        // The surviving node of a pair without fencing commits no promotion score until its peer is back or confirmed
        // off (the-last-node-of-an-unfenced-pair-promotes-after-a-confirmation).
        if (PairRules.SurvivorCommitsAlone(cluster) && !cluster.Properties.FencingEnabled
            && Absent - now.KnownOff is { IsEmpty: false } peer)
            return ForFencing(peer).Concat(ForPlacement(group, now, plan));
        if (DatabaseCopies.Of(group, now) is not null)
            return ForPlacement(group, now, plan).Append(AskWhy(group.Id));
        var score = Inquire(
            "if the agent sets no promotion score, and NODE is certain to have the newest data",
            $"ocf node attribute master-{group.Members[0].Id} 100 --until-boot --node NODE");
        return ForPlacement(group, now, plan).Append(score);
    }

    /// <summary>
    /// Lists the remedies that would let the group be placed, including those for the stopped groups that it depends
    /// on.
    /// </summary>
    private IEnumerable<Advice> ForPlacement(ResourceGroup group, Situation now, Plan plan)
    {
        // A breadth-first walk: the list begins with the group itself, and grows by the stopped groups that it needs.
        var chain = new List<ResourceGroup> { group };
        for (var i = 0; i < chain.Count && i < WaitSummary.MaxRemedies; i++)
        {
            var each = chain[i];
            foreach (var id in i > 0 ? ServiceTargets.DisabledIn(each, decisions) : [])
                yield return Order(OperatorAction.Enable, id);
            if (i > 0 && !now.IsManaged[each.Index]) yield return Manage(each);
            if (now.MissingTicket(each) is { } ticket) yield return Grant(ticket);
            foreach (var node in cluster.AllNodes)
                if (!plan.Why.Schedule.OwnBanOn(each, node).IsConfigured)
                    foreach (var remedy in ForNode(each, node, now))
                        yield return remedy;
            foreach (var needed in OutageCauses.NeededBy(each, cluster))
                if (now.Table.RunningOn(needed.Members[^1].Index).IsEmpty && !chain.Contains(needed))
                    chain.Add(needed);
        }
    }

    /// <summary>Lists the remedies that would make this node eligible to run the group.</summary>
    private IEnumerable<Advice> ForNode(ResourceGroup group, NodeId node, Situation now)
    {
        var name = cluster.NameOf(node);
        if (now.Locked.Contains(node)) yield return Order(OperatorAction.Unlock, subject: "", name);
        else if (now.Standby.Contains(node)) yield return Order(OperatorAction.Unstandby, subject: "", name);
        else if (!members.Contains(node)) yield return Start(node);
        if (now.Maintenance.Contains(node)) yield return Order(OperatorAction.Unmaintenance, subject: "", name);
        if (now.Banned[group.Index].Contains(node)) yield return Order(OperatorAction.Unmove, group.Id);
        if (!members.Contains(node)) yield break;
        foreach (var member in group.Members)
            if (now.Table.BannedOn(member.Index).Contains(node)
                || now.Table[node, member.Index].Demands is OnFail.Stop or OnFail.Block)
                yield return CleanUp(member.Id);
        foreach (var resource in cluster.Resources)
            if (now.Table.Demanding(resource.Index, OnFail.Standby).Contains(node))
                yield return CleanUp(resource.Id);
    }

    /// <summary>Advises the command that ends whatever keeps the group unmanaged.</summary>
    private Advice Manage(ResourceGroup group)
    {
        if (cluster.Properties.MaintenanceMode) return EndMaintenanceMode;
        if (group.IsUnderMaintenance) return new(AdviceKind.Edit, $"resource update {group.Id} meta maintenance=false");
        return Order(OperatorAction.Manage, group.Id);
    }

    private static Advice CleanUp(string id) =>
        Order(OperatorAction.Cleanup, id) with { Condition = "after fixing the cause" };

    private static Advice Grant(string ticket) =>
        new(AdviceKind.Grant, ticket) { Condition = "if no other site holds it" };

    private static Advice Inquire(string condition, string command) =>
        new(AdviceKind.Inquiry, command) { Condition = condition };

    private Advice Start(NodeId node) => new(AdviceKind.Start, Nodes: cluster.NameOf(node))
    {
        Condition = givenUp.Contains(node)
            ? $"on the replacement of {cluster.NameOf(node)}, with no data directory from before the recovery"
            : $"on {cluster.NameOf(node)}",
    };

    /// <summary>
    /// Advises fencing the node, or confirming that it is off if every fencing level needs a watchdog. A watchdog is
    /// disarmed together with fencing, so it proves nothing.
    /// </summary>
    private Advice Fence(NodeId node) => cluster.LevelsOf(node).Any(level => !level.Devices.Any(it => it.IsWatchdog))
        ? new(AdviceKind.Fence, Nodes: cluster.NameOf(node))
        : Confirm(node);

    private Advice Confirm(NodeId node) => new(AdviceKind.Confirm, Nodes: cluster.NameOf(node))
    {
        Condition = $"after making sure that {cluster.NameOf(node)} is off",
    };

    private string Names(NodeSet nodes) => string.Join(", ", nodes.Select(cluster.NameOf));
}
