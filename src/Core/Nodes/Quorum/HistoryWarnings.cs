using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>What is left for the operator to do after a recovery, a restore, or the loss of disks.</summary>
/// <param name="OnlyJoins">All members are new, and may not found a cluster.</param>
/// <param name="MayHaveLostWrites">The newcomers of the view could commit by themselves before.</param>
internal readonly record struct HistoryWarnings(
    Started Started, ClusterConfiguration Cluster, QuorumDecided? Decided, RivalsChanged Rivals, bool OnlyJoins,
    bool MayHaveLostWrites)
{
    private const string Save = "save what only it may have with 'ocf cluster backup --local FILE', then stop it, move "
        + "its data directory away and start it again";

    /// <param name="others">The warnings that apply if the history is not the reason for anything.</param>
    public IEnumerable<string> Or(IEnumerable<string> others)
    {
        if (Started.IsRemoved)
            return
            [
                "has stood down, because it was removed from the cluster, or has left for that: if the others run "
                + "without it, run 'ocf cluster destroy' here; if they are lost, see 'ocf cluster recover'",
            ];
        if (Started.Generation?.Role == GenerationRole.StoodDown)
            return [$"has stood down, because the cluster was recovered without it: {Save}"];
        if (!Started.YieldsTo.IsEmpty)
            return
            [
                $"has stood down, because {Names(Started.YieldsTo)} ran the cluster with an unrelated history: {Save}; "
                + "or do that with the other side, if this node has the right data",
            ];
        return Decided switch
        {
            null => others,
            { Quorate: true } => [.. WithQuorum(Decided.View), .. Started.Generation is null ? others : []],
            _ => WithoutQuorum(Decided.View) is { } why ? [why] : others,
        };
    }

    private IEnumerable<string> WithQuorum(View view)
    {
        if (!Rivals.Serving.IsEmpty)
            yield return $"starts nothing, because {Names(Rivals.Serving)} also run the cluster, with an unrelated "
                + $"history: {HistoryFilter.Choose}";
        if (MayHaveLostWrites)
            yield return $"may have lost changes that were only on the former disks of {Names(view.Newcomers)}: check "
                + "the configuration, disables, bans and standby; this warning ends with the next view";
        foreach (var node in Started.Generation is { } generation ? view.Nodes - generation.Founders : NodeSet.Empty)
            if (Cluster.Nodes[node.Index] is { Votes: 0, Name: var name })
                yield return $"counts no vote for {name} since the recovery; run: ocf node votes {name} 1";
    }

    private string? WithoutQuorum(View view)
    {
        const string Recover = "go on without them by 'ocf cluster recover'";
        if (Rivals.BarsQuorum)
            return $"takes no quorum beside {Names(Rivals.Serving | Rivals.Contending)}, whose history is unrelated: "
                + HistoryFilter.Choose;
        if (OnlyJoins)
            return "has no data, and founds no cluster because this one exists already: start a node that has the "
                + "data, or use 'ocf cluster restore'. To found an empty cluster, "
                + (Cluster.Properties.IsFounded
                    ? "remove 'initial-cluster-state' from the cluster file, and start all nodes"
                    : "start all nodes; or stop these, and delete their data directories and the file *.revision "
                        + "beside each cluster file");
        if (!view.WentBack.IsEmpty)
            return $"has no quorum, because the data directory of {Names(view.WentBack)} has gone back in time, as to "
                + $"a snapshot, and has no vote until it has caught up; start the absent nodes, or {Recover}";
        var awaited = (view.Newcomers == view.Nodes ? Cluster.MemberNodes : view.Required) - view.Nodes;
        return Started.Generation is null || awaited.IsEmpty
            ? null
            : $"has no quorum without {Names(awaited)}; start them, or {Recover}";
    }

    private string Names(NodeSet nodes) => string.Join(", ", (nodes & Cluster.AllNodes).Select(Cluster.NameOf));
}
