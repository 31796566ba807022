using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Explains why a database elects no primary, and what data an operator loses by forcing the promotion of a copy.
/// </summary>
internal sealed class ForcedPromotion(ClusterConfiguration cluster, DatabaseCopies copies)
{
    private const int MaxNamed = 3;

    /// <summary>The nodes whose copies the election needs, and that neither run nor start.</summary>
    public NodeSet Missing => Lacking(copies.Present | copies.Starting);

    /// <summary>What keeps the copies from electing a primary; null if nothing does.</summary>
    public string? WhyNeeded
    {
        get
        {
            if (Succession.IsAmbiguous(State, copies.Present))
                return "its copies are different databases, or one was promoted by hand, so an operator must choose";
            if (Missing.IsEmpty) return Delay;
            if (State.Record.Primary is not { Node: var last })
                return $"any node may have its newest data, so it waits for {Names(Missing)}";
            return $"the copy of the last primary on {NameOf(last)} is "
                + $"{(copies.CopyOn(last).IsIncomplete ? "incomplete" : "missing")}, and those that run may lack "
                + "acknowledged writes"
                + ((Missing - last).IsEmpty ? "" : $"; {Names(Missing - last)} could stand in for it");
        }
    }

    /// <summary>The copies that can be forced, the newest first. Copies of another database come last.</summary>
    public IEnumerable<NodeId> Candidates => copies.Present.Select(node => node).Where(HasData)
        .OrderBy(node => State.Record.IsForeign(copies.CopyOn(node)))
        .ThenByDescending(node => copies.CopyOn(node).Position.Rank);

    private DatabaseState State => copies.State;

    /// <summary>What an election is waiting for although none of its copies is missing; null if nothing.</summary>
    private string? Delay
    {
        get
        {
            if ((Lacking(copies.Present) & copies.Starting) is { IsEmpty: false } starting)
                return $"the election waits for its start on {Names(starting)}";
            if (!State.Record.IsElecting) return null;
            var fetching = copies.Promoting.Where(node => copies.CopyOn(node).Upstream is not null);
            var answered = copies.Present.Where(State.HasAnswered) | fetching;
            if ((Lacking(answered) & copies.Present) is { IsEmpty: false } silent)
                return $"the election waits for an answer from {Names(silent)}";
            if (!fetching.IsEmpty) return $"the election waits for {Names(fetching)} to fetch WAL from another copy";
            var eligible = copies.Present.Where(
                node => Succession.ScoreOf(State, copies.Nodes, copies.Present, node) > 0);
            var next = copies.Promoting.IsEmpty ? eligible : copies.Promoting;
            var areAllReplaying = !next.IsEmpty && next.Where(node => copies.CopyOn(node).IsReplaying) == next;
            return areAllReplaying ? $"the election waits for the replay of WAL on {Names(next)}" : null;
        }
    }

    /// <summary>
    /// Builds the command that lets the node win the next election, or revokes that if the node is null. It is
    /// conditional on the record's revision, so it cannot apply to a state other than the one that was checked.
    /// </summary>
    public static StateCommand Permit(string resource, DatabaseState state, NodeId? node) => new(
        [new StateCondition(DatabaseKeys.Record(resource), state.Revision)],
        [new(StateActionKind.Set, DatabaseKeys.Record(resource), (state.Record with { Forced = node }).ToText())]);

    /// <summary>Returns why the node's copy cannot be forced; null if it can.</summary>
    public string? WhyRefused(NodeId node) =>
        Candidates.Contains(node) ? null : $"the copy on {NameOf(node)} is {copies.On(node).Activity}";

    /// <summary>
    /// Describes the loss from forcing the node, as a phrase that completes "the cluster would". Reports lag behind
    /// their copies, so the amount is a lower bound.
    /// </summary>
    public string LossOf(NodeId node)
    {
        var own = copies.CopyOn(node);
        var name = NameOf(node);
        if (own.Data != CopyData.Whole) return $"create an empty database on {name}, and give up any other";
        var peers = State.Reports
            .Where(each => each.Copy is { Data: CopyData.Whole } or { IsIncomplete: true, System: not 0 }).ToList();
        // System is PostgreSQL's system identifier, which differs between unrelated databases.
        var isOtherDatabase = State.Record.IsForeign(own)
            || (State.Record.Primary is null && peers.Exists(each => each.Copy.System != own.System));
        if (isOtherDatabase)
            return $"go on with the database {own.System} of {name}, and give up all data of any other";

        peers.RemoveAll(each => each.Copy.System != own.System);
        // A copy that was promoted by hand has the highest timeline, and lacks what the primary has written since.
        var isUnelected = State.Record.Primary is not null && own.Position.Timeline > State.Record.Timeline;
        var best = peers.Where(each => !isUnelected || each.Copy.Position.Timeline <= State.Record.Timeline)
            .MaxBy(each => each.Copy.Position.Rank) ?? new CopyReport(node, Election: 0, own);
        var newest = best.Copy.Position;
        var unfetched = $"that {name} cannot fetch from a running copy";
        if (SharedEnd(own, best.Copy) is not { } fork)
            return $"lose all writes {unfetched} ({NameOf(best.Node)} is on timeline {newest.Timeline}, "
                + "and no report shows where their histories fork)";

        // The candidate first fetches WAL from the copies whose history continues its own.
        var sources = peers.Where(each => copies.Present.Contains(each.Node) && each.Copy.IsSource)
            .Where(each => SharedEnd(own, each.Copy) == own.Position);
        var kept = sources.Max(each => SharedEnd(each.Copy, best.Copy)?.Lsn) ?? fork.Lsn;
        var known = newest.Lsn > kept
            ? $"{NameOf(best.Node)} has at least {CopyWords.Size(newest.Lsn - kept)} more WAL"
            : "no copy has reported any, but reports lag by seconds";
        return $"lose all writes after {CopyWords.Lsn(fork.Lsn)} on timeline {fork.Timeline} {unfetched} ({known})";
    }

    /// <summary>
    /// Returns the end of the WAL that both copies have; null if their reported forks do not show it.
    /// </summary>
    private static WalPosition? SharedEnd(LocalCopy one, LocalCopy other)
    {
        var shared =
            from own in (one.Forks?.Ends ?? []).Append(one.Position)
            from theirs in (other.Forks?.Ends ?? []).Append(other.Position)
            where own.Timeline == theirs.Timeline
            select (WalPosition?)(own.IsBehind(theirs) ? own : theirs);
        return shared.LastOrDefault();
    }

    /// <summary>Returns the nodes whose copies the election needs in addition to the given ones.</summary>
    private NodeSet Lacking(NodeSet present) => Succession.Missing(State, copies.Nodes, present);

    /// <summary>
    /// Whether the node's copy is complete, or no running copy has any data, so that an empty one is as good as any.
    /// </summary>
    private bool HasData(NodeId node) => copies.CopyOn(node).Data == CopyData.Whole
        || State.ReportsOf(copies.Present).All(each => each.Copy.Data == CopyData.None);

    private string NameOf(NodeId node) => cluster.AllNodes.Contains(node) ? cluster.NameOf(node) : "a removed node";

    private string Names(NodeSet nodes) => string.Join(", ", nodes.Select(NameOf).Take(MaxNamed))
        + (nodes.Count > MaxNamed ? $" and {nodes.Count - MaxNamed} more" : "");
}
