using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides whether a switchover or a forced promotion is to be tried. A switchover hands the role of a running primary
/// to a standby. A forced promotion makes a copy of a database the primary while there is none, and may lose data.
/// </summary>
/// <remarks>
/// The safety of writes does not depend on this check, since a database's agent verifies its copy itself. The check
/// only spares clients an interruption that would be long or futile. Each <c>Why…</c> method returns the reason for a
/// refusal, or null if it finds none. In those reasons, "it" is the resource group.
/// </remarks>
/// <param name="decisions">
/// The operators' commands that are in force. <c>WordOn(groupId)</c> returns the group's moves, bans and switchover.
/// </param>
internal sealed class SwitchoverValidator(
    Situation situation, OperatorState decisions, OperatorAction action, string groupId)
{
    private readonly ResourceGroup _group = situation.Configuration.Groups[situation.Configuration.FindGroup(groupId)];

    /// <summary>The copies of the group's database; null if the group has no database under Ocf's own agent.</summary>
    public DatabaseCopies? Copies => field ??= DatabaseCopies.Create(_group, situation);

    /// <summary>The forced promotion; null unless the command forces the promotion of a database.</summary>
    private ForcedPromotion? Promotion =>
        action == OperatorAction.ForcePromote && Copies is { } copies ? new(situation.Configuration, copies) : null;

    /// <summary>The members on which the group is promoted.</summary>
    private NodeSet PrimaryNodes => situation.HomesOf(_group) & situation.Members;

    /// <summary>Whether the node is the only primary, and no switchover is in progress.</summary>
    public bool IsAlreadyPrimary(NodeId node) => _group.CloneOptions is { IsPromotable: true }
        && PrimaryNodes == NodeSet.Of(node) && !decisions.WordOn(groupId).IsSwitchover;

    /// <summary>
    /// Returns the best standby that is not refused. If all are refused, returns the best-ranked node, because its
    /// refusal is the most informative.
    /// </summary>
    public NodeId ChooseCandidate()
    {
        var resourceIndex = _group.Members[0].Index;
        // Rank the nodes, best first. False sorts before true. The keys that use Copies are equal for all nodes if the
        // group has no database.
        var ranked = situation.Configuration.AllNodes.Select(node => node)
            .OrderBy(PrimaryNodes.Contains) // The current primary comes last.
            .ThenBy(node => !RunsInstance(node)) // Prefer a node that runs an instance,
            .ThenBy(node => Copies?.Settings.IsNeverSync(NameOf(node))) // that may be a synchronous standby,
            .ThenBy(node => Copies?.State.GetMissingSlots(node).Length) // that lacks the fewest replication slots,
            .ThenBy(node => Copies?.SummarizeCopy(node).Lag ?? ulong.MaxValue) // and that lags least.
            .ThenByDescending(node => situation.GetPromotionScore(resourceIndex, node))
            .ToList();
        return ranked.FirstOrDefault(node => !PrimaryNodes.Contains(node) && WhyRefused(node) is null, ranked[0]);

        bool RunsInstance(NodeId candidate) =>
            situation.Members.Contains(candidate) && situation.Table.RunningOn(resourceIndex).Contains(candidate);
    }

    /// <summary>
    /// Returns why the command is refused; null if it is to be tried, or the node is already the primary.
    /// </summary>
    public string? WhyRefused(NodeId node)
    {
        var groupOverride = decisions.WordOn(groupId);
        if (_group.CloneOptions is not { IsPromotable: true, PromotedMax: 1 })
            return "it is no clone with one primary; use 'ocf resource move'";
        // A switchover to this same node is no obstacle: the coordinator of an earlier view may have accepted this very
        // command, which is now repeated.
        if (groupOverride is { IsSwitchover: true, Moving: { } target })
            return target == node ? null : $"a switchover to {NameOf(target)} is under way";
        if (IsAlreadyPrimary(node)) return null;
        var hasBeenMoved = groupOverride.Preferred is not null || groupOverride.Moving is not null;
        if (hasBeenMoved) return $"it has been moved; 'ocf resource clear {groupId}' ends that";
        if (groupOverride.Banned.Contains(node))
            return $"it is banned from {NameOf(node)}; 'ocf resource clear {groupId}' ends that";
        if (situation.StateFreshness != StateFreshness.Current)
            return "the replicated state is not current; see 'ocf status'";
        var refusal = action == OperatorAction.ForcePromote ? WhyCannotForce(node) : WhyNotCandidate(node);
        return refusal ?? WhyNodeWouldNotKeepRole(node);
    }

    /// <summary>Predicts what the cluster would do if the command made the node the primary.</summary>
    public DryRun Simulate(NodeId node) =>
        DryRun.SimulateCommand(
            Promotion is null ? situation : BuildForcedSituation(node), decisions, action, node, [groupId]);

    /// <summary>Returns the loss of data that forcing the node would cause; empty unless it would be forced.</summary>
    public IEnumerable<Consequence> GetDataLoss(NodeId node) =>
        PrimaryNodes.IsEmpty && Promotion is { } promotion && promotion.WhyRefused(node) is null
            ? [new Consequence("data", promotion.DescribeLoss(node), IsHarmful: true)]
            : [];

    /// <summary>Returns the loss of the logical replication slots that the node lacks; empty if it has all.</summary>
    public IEnumerable<Consequence> GetSlotLoss(NodeId node) => Copies?.State.GetMissingSlots(node) is [_, ..] lostSlots
        ? [new Consequence(
            "data", $"lose {DatabaseCopyFormatter.FormatSlots(lostSlots)}, whose consumers then miss changes",
            IsHarmful: true)]
        : [];

    private string? WhyCannotForce(NodeId node)
    {
        if (Promotion is not { } promotion)
            return $"only a database with the agent {DatabaseSettings.Agent} can be forced";
        // Some stages of a procedure, such as a restore, hold back all elections, so no copy may be promoted.
        if (Copies is { State.Record.Procedure.HoldsElections: true, Procedure: { } procedure })
            return $"its {procedure.Name} is under way; see 'ocf status'";
        if (!PrimaryNodes.IsEmpty)
            return $"it has a primary on {NameOf(PrimaryNodes.Lowest)}; use 'ocf resource switchover'";
        return promotion.WhyRefused(node);
    }

    private string? WhyNotCandidate(NodeId node)
    {
        if (PrimaryNodes.IsEmpty) return "it has no primary; 'ocf status' shows what it waits for";
        if (!situation.Members.Contains(node)) return $"{NameOf(node)} is no member";
        var inMaintenance = (PrimaryNodes + node) & situation.Maintenance;
        if (!inMaintenance.IsEmpty) return $"{NameOf(inMaintenance.Lowest)} is in maintenance";
        var runsStandby = _group.Members.Take(situation.GetEnabledMemberCount(_group))
            .All(each => situation.Table[node, each.Index].State == ResourceState.Started);
        if (!runsStandby) return $"no standby runs on {NameOf(node)}; see 'ocf why {groupId}'";
        if (Copies is not { Settings.MaxLagBytes: var maxLagBytes } copies) return null;
        return copies.SummarizeCopy(node) switch
        {
            { Lag: null } copy => $"the copy on {copy.Node} does not stream: it is {copy.Activity}",
            { Lag: { } lag } copy when lag > maxLagBytes =>
                $"the copy on {copy.Node} lags by {DatabaseCopyFormatter.FormatSize(lag)}, and the limit is "
                + $"{DatabaseCopyFormatter.FormatSize(maxLagBytes)}",
            _ => null,
        };
    }

    /// <summary>
    /// Simulates the command, and returns why the node would not get or keep the promoted role; null if it would. A
    /// forced node only has to get the role, because a later handover to another node loses no further data.
    /// </summary>
    private string? WhyNodeWouldNotKeepRole(NodeId node)
    {
        var after = Simulate(node).After;
        if (MoveValidator.WhyNotMoved(after, groupId, node, isBan: false) is { } why) return why;
        if (action == OperatorAction.ForcePromote || !after.Quorate) return null;

        // During a switchover the node is preferred, but that preference ends with the switchover. So simulate again
        // with the decisions from before the command, and check that the node keeps the role.
        var afterSwitchover = WithDatabaseState(
            PlanSimulator.ApplyDecisions(decisions, after), state => GetStateAfterSwitchover(state, node));
        var finalPrimaryNodes = DryRun.SimulateSituation(afterSwitchover).After.HomesOf(_group);
        if (finalPrimaryNodes.Contains(node)) return null;

        // Unsteady holds the nodes that resources avoid, for one of the reasons in the message.
        return situation.Unsteady.Contains(node)
            ? $"{NameOf(node)} is degraded, has a full disk, or was fenced repeatedly, so it would not keep the role"
            : $"its scores would take the role from {NameOf(node)} again; change them, or use 'ocf resource move'";
    }

    /// <summary>
    /// Returns the database's state after the switchover, with the previous primary streaming from the new one. The
    /// simulation needs that, because the previous primary competes for the role only once it streams.
    /// </summary>
    private static DatabaseState GetStateAfterSwitchover(DatabaseState state, NodeId primary)
    {
        if (state.ServingPrimary is not { } previous) return state;
        var asStandby =
            previous with { Copy = previous.Copy with { Server = ServerState.Standby, IsStreaming = true } };
        // The sync rule lists the standbys for which a commit waits. In that list, the old primary replaces the new.
        var otherAwaited = state.Record.Rule.Awaited.Where(copy => copy.Node != primary);
        return state.With(asStandby) with
        {
            Record = state.Record with
            {
                Primary = state.ReportOf(primary)?.Name,
                Rule = SyncRule.Awaiting([previous.Name, .. otherAwaited]),
            },
        };
    }

    /// <summary>
    /// Returns the situation in which the node is forced. A dry run normally treats a promotion in progress as
    /// successful. But an operator forces a node because promotions fail, so each instance that is promoted only by
    /// that assumption is set back to started.
    /// </summary>
    private Situation BuildForcedSituation(NodeId node)
    {
        var table = PlanSimulator.CompletePendingActions(situation);
        foreach (var index in _group.Members.Select(each => each.Index))
        foreach (var candidate in table.In(index, ResourceState.Promoted) - PrimaryNodes)
            table.Set(candidate, index, table[candidate, index] with { State = ResourceState.Started });
        var withoutPromotions = situation with { Table = table, Pending = new PendingAction?[situation.Pending.Count] };
        return WithDatabaseState(withoutPromotions, state => state with { Record = state.Record.WithForcedNode(node) });
    }

    /// <summary>Returns the situation with a changed state of this group's database, if it has one.</summary>
    private Situation WithDatabaseState(Situation before, Func<DatabaseState, DatabaseState> change)
    {
        if (Copies is not { } copies || before.Databases?.ToArray() is not { } databases) return before;
        databases[situation.Configuration.FindResource(copies.Id)] = change(copies.State);
        return before with { Databases = databases };
    }

    private string NameOf(NodeId node) => situation.Configuration.NameOf(node);
}
