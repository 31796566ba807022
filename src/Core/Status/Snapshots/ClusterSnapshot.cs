using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// All that one member knows of the cluster at one moment. Health and conditions are functions of it, and need no node,
/// so a client computes them, also from the answer of an earlier release.
/// </summary>
internal sealed class ClusterSnapshot(StatusTold status, HealthFacts facts)
{
    public StatusTold Status => status;

    public HealthFacts Facts => facts;

    public StatusDetails Details => status.Details ?? StatusDetails.Empty;

    /// <summary>Those of the node that has answered come first. What several members know is listed once.</summary>
    public IReadOnlyList<Finding> Findings =>
        field ??= [.. AllFindings.DistinctBy(each => each.Form == FindingForm.Shared ? each.Text : each.Sentence)];

    /// <summary>All findings, including equal ones, such as those about two clients with the same name.</summary>
    public IEnumerable<Finding> AllFindings => facts.HasFindings ? facts.Findings : ReleasedTexts.Of(Details, facts);

    /// <summary>From all answers to one <see cref="GetHealthFacts"/>.</summary>
    public static ClusterSnapshot Join(IReadOnlyList<ClientAnswer> parts) =>
        new(StatusTold.Join([.. parts.OfType<StatusTold>()]), HealthFacts.Join([.. parts.OfType<HealthFacts>()]));

    /// <summary>
    /// Whether the node is fenced from its storage, or has not proved its access since it may have been. A device that
    /// has yet to answer may have acted already.
    /// </summary>
    public bool MayLackStorage(NodeSummary node) => Findings.Any(each => each.Is(NodeAdmission.FencingOpen)
        ? each.Subject == node.Name
        : each.Node == node.Name && (each.Is(Unfencing.Fenced) || each.Is(Unfencing.MayBeFenced)));

    /// <summary>Null if that node is no member, or its findings have not come in time.</summary>
    public bool? Reports(NodeSummary node, FindingKind kind) => node.IsMember && !facts.Silent.Contains(node.Name)
        ? Findings.Any(each => each.Node == node.Name && each.Is(kind))
        : null;
}
