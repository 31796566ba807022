using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using static Ocf.Resources.Advice;

namespace Ocf.Resources;

/// <summary>
/// Works out what the cluster and its resources are waiting for, and which commands end each wait. A group's "obstacle"
/// is the planner's reason why it is not in the requested state.
/// </summary>
/// <remarks>
/// This folder tells operators how to end a wait. <c>Waits</c> finds what the cluster waits for, and <c>Advice</c>
/// describes each remedy. <c>IChangeStatus</c> supplies what only the reconfiguration component knows.
/// </remarks>
/// <param name="members">The members of the view, and the remote nodes.</param>
/// <param name="declaredLostNodes">
/// The nodes that a recovery of the cluster has given up (<see cref="RecoveryReadiness.DeclaredLost"/>).
/// </param>
/// <param name="nodesAcceptingRecovery">The members that would accept <c>ocf cluster recover</c> now.</param>
internal sealed class Waits(
    ClusterConfiguration cluster, NodeId self, NodeSet members, NodeSet declaredLostNodes, OperatorState decisions,
    NodeSet nodesAcceptingRecovery)
{
    private const string ClusterSubject = WaitSummary.ClusterSubject;

    // The lost nodes that recovery waits for.
    private NodeSet _nodesAwaitingFencing;

    /// <summary>
    /// The next step towards ending maintenance mode. In that mode a lost node is not fenced automatically. Until it is
    /// known to be off, the survivor of a two-node cluster commits no change, and every cluster refuses to arm fencing.
    /// In those cases the advice is to fence the node first.
    /// </summary>
    private Advice EndMaintenanceAdvice
    {
        get
        {
            var needsFencingFirst = PairRules.SurvivorCommitsAlone(cluster) || cluster.Properties.IsFencingDisarmed;
            var lost = _nodesAwaitingFencing - members;
            if (needsFencingFirst && !lost.IsEmpty) return AdviseFence(lost.Lowest);
            if (cluster.Properties.IsFencingDisarmed) return new(AdviceKind.Arm);
            return new(AdviceKind.Edit, "property set maintenance-mode=false");
        }
    }

    private NodeSet AbsentNodes => cluster.MemberNodes - members;

    /// <summary>
    /// The advice to recover without the absent nodes. Its condition warns of the data loss, because with <c>--lost</c>
    /// the command acts at once and its own warning comes too late.
    /// </summary>
    private Advice RecoveryAdvice =>
        new(AdviceKind.Recover, Nodes: string.Join(',', AbsentNodes.Select(cluster.NameOf)))
        {
            Condition = "only to give up the changes and database writes that the survivors lack, "
                + "if the absent nodes are off and permanently lost",
        };

    /// <summary>The advice to recover, naming another member if only others would accept it; else empty.</summary>
    private Advice[] AcceptedRecoveryAdvice
    {
        get
        {
            if (nodesAcceptingRecovery.IsEmpty) return [];
            if (nodesAcceptingRecovery.Contains(self)) return [RecoveryAdvice];
            var condition = $"on {cluster.NameOf(nodesAcceptingRecovery.Lowest)}, {RecoveryAdvice.Condition}";
            return [RecoveryAdvice with { Condition = condition }];
        }
    }

    /// <summary>The remedy of a wait that no single command ends.</summary>
    public static Advice AdviseWhyCommand(string group) => AdviseInquiry("for details", $"ocf why {group}");

    /// <summary>
    /// Describes the wait of a partition without quorum. The first remedy is to start the absent nodes. The alternative
    /// is to go on without them. If the members have enough votes and only wait for all nodes to appear, that means
    /// confirming that the absent nodes are off. Otherwise it means a recovery of the cluster.
    /// </summary>
    public AdvisedWait DescribeQuorumWait(NodeSet knownOff, bool waitsForAll)
    {
        var hasEnoughVotes = default(QuorumForecast).WouldHaveQuorum(cluster, members);
        var unconfirmed = AbsentNodes - knownOff;
        Advice[] alternatives = waitsForAll && hasEnoughVotes && !unconfirmed.IsEmpty
            ? unconfirmed.Select(AdviseConfirmWithLoss)
            : AcceptedRecoveryAdvice;
        // Do not ask for the nodes that a recovery has given up, unless no other node is absent.
        var nodesToStart = declaredLostNodes.Contains(AbsentNodes) ? AbsentNodes : AbsentNodes - declaredLostNodes;
        // Use at most half of the list, so that there is room for the other remedies.
        var startAdvice = nodesToStart.Select(AdviseStart).Take(WaitSummary.MaxRemedies / 2);
        return CreateWait(
            ClusterSubject, $"no quorum without {FormatNames(nodesToStart)}", startAdvice.Concat(alternatives));
    }

    /// <summary>
    /// Describes the wait of a partition without quorum that cannot apply a committed removal. The nodes that have
    /// applied it keep the partition out until then. An absent node may have the proof that the removed nodes are off.
    /// </summary>
    /// <param name="removed">The removed nodes that are absent, but not known to be off.</param>
    public AdvisedWait DescribeRemovalWait(NodeSet removed)
    {
        var confirmAdvice = removed.Select(AdviseConfirmWithLoss);
        var startAdvice = (AbsentNodes - removed).Select(AdviseStart).Take(WaitSummary.MaxRemedies / 2);
        return CreateWait(
            ClusterSubject, $"no quorum, and no proof that the removed nodes are off: {FormatNames(removed)}",
            [.. confirmAdvice, .. startAdvice, .. AcceptedRecoveryAdvice]);
    }

    /// <summary>
    /// Describes the wait of a node that has left for its removal. Only a member can complete the removal or call it
    /// off (scenario <c>a-node-that-left-for-its-removal-asks-for-its-peer</c>).
    /// </summary>
    public AdvisedWait DescribeOwnRemovalWait() => CreateWait(
        ClusterSubject, $"this node has left for its removal, and has no answer from {FormatNames(AbsentNodes)}",
        AbsentNodes.Select(AdviseStart).Take(WaitSummary.MaxRemedies));

    /// <summary>Lists the waits of a quorate partition in which every member has reported.</summary>
    /// <param name="fenceHistory">The last attempts to fence, oldest first.</param>
    public IEnumerable<AdvisedWait> FindWaits(
        Situation situation, ClusterOverview overview, Func<IReadOnlyList<FenceLine>> fenceHistory)
    {
        var losses = FencingNeed.FindLosses(situation);

        // Spared nodes are lost but will not be fenced, because they have detached.
        _nodesAwaitingFencing = cluster.Properties.FencingEnabled ? losses.NotKnownOff - losses.Spared : NodeSet.Empty;
        if (!_nodesAwaitingFencing.IsEmpty) yield return DescribeFencingWait(fenceHistory());
        foreach (var group in cluster.Groups)
        {
            var obstacle = overview.GetObstacle(group);
            // The cluster-wide wait already covers all resources that a lost node blocks.
            var isBlockedOnlyByLostNodes = obstacle is { Nodes.IsEmpty: false, Kind: not ObstacleKind.NoZoneQuorum }
                && _nodesAwaitingFencing.Contains(obstacle.Nodes);
            if (isBlockedOnlyByLostNodes) continue;

            // A promotable clone lacks its primary if no member has one, and every detached node that is spared from
            // fencing is known to have stopped the group. Any other detached node may still run the primary.
            var lacksPrimary = group is { CloneOptions.IsPromotable: true, StaysUnpromoted: false }
                && situation.HomesOf(group).IsEmpty
                && situation.Detached.GetNodesWithAllStopped(group.Members).Contains(losses.Spared);
            // While a database's election is stuck, one promotion follows another, so the group only seems to be busy.
            var seemsBusy = lacksPrimary && obstacle.Kind == ObstacleKind.WaitsForAction;
            if (seemsBusy && FindStuckElection(group, situation) is { } election)
                yield return election;
            else if (overview.ExplainDeviation(group) is not "" and var reason)
                yield return CreateWait(
                    group.Id, reason, ListObstacleRemedies(obstacle, group, situation, overview.Plan));
            else if (obstacle.Kind == ObstacleKind.None && lacksPrimary)
                yield return FindDatabaseWait(group, situation)
                    ?? CreateWait(group.Id, "no instance may be promoted",
                        ListPromotionRemedies(group, situation, overview.Plan));
        }
    }

    /// <summary>Returns the wait of a database with no electable primary, if a copy is busy; else null.</summary>
    private AdvisedWait? FindStuckElection(ResourceGroup group, Situation situation)
    {
        if (DatabaseCopies.Create(group, situation) is not { } copies) return null;
        return (copies.PromotingNodes | copies.StartingNodes).IsEmpty ? null : FindDatabaseWait(group, situation);
    }

    /// <summary>Describes the cluster-wide wait for the fencing of the unclean nodes.</summary>
    private AdvisedWait DescribeFencingWait(IReadOnlyList<FenceLine> fenceHistory)
    {
        var reason = $"recovery needs the fencing of {FormatNames(_nodesAwaitingFencing)}";
        var lastAttempts = _nodesAwaitingFencing.Select(
            node => fenceHistory.LastOrDefault(line => line.Target == cluster.NameOf(node)));
        var failedFencing = lastAttempts.FirstOrDefault(line => line is { Outcome: not FenceLine.Confirmed });
        if (failedFencing is null)
            return CreateWait(ClusterSubject, reason, ListFencingRemedies(_nodesAwaitingFencing));
        var repairAdvice = AdviseInquiry("to see why, and then repair the device", "ocf fence history");
        return CreateWait(
            ClusterSubject, $"{reason}, and the last attempt to fence {failedFencing.Target} has failed",
            ListFencingRemedies(_nodesAwaitingFencing).Append(repairAdvice));
    }

    private static AdvisedWait CreateWait(string subject, string reason, IEnumerable<Advice> remedies) =>
        new(subject, reason, [.. remedies.Distinct().Take(WaitSummary.MaxRemedies)]);

    /// <summary>Lists the commands that remove an obstacle; none if it goes away by itself.</summary>
    private IEnumerable<Advice> ListObstacleRemedies(
        Obstacle obstacle, ResourceGroup group, Situation situation, Plan plan)
    {
        var id = obstacle.Resource >= 0 ? cluster.Resources[obstacle.Resource].Id : group.Id;
        var nodeNames = FormatNames(obstacle.Nodes);
        var refreshAdvice = AdviseCommand(OperatorAction.Refresh, id);
        // For a resource that runs twice: all of its nodes but the first.
        var surplusNodes = obstacle.Nodes.IsEmpty ? NodeSet.Empty : obstacle.Nodes - obstacle.Nodes.Lowest;
        return obstacle.Kind switch
        {
            // Without an obstacle, the group deviates only from an operator's move.
            ObstacleKind.None =>
                [AdviseCommand(OperatorAction.Unmove, group.Id) with { Condition = "to cancel the move" }],
            ObstacleKind.WaitsForFencing => ListFencingRemedies(obstacle.Nodes),
            ObstacleKind.WaitsForState when situation.IsStale && !AbsentNodes.IsEmpty =>
                [.. AbsentNodes.Select(AdviseStart), .. AcceptedRecoveryAdvice],
            // Advise a refresh for each node that gives a reason why its probe has not succeeded.
            ObstacleKind.WaitsForProbe =>
                from node in obstacle.Nodes.Select(each => each)
                let reason = situation.Table[node, obstacle.Resource].Reason
                where !string.IsNullOrEmpty(reason)
                select refreshAdvice with { Condition = $"after fixing {cluster.NameOf(node)} ({reason})" },
            ObstacleKind.Blocked or ObstacleKind.KeptDown or ObstacleKind.Invalid => [AdviseCleanup(id)],
            ObstacleKind.StopFailed =>
                [AdviseCleanup(id) with { Condition = $"after stopping it by hand on {nodeNames}",
                    StopByHand = obstacle.Nodes }],
            ObstacleKind.RanTwice => [AdviseCleanup(id) with { Condition = "after checking its data" }],
            ObstacleKind.RunsTwice =>
                [refreshAdvice with { Condition = "after stopping all but one by hand", StopByHand = surplusNodes }],
            ObstacleKind.ShutdownLock =>
                [.. obstacle.Nodes.Select(AdviseStart), refreshAdvice with { Condition = "to run it elsewhere" }],
            ObstacleKind.Detached => [.. obstacle.Nodes.Select(AdviseStart), .. obstacle.Nodes.Select(AdviseConfirm)],
            ObstacleKind.NoTicket => [AdviseGrant(obstacle.Detail)],
            ObstacleKind.NoZoneQuorum => obstacle.Nodes.Select(AdviseStart),
            ObstacleKind.AllStopped => [new(AdviceKind.Edit, "property set stop-all-resources=false")],
            ObstacleKind.Unmanaged => [AdviseManage(group)],
            ObstacleKind.NoNodeMayRunIt => ListPlacementRemedies(group, situation, plan).DefaultIfEmpty(AdviseInquiry(
                "after changing the constraints, node health or capacity that forbid it", "ocf config apply FILE")),
            ObstacleKind.NoQuorum or ObstacleKind.NotCoordinator => [], // The plan for this view has not been made yet.
            _ when obstacle.IsPassing => [],
            _ => [AdviseWhyCommand(group.Id)], // Do not throw: a status request must not crash the node.
        };
    }

    private Advice AdviseConfirmWithLoss(NodeId node) =>
        AdviseConfirm(node) with { Condition = $"{AdviseConfirm(node).Condition} (--dry-run says what may be lost)" };

    private IEnumerable<Advice> ListFencingRemedies(NodeSet nodes) =>
    [
        .. (nodes - members).Select(AdviseStart), .. nodes.Select(AdviseConfirm),
        .. cluster.Properties.MaintenanceMode ? [EndMaintenanceAdvice] : Array.Empty<Advice>(),
    ];

    /// <summary>Returns the wait of a database that cannot elect a primary; null for any other group.</summary>
    private AdvisedWait? FindDatabaseWait(ResourceGroup group, Situation situation)
    {
        if (DatabaseCopies.Create(group, situation) is not { } copies) return null;
        if (FindProcedureWait(group, situation, copies) is { } procedure) return procedure;
        // The election obstacle is null if the database can elect a primary by itself.
        if (new ForcedPromotion(cluster, copies) is not { ElectionObstacle: { } reason } forcedPromotion) return null;
        // An agent that runs without its data may just be looking in the wrong place, and a forced promotion would
        // discard that data.
        var nodesWithoutData =
            forcedPromotion.MissingNodes & members & situation.Table.RunningOn(group.Members[0].Index);
        var restartAdvice = AdviseCommand(OperatorAction.Restart, group.Id) with
        {
            Condition =
                $"after mounting or moving back the data of {FormatNames(nodesWithoutData)}, or undoing a "
                + $"change of 'pgdata'",
        };

        // The remedies are, in this order: bring back the missing copies, restore a backup, or force a promotion.
        var nodeRemedies = (forcedPromotion.MissingNodes & cluster.AllNodes)
            .Select(
                node => nodesWithoutData.Contains(node) ? [restartAdvice] : ListNodeRemedies(group, node, situation));
        var forcedPromotions =
            forcedPromotion.Candidates
                .Select(node => AdviseCommand(OperatorAction.ForcePromote, group.Id, cluster.NameOf(node))
                with { Condition = $"only to {forcedPromotion.DescribeLoss(node)}" });
        Advice[] restoreAdvice = copies.Settings.HasBackups && !nodesWithoutData.IsEmpty
            ? [AdviseInquiry("if no copy has the data any more", $"ocf database restore {group.Id} latest")]
            : [];
        var copyRemedies =
            AdviseIncluding(forcedPromotion.ExcludedNodes, copies).Concat(nodeRemedies.SelectMany(each => each));
        return CreateWait(
            group.Id, reason,
            [.. copyRemedies.Take(WaitSummary.MaxRemedies / 2), .. restoreAdvice, .. forcedPromotions]);
    }

    /// <summary>Advises to let the nodes hold copies again, if there are any.</summary>
    private IEnumerable<Advice> AdviseIncluding(NodeSet excluded, DatabaseCopies copies)
    {
        if (excluded.IsEmpty) yield break;
        var names = string.Join(' ', (copies.Nodes | excluded).Select(cluster.NameOf));
        yield return AdviseInquiry(
            "to keep all writes", $"ocf resource update {copies.Id} '{DatabaseSettings.NodesKey}={names}'");
    }

    /// <summary>
    /// Returns the wait if a procedure (a restore, an upgrade, or the undoing of one) keeps the database from having a
    /// primary; else null. A forced promotion is not advised then, because it would discard data.
    /// </summary>
    private AdvisedWait? FindProcedureWait(ResourceGroup group, Situation situation, DatabaseCopies copies)
    {
        // An upgrade or its undo was cancelled, and its parameters were set all the same.
        if (copies.PlaceToReturnTo is { } place)
            return CreateWait(
                group.Id, $"its data is of version {place.Version}, and its parameters are not",
                [new Advice(AdviceKind.Cancel, copies.Id) { Condition = "to go on with that data" }]);
        if (copies.State.Record.Procedure is not { } procedure || copies.Procedure is not { } summary) return null;

        // An undo can be cancelled only if it has recorded the parameters that it replaces (Successor).
        var canCancel = procedure.Goal.Task == DatabaseTask.Restore
            || (procedure.Goal.Task == DatabaseTask.Undo && copies.State.Record.Former?.Successor is not null);
        var endAdvice = new Advice(canCancel ? AdviceKind.Cancel : AdviceKind.Undo, copies.Id)
        {
            Condition = "to go on with the data from before",
        };

        // No upgrade has left new data, but copies run with the parameters of a newer version.
        if (copies.StrandedDataPlace is { Version: var version })
            return CreateWait(group.Id, $"its data is of version {version}, and its parameters are not", [endAdvice]);

        // AppliesTo is true for a copy that runs the version which the procedure aims at.
        var isReadyOnGoalVersion = procedure.Stage == DatabaseStage.Ready
            && !copies.RunningNodes.Where(node => procedure.AppliesTo(copies.GetReportedCopy(node))).IsEmpty;
        var preventsPrimary = procedure.HoldsElections || isReadyOnGoalVersion;
        if (!preventsPrimary) return null;

        var awaitedNodes = procedure.Goal.Task == DatabaseTask.Undo
            ? NodeSet.Of(procedure.Node) & cluster.AllNodes
            : copies.AwaitedNodes;
        var absent = awaitedNodes - copies.RunningNodes - copies.StartingNodes;

        // Advise ending the procedure only if it has failed, has no node to wait for, or needs a node that is absent or
        // runs another version.
        var isStuck = procedure.Failure != "" || !absent.IsEmpty || awaitedNodes.IsEmpty
            || !(awaitedNodes & copies.RunningNodes).Where(RunsOtherVersion).IsEmpty;
        return CreateWait(
            group.Id, $"{summary.Name}: {summary.Activity}",
            absent.Select(node => ListNodeRemedies(group, node, situation)).SelectMany(each => each)
                .Concat(isStuck ? [endAdvice] : []));

        bool RunsOtherVersion(NodeId node) => !procedure.AppliesTo(copies.GetReportedCopy(node));
    }

    /// <summary>Lists the remedies for a promotable group of which no instance may be promoted.</summary>
    private IEnumerable<Advice> ListPromotionRemedies(ResourceGroup group, Situation situation, Plan plan)
    {
        if (!situation.IsManaged[group.Index] || cluster.Properties.MaintenanceMode) return [AdviseManage(group)];
        if (situation.FindMissingTicket(group, forPromotion: true) is { } ticket) return [AdviseGrant(ticket)];
        // The survivor of a two-node cluster without fencing commits no promotion score until its peer is back or is
        // confirmed off (scenario `the-last-node-of-an-unfenced-pair-promotes-after-a-confirmation`).
        if (PairRules.SurvivorCommitsAlone(cluster) && !cluster.Properties.FencingEnabled
            && AbsentNodes - situation.KnownOff is { IsEmpty: false } unconfirmedPeer)
            return ListFencingRemedies(unconfirmedPeer).Concat(ListPlacementRemedies(group, situation, plan));
        if (DatabaseCopies.Create(group, situation) is not null)
            return ListPlacementRemedies(group, situation, plan).Append(AdviseWhyCommand(group.Id));
        var scoreAdvice = AdviseInquiry(
            "if the agent sets no promotion score, and NODE is certain to have the newest data",
            $"ocf node attribute master-{group.Members[0].Id} 100 --until-boot --node NODE");
        return ListPlacementRemedies(group, situation, plan).Append(scoreAdvice);
    }

    /// <summary>
    /// Lists the remedies that would let the group be placed, including those for the stopped groups that it depends
    /// on.
    /// </summary>
    private IEnumerable<Advice> ListPlacementRemedies(ResourceGroup group, Situation situation, Plan plan)
    {
        // A breadth-first walk: the list begins with the group itself, and grows by the stopped groups that it needs.
        var groups = new List<ResourceGroup> { group };
        for (var i = 0; i < groups.Count && i < WaitSummary.MaxRemedies; i++)
        {
            var current = groups[i];
            var isDependency = i > 0;
            foreach (var id in isDependency ? ServiceTargetCalculator.ListDisabledIds(current, decisions) : [])
                yield return AdviseCommand(OperatorAction.Enable, id);
            if (isDependency && !situation.IsManaged[current.Index]) yield return AdviseManage(current);
            if (situation.FindMissingTicket(current) is { } ticket) yield return AdviseGrant(ticket);
            // No command helps on a node that the configuration itself forbids.
            foreach (var node in cluster.AllNodes)
                if (!plan.Explanations.Schedule.GetBanReasonIfAvailable(current, node).IsConfigured)
                    foreach (var remedy in ListNodeRemedies(current, node, situation))
                        yield return remedy;
            foreach (var dependency in OutageDiagnoser.GetDependencies(current, cluster))
                if (situation.Table.RunningOn(dependency.Members[^1].Index).IsEmpty && !groups.Contains(dependency))
                    groups.Add(dependency);
        }
    }

    /// <summary>Lists the remedies that would make this node eligible to run the group.</summary>
    private IEnumerable<Advice> ListNodeRemedies(ResourceGroup group, NodeId node, Situation situation)
    {
        var name = cluster.NameOf(node);
        if (situation.Locked.Contains(node)) yield return AdviseCommand(OperatorAction.Unlock, subject: "", name);
        else if (situation.Standby.Contains(node))
            yield return AdviseCommand(OperatorAction.Unstandby, subject: "", name);
        else if (!members.Contains(node)) yield return AdviseStart(node);
        if (situation.Maintenance.Contains(node))
            yield return AdviseCommand(OperatorAction.Unmaintenance, subject: "", name);
        if (situation.Banned[group.Index].Contains(node)) yield return AdviseCommand(OperatorAction.Unmove, group.Id);
        if (!members.Contains(node)) yield break;

        // A cleanup lifts what failures have caused: a ban, a stop or a block of a member, or the node's standby.
        foreach (var member in group.Members)
            if (situation.Table.BannedOn(member.Index).Contains(node)
                || situation.Table[node, member.Index].Demands is OnFail.Stop or OnFail.Block)
                yield return AdviseCleanup(member.Id);
        foreach (var resource in cluster.Resources)
            if (situation.Table.Demanding(resource.Index, OnFail.Standby).Contains(node))
                yield return AdviseCleanup(resource.Id);
    }

    /// <summary>Advises the command that ends whatever keeps the group unmanaged.</summary>
    private Advice AdviseManage(ResourceGroup group)
    {
        if (cluster.Properties.MaintenanceMode) return EndMaintenanceAdvice;
        if (group.IsUnderMaintenance) return new(AdviceKind.Edit, $"resource update {group.Id} meta maintenance=false");
        return AdviseCommand(OperatorAction.Manage, group.Id);
    }

    private static Advice AdviseCleanup(string id) =>
        AdviseCommand(OperatorAction.Cleanup, id) with { Condition = "after fixing the cause" };

    private static Advice AdviseGrant(string ticket) =>
        new(AdviceKind.Grant, ticket) { Condition = "if no other site holds it" };

    private static Advice AdviseInquiry(string condition, string command) =>
        new(AdviceKind.Inquiry, command) { Condition = condition };

    private Advice AdviseStart(NodeId node) => new(AdviceKind.Start, Nodes: cluster.NameOf(node))
    {
        Condition = declaredLostNodes.Contains(node)
            ? $"on the replacement of {cluster.NameOf(node)}, with no data directory from before the recovery"
            : $"on {cluster.NameOf(node)}",
    };

    /// <summary>
    /// Advises fencing the node. If every fencing level needs a watchdog, advises confirming that the node is off
    /// instead, because watchdogs are disarmed together with fencing, and so would prove nothing.
    /// </summary>
    private Advice AdviseFence(NodeId node) =>
        cluster.LevelsOf(node).Any(level => !level.Devices.Any(device => device.IsWatchdog))
            ? new(AdviceKind.Fence, Nodes: cluster.NameOf(node))
            : AdviseConfirm(node);

    private Advice AdviseConfirm(NodeId node) => new(AdviceKind.Confirm, Nodes: cluster.NameOf(node))
    {
        Condition = $"after making sure that {cluster.NameOf(node)} is off",
    };

    private string FormatNames(NodeSet nodes) => string.Join(", ", nodes.Select(cluster.NameOf));
}
