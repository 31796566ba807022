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
    public IReadOnlyList<Finding> Findings => field ??=
    [
        .. (facts.HasFindings ? facts.Findings : ReleasedTexts.Of(Details, facts))
            .DistinctBy(each => each.Form == FindingForm.Shared ? each.Text : each.Sentence),
    ];

    /// <summary>From all answers to one <see cref="GetHealthFacts"/>.</summary>
    public static ClusterSnapshot Join(IReadOnlyList<ClientAnswer> parts) =>
        new(StatusTold.Join([.. parts.OfType<StatusTold>()]), HealthFacts.Join([.. parts.OfType<HealthFacts>()]));

    /// <summary>Null if that node is no member, or its findings have not come in time.</summary>
    public bool? Reports(NodeSummary node, FindingKind kind) => node.IsMember && !facts.Silent.Contains(node.Name)
        ? Findings.Any(each => each.Node == node.Name && each.Is(kind))
        : null;
}
