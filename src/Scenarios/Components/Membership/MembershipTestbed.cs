using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Declares the invariant, metrics and facts about views and their coordinators.</summary>
public static class MembershipTestbed
{
    /// <summary>The invariant S4: nodes that install a view with the same id agree on its members.</summary>
    public static Promise ViewAgreement { get; } = new(
        "S4",
        "view-agreement",
        FailureKind.Safety,
        "members that install a view install the same one",
        "Nodes that think themselves in the same view do not agree about it. Look for something said before it was "
        + "durable, or for a stale message that was believed.",
        static truth => new ViewAgreementChecker(truth))
    {
        Exemptions = [BeforeLevel3Exemption.Definition, FoundedAnewExemption.Definition],
    };

    public static Metric ViewCount { get; } = new(
        "view_count",
        MetricUnit.Count,
        "how many different views were installed in a run",
        static truth => new ViewCounter(truth, minMembers: 1));

    /// <summary>
    /// Counts only views of two or more members, because a node that is alone for a while disturbs no other.
    /// </summary>
    public static Metric SharedViewCount { get; } = new(
        "shared_view_count",
        MetricUnit.Count,
        "how many different views of two or more members were installed in a run",
        static truth => new ViewCounter(truth, minMembers: 2));

    /// <summary>
    /// Counts epochs. Far more epochs than views means that nodes keep making proposals that the others reject.
    /// </summary>
    public static Metric EpochCount { get; } = new(
        "epoch_count",
        MetricUnit.Count,
        "how many epochs it took: the views, and the proposals that came to nothing",
        static truth => new EpochCounter(truth));

    public static TestbedSlice Slice { get; } = new("membership")
    {
        Promises = [ViewAgreement],
        Metrics = [ViewCount, SharedViewCount, EpochCount],
        Probes = MembershipProbes.All,
        Facts =
        [
            .. LiveFacts.Membership,
            Fact.OfMembers(
                "agreed",
                "agreed(members): all nodes that are up have the same view",
                static facts => facts.Agreed()),
        ],
    };
}
