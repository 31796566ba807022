using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Produces the warnings that tell the operator what remains to be done after a recovery, a restore, or the loss of
/// disks.
/// </summary>
/// <remarks>
/// A recovery or a restore begins a new generation of the cluster's history. A rival is a node whose history is
/// unrelated to this node's. The text of each finding continues a sentence that begins with this node's name.
/// </remarks>
/// <param name="Started">
/// What this node knew at its start. Its generation is null unless the cluster has been recovered or restored.
/// </param>
/// <param name="Cluster">The current configuration.</param>
/// <param name="RivalStatus">The rivals that this node hears.</param>
/// <param name="Decision">The last quorum decision; null before the first.</param>
/// <param name="MustNotFoundCluster">True if all members have new disks, and must not found a cluster.</param>
/// <param name="MayHaveLostWrites">
/// True if the members with new disks had enough votes to commit by themselves before they lost their data.
/// </param>
internal readonly record struct HistoryFindings(
    Started Started, ClusterConfiguration Cluster, QuorumDecided? Decision, RivalsChanged RivalStatus,
    bool MustNotFoundCluster,
    bool MayHaveLostWrites)
{
    private const string BackUpAndWipeRemedy =
        "save what only it may have with 'ocf cluster backup --local FILE', then stop it, move "
            + "its data directory away and start it again";

    // Each kind has a code, a text and a remedy. Its Of and About methods create a finding, and fill in placeholders.
    internal static readonly FindingKind NodeRemoved = new(
        "node-removed", "has stood down, because it was removed from the cluster, or has left for that: {remedy}",
        "if the others run without it, run 'ocf cluster destroy' here; if they are lost, see 'ocf cluster recover'");

    private static readonly FindingKind RecoveredWithoutNode = new(
        "node-given-up", "has stood down, because the cluster was recovered without it: {remedy}", BackUpAndWipeRemedy);

    private static readonly FindingKind StoodDownForRival = new(
        "node-yielded", "has stood down, because {peers} ran the cluster with an unrelated history: {remedy}",
        $"{BackUpAndWipeRemedy}; or do that with the other side, if this node has the right data");

    private static readonly FindingKind RivalRunsCluster = new(
        "rival-serves", "starts nothing, because {peers} also run the cluster, with an unrelated history: {remedy}",
        HistoryFilter.ChooseSideRemedy);

    private static readonly FindingKind RivalBarsQuorum = new(
        "rival-bars-quorum", "refuses quorum while it sees {peers}, whose history is unrelated to its own; {remedy}",
        HistoryFilter.ChooseSideRemedy);

    private static readonly FindingKind ChangesLost = new(
        "changes-may-be-lost",
        "may have lost changes that were only on the former disks of {nodes}; {remedy}. This warning ends when a "
        + "node next joins or leaves",
        "check the configuration, and which resources are disabled or banned and which nodes are in standby");

    private static readonly FindingKind VoteMissing = new(
        "vote-missing-since-recovery", "counts no vote for {peer} since the recovery; {remedy}",
        "run: ocf node votes {peer} 1");

    private static readonly FindingKind NodeWithoutData = new(
        "node-without-data",
        "has no data, and founds no cluster because this one exists already: {remedy}. To found an empty cluster, "
        + "{founding}",
        "start a node that has the data, or use 'ocf cluster restore'");

    private static readonly FindingKind DiskRolledBack = new(
        "disk-rolled-back",
        "has no quorum, because the data directory of {nodes} has gone back in time, as to a snapshot, and has no "
        + "vote until it has caught up; {remedy}",
        "start the absent nodes, or go on without them by 'ocf cluster recover'");

    private static readonly FindingKind AwaitsSurvivors = new(
        "recovery-awaits-nodes", "has no quorum without {nodes}; {remedy}",
        "start them, or go on without them by 'ocf cluster recover'");

    /// <summary>
    /// Returns the findings about the history, or <paramref name="fallback"/> where the history explains nothing.
    /// </summary>
    public IEnumerable<Finding> CollectOrFallBack(IEnumerable<Finding> fallback)
    {
        if (Started.IsRemoved) return [NodeRemoved.Of()];
        if (Started.Generation?.Role == GenerationRole.StoodDown) return [RecoveredWithoutNode.Of()];
        if (!Started.StoodDownFor.IsEmpty) return [StoodDownForRival.Of(FormatNames(Started.StoodDownFor))];
        if (Decision is null) return fallback;
        if (Decision.Quorate)
        {
            // After a recovery or a restore, the findings about the history replace the fallback.
            var otherFindings = Started.Generation is null ? fallback : [];
            return [.. CollectForQuorateView(Decision.View), .. otherFindings];
        }

        return ExplainMissingQuorum(Decision.View) is { } finding ? [finding] : fallback;
    }

    private IEnumerable<Finding> CollectForQuorateView(View view)
    {
        if (!RivalStatus.Serving.IsEmpty) yield return RivalRunsCluster.Of(FormatNames(RivalStatus.Serving));
        // The newcomers are the members whose stores were empty or rolled back.
        if (MayHaveLostWrites) yield return ChangesLost.Of(FormatNames(view.Newcomers));
        if (Started.Generation is not { } generation) yield break;

        // The founders are the nodes that recovered the cluster. The recovery removed the votes of all other nodes, so
        // a node that has rejoined since needs its vote back.
        foreach (var node in view.Nodes - generation.Founders)
            if (Cluster.Nodes[node.Index] is { Votes: 0, Name: var name })
                yield return VoteMissing.About(name);
    }

    private Finding? ExplainMissingQuorum(View view)
    {
        if (RivalStatus.BarsQuorum)
            return RivalBarsQuorum.Of(FormatNames(RivalStatus.Serving | RivalStatus.Contending));
        if (MustNotFoundCluster)
            return NodeWithoutData.Of(Cluster.Properties.IsFounded
                ? "remove 'initial-cluster-state' from the cluster file, and start all nodes"
                : "start all nodes; or stop these, and delete their data directories and the file *.revision beside "
                    + "each cluster file");
        if (!view.WentBack.IsEmpty) return DiskRolledBack.Of(FormatNames(view.WentBack));

        // After a recovery or a restore, quorum needs the view's required nodes. If every member is a newcomer (its
        // store was empty or rolled back), quorum needs all nodes.
        var areAllNew = view.Newcomers == view.Nodes;
        var required = areAllNew ? Cluster.MemberNodes : view.Required;
        var awaited = required - view.Nodes;
        return Started.Generation is null || awaited.IsEmpty ? null : AwaitsSurvivors.Of(FormatNames(awaited));
    }

    private string FormatNames(NodeSet nodes) => string.Join(", ", (nodes & Cluster.AllNodes).Select(Cluster.NameOf));
}
