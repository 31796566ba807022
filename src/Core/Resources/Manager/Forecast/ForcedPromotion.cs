using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Why a database elects no primary, and what an operator gives up by forcing a copy.</summary>
internal sealed class ForcedPromotion(ClusterConfiguration cluster, DatabaseCopies copies)
{
    private const int MaxNamed = 3;

    /// <summary>The nodes whose copies the election waits for.</summary>
    public NodeSet Missing => Succession.Missing(State, copies.Nodes, copies.Present);

    /// <summary>Null if the copies that run can elect a primary.</summary>
    public string? WhyNeeded => Succession.IsAmbiguous(State, copies.Present)
        ? "its copies are different databases, or one was promoted by hand, so an operator must choose"
        : Missing.IsEmpty ? null
        : State.Record.Primary is not { Node: var last }
            ? $"any node may have its data, so it waits for {Names(Missing)}"
        : $"the copy of the last primary on {NameOf(last)} is missing, and those that run may lack acknowledged writes"
            + ((Missing - last).IsEmpty ? "" : $"; {Names(Missing - last)} could stand in for it");

    /// <summary>The copies that can be forced, the newest first.</summary>
    public IEnumerable<NodeId> Candidates => copies.Present.Select(node => node).Where(HasData)
        .OrderBy(node => State.Record.IsForeign(copies.CopyOn(node)))
        .ThenByDescending(node => copies.CopyOn(node).Position.Rank);

    private DatabaseState State => copies.State;

    /// <summary>
    /// Lets that node win the next election, or none. The condition keeps a command from outliving the state in which
    /// it was judged.
    /// </summary>
    public static StateCommand Permit(string resource, DatabaseState state, NodeId? node) => new(
        [new StateCondition(DatabaseKeys.Record(resource), state.Revision)],
        [new(StateActionKind.Set, DatabaseKeys.Record(resource), (state.Record with { Forced = node }).ToText())]);

    /// <summary>Null if that copy can be forced.</summary>
    public string? WhyRefused(NodeId node) =>
        !Candidates.Contains(node) ? $"the copy on {NameOf(node)} is {copies.On(node).Activity}"
        : WhyNeeded is null ? $"it waits for no copy, so nothing needs to be given up; see 'ocf why {copies.Id}'"
        : null;

    /// <summary>Completes "the cluster would". A report is older than its copy, so it gives a lower bound.</summary>
    public string LossOf(NodeId node)
    {
        var (own, name) = (copies.CopyOn(node), NameOf(node));
        if (own.Data != CopyData.Whole) return $"create an empty database on {name}, and give up any other";
        var peers = State.Reports.Where(each => each.Copy.Data == CopyData.Whole).ToList();
        if (State.Record.IsForeign(own)
            || (State.Record.Primary is null && peers.Exists(each => each.Copy.System != own.System)))
            return $"go on with the database {own.System} of {name}, and give up all data of any other";

        // The candidate first fetches the WAL of those that run, but a timeline of their own may keep it from that.
        var end = own.Position;
        var kept = peers.Where(each => each.Copy.System == own.System && each.Copy.Position.Timeline == end.Timeline)
            .Where(each => copies.Present.Contains(each.Node)).Max(each => each.Copy.Position.Lsn);
        var best = peers.Where(each => each.Copy.System == own.System).MaxBy(each => each.Copy.Position.Rank);
        var known = best is not { Copy.Position: var newest } || !(end with { Lsn = kept }).IsBehind(newest)
            ? "no copy has reported any, but reports lag by seconds"
            : newest.Timeline > end.Timeline ? $"{NameOf(best.Node)} has gone on to timeline {newest.Timeline}"
            : $"{NameOf(best.Node)} has at least {CopyWords.Size(newest.Lsn - kept)} more WAL";
        return $"lose all writes after {CopyWords.Lsn(end.Lsn)} on timeline {end.Timeline} that {name} cannot fetch "
            + $"from a running copy ({known})";
    }

    private bool HasData(NodeId node) => copies.CopyOn(node).Data == CopyData.Whole
        || State.ReportsOf(copies.Present).All(each => each.Copy.Data == CopyData.None);

    private string NameOf(NodeId node) => cluster.AllNodes.Contains(node) ? cluster.NameOf(node) : "a removed node";

    private string Names(NodeSet nodes) => string.Join(", ", nodes.Select(NameOf).Take(MaxNamed))
        + (nodes.Count > MaxNamed ? $" and {nodes.Count - MaxNamed} more" : "");
}
