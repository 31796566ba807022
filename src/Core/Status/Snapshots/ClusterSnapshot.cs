using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Everything that one member, the "answering node", knows about the cluster at one moment: its answer to a request
/// for the status and the health facts. A finding is a problem or notable fact that a node reports.
/// </summary>
/// <remarks>
/// <c>HealthVerdict</c>, <c>ClusterConditions</c> and <c>ResourceConditions</c> are pure functions of this snapshot.
/// So a client can compute them itself, even from the answer of an earlier release.
/// </remarks>
internal sealed class ClusterSnapshot(StatusTold status, HealthFacts facts)
{
    public StatusTold Status => status;

    public HealthFacts Facts => facts;

    public StatusDetails Details => status.Details ?? StatusDetails.Empty;

    /// <summary>
    /// The answering node's view; null if it has none, or if the view may be outdated. A remote node keeps its view for
    /// some seconds after it has lost the coordinator, so its view counts only if the coordinator has just answered.
    /// </summary>
    public View? ConfirmedView => Details.View is { } view && !IsCutOffFrom(view) ? view : null;

    /// <summary>
    /// Whether the answering node can speak for the cluster. Without quorum it cannot while a node is unclean, because
    /// the lost nodes may form the real cluster.
    /// </summary>
    public bool CanSpeakForCluster =>
        ConfirmedView is not null && (Details.IsQuorate || !status.Nodes.Any(each => each.IsUnclean));

    /// <summary>
    /// The findings, with those of the answering node first. A finding that several members share is listed once.
    /// </summary>
    public IReadOnlyList<Finding> Findings =>
        field ??= [.. AllFindings.DistinctBy(
            finding => finding.Form == FindingForm.Shared ? finding.Text : finding.Sentence)];

    /// <summary>All findings, including equal ones, such as those about two clients with the same name.</summary>
    public IEnumerable<Finding> AllFindings =>
        facts.HasFindings ? facts.Findings : LegacyFindingConverter.FromLegacyStatus(Details, facts);

    /// <summary>Builds a snapshot from all answers to one <see cref="GetHealthFacts"/>.</summary>
    public static ClusterSnapshot Join(IReadOnlyList<ClientAnswer> parts) =>
        new(StatusTold.Join([.. parts.OfType<StatusTold>()]), HealthFacts.Join([.. parts.OfType<HealthFacts>()]));

    /// <summary>
    /// Whether the node is fenced from its storage, or may have been and has not proved its access since. A pending
    /// fencing counts too, because the fence device may have acted before it answers. Without quorum only the node
    /// itself can know what another partition has done to it, so its silence leaves that open as well.
    /// </summary>
    public bool MayLackStorage(NodeSummary node) =>
        Findings.Any(finding => PutsStorageInDoubt(finding, node))
        || (!Details.IsQuorate && facts.Silent.Contains(node.Name));

    /// <summary>Whether the answering node is a remote node, and the view's coordinator has not answered it.</summary>
    private bool IsCutOffFrom(View view)
    {
        var isAnsweringNodeRemote = status.Nodes.Any(each => each.Name == Details.Node && each.IsRemote);
        return isAnsweringNodeRemote
            && status.Nodes.Any(each => each.Number == view.Coordinator.Index && facts.Silent.Contains(each.Name));
    }

    private static bool PutsStorageInDoubt(Finding finding, NodeSummary node)
    {
        // A pending fencing names its target as the subject. The other two findings are reported by the node itself.
        if (finding.IsOfKind(NodeAdmission.PendingFencingFinding)) return finding.Subject == node.Name;
        return finding.Node == node.Name
            && (finding.IsOfKind(Unfencing.FencedFinding) || finding.IsOfKind(Unfencing.MayBeFencedFinding));
    }

    /// <summary>
    /// Whether the node reports a finding of this kind. Null if it is not a member, or its findings have not arrived in
    /// time.
    /// </summary>
    public bool? HasFinding(NodeSummary node, FindingKind kind) => node.IsMember && !facts.Silent.Contains(node.Name)
        ? Findings.Any(finding => finding.Node == node.Name && finding.IsOfKind(kind))
        : null;
}
