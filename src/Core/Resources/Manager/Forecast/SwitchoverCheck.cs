using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides whether a switchover or a forced promotion is to be tried. The safety of writes does not depend on this
/// check, since a database's agent verifies its copy itself. It only spares clients an interruption that would be long
/// or futile.
/// </summary>
internal sealed class SwitchoverCheck(Situation now, OperatorState decisions, OperatorAction action, string id)
{
    private readonly ResourceGroup _group = now.Configuration.Groups[now.Configuration.FindGroup(id)];

    /// <summary>The copies of the group's database; null if the group has no database under Ocf's own agent.</summary>
    public DatabaseCopies? Copies => field ??= DatabaseCopies.Of(_group, now);

    /// <summary>The forced promotion; null unless the command forces the promotion of a database.</summary>
    private ForcedPromotion? Forced =>
        action == OperatorAction.ForcePromote && Copies is { } copies ? new(now.Configuration, copies) : null;

    private NodeSet Primary => now.HomesOf(_group) & now.Members;

    public bool IsAlreadyPrimary(NodeId node) => _group.CloneOptions is { IsPromotable: true }
        && Primary == NodeSet.Of(node) && !decisions.WordOn(id).IsSwitchover;

    /// <summary>
    /// Returns the best standby that is not refused or, if there is none, the node whose refusal is the most
    /// informative.
    /// </summary>
    public NodeId Choose()
    {
        var index = _group.Members[0].Index;
        // Best first (false sorts before true): not the primary, running, allowed to be synchronous, lacking the fewest
        // slots, with the least lag, and with the highest promotion score.
        var ranked = now.Configuration.AllNodes.Select(node => node).OrderBy(Primary.Contains)
            .ThenBy(node => now.Members.Contains(node) && now.Table.RunningOn(index).Contains(node) ? 0 : 1)
            .ThenBy(node => Copies?.Settings.IsNeverSync(NameOf(node)))
            .ThenBy(node => Copies?.State.SlotsLackingOn(node).Length)
            .ThenBy(node => Copies?.On(node).Lag ?? ulong.MaxValue)
            .ThenByDescending(node => now.PromotionScoreOf(index, node)).ToList();
        return ranked.FirstOrDefault(node => !Primary.Contains(node) && WhyRefused(node) is null, ranked[0]);
    }

    /// <summary>
    /// Returns why the command is refused; null if it is to be tried, or the node is already the primary.
    /// </summary>
    public string? WhyRefused(NodeId node)
    {
        var word = decisions.WordOn(id);
        if (_group.CloneOptions is not { IsPromotable: true, PromotedMax: 1 })
            return "it is no clone with one primary; use 'ocf resource move'";
        // An earlier view may have accepted this very command.
        if (word is { IsSwitchover: true, Moving: { } target })
            return target == node ? null : $"a switchover to {NameOf(target)} is under way";
        if (IsAlreadyPrimary(node)) return null;
        if ((word.Preferred ?? word.Moving) is not null)
            return $"it has been moved; 'ocf resource clear {id}' ends that";
        if (word.Banned.Contains(node)) return $"it is banned from {NameOf(node)}; 'ocf resource clear {id}' ends that";
        if (now.Currency != StateCurrency.Current) return "the replicated state is not current; see 'ocf status'";
        var refusal = action == OperatorAction.ForcePromote ? WhyNotForced(node) : WhyNoCandidate(node);
        return refusal ?? WhyInVain(node);
    }

    public DryRun Foresee(NodeId node) =>
        DryRun.OfCommand(Forced is null ? now : Forcing(node), decisions, action, node, [id]);

    /// <summary>Returns the loss of data that forcing the node would cause; empty unless it would be forced.</summary>
    public IEnumerable<Consequence> LossOf(NodeId node) =>
        Primary.IsEmpty && Forced is { } forced && forced.WhyRefused(node) is null
            ? [new Consequence("data", forced.LossOf(node), IsHarmful: true)]
            : [];

    /// <summary>Returns the loss of the logical replication slots that the node lacks; empty if it has all.</summary>
    public IEnumerable<Consequence> SlotsLostTo(NodeId node) => Copies?.State.SlotsLackingOn(node) is [_, ..] lost
        ? [new Consequence("data", $"lose {CopyWords.Slots(lost)}, whose consumers then miss changes", IsHarmful: true)]
        : [];

    private string? WhyNotForced(NodeId node)
    {
        if (Forced is not { } forced) return $"only a database with the agent {DatabaseSettings.Agent} can be forced";
        if (Copies is { State.Record.Procedure.HoldsElections: true, Procedure: { } procedure })
            return $"its {procedure.Name} is under way; see 'ocf status'";
        if (!Primary.IsEmpty) return $"it has a primary on {NameOf(Primary.Lowest)}; use 'ocf resource switchover'";
        return forced.WhyRefused(node);
    }

    private string? WhyNoCandidate(NodeId node)
    {
        if (Primary.IsEmpty) return "it has no primary; 'ocf status' shows what it waits for";
        if (!now.Members.Contains(node)) return $"{NameOf(node)} is no member";
        if (((Primary + node) & now.Maintenance) is { IsEmpty: false } held)
            return $"{NameOf(held.Lowest)} is in maintenance";
        var runsStandby = _group.Members.Take(now.EnabledMembersOf(_group))
            .All(each => now.Table[node, each.Index].State == ResourceState.Started);
        if (!runsStandby) return $"no standby runs on {NameOf(node)}; see 'ocf why {id}'";
        if (Copies is not { Settings.MaxLagBytes: var limit } copies) return null;
        return copies.On(node) switch
        {
            { Lag: null } copy => $"the copy on {copy.Node} does not stream: it is {copy.Activity}",
            { Lag: { } lag } copy when lag > limit =>
                $"the copy on {copy.Node} lags by {CopyWords.Size(lag)}, and the limit is {CopyWords.Size(limit)}",
            _ => null,
        };
    }

    /// <summary>
    /// Returns why the node would not get or keep the role; null if it would. A forced copy need not keep it, since
    /// handing it on loses nothing more.
    /// </summary>
    private string? WhyInVain(NodeId node)
    {
        var after = Foresee(node).After;
        if (MoveCheck.WhyNotMoved(after, id, node, isAway: false) is { } why) return why;
        if (action == OperatorAction.ForcePromote || !after.Quorate) return null;
        // A switchover leaves no preference behind, so check that the node keeps the role without one.
        var later = Suppose(Foresight.Under(decisions, after), state => Following(state, node));
        if (DryRun.Of(later).After.HomesOf(_group).Contains(node)) return null;
        return now.Unsteady.Contains(node)
            ? $"{NameOf(node)} is degraded, has a full disk, or was fenced repeatedly, so it would not keep the role"
            : $"its scores would take the role from {NameOf(node)} again; change them, or use 'ocf resource move'";
    }

    /// <summary>
    /// Returns the state after the switchover, with the previous primary streaming from the new one. Only then does it
    /// compete for the role.
    /// </summary>
    private static DatabaseState Following(DatabaseState state, NodeId primary)
    {
        if (state.Serving is not { } previous) return state;
        var asStandby =
            previous with { Copy = previous.Copy with { Server = ServerState.Standby, IsStreaming = true } };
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
    /// successful, but this command exists for one that fails, so it is undone here.
    /// </summary>
    private Situation Forcing(NodeId node)
    {
        var table = Foresight.Settled(now);
        foreach (var index in _group.Members.Select(each => each.Index))
        foreach (var candidate in table.In(index, ResourceState.Promoted) - Primary)
            table.Set(candidate, index, table[candidate, index] with { State = ResourceState.Started });
        var declined = now with { Table = table, Pending = new PendingAction?[now.Pending.Count] };
        return Suppose(declined, state => state with { Record = state.Record.Forcing(node) });
    }

    private Situation Suppose(Situation before, Func<DatabaseState, DatabaseState> change)
    {
        if (Copies is not { } copies || before.Databases?.ToArray() is not { } all) return before;
        all[now.Configuration.FindResource(copies.Id)] = change(copies.State);
        return before with { Databases = all };
    }

    private string NameOf(NodeId node) => now.Configuration.NameOf(node);
}
