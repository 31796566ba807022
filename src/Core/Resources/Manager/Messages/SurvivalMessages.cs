using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Asks whether the cluster would survive the next failure. There is one answer for each node of the view, remote nodes
/// included. The coordinator computes the answers, and caches them until the cluster changes.
/// </summary>
/// <param name="Timeout">
/// After this time, what has not been computed is reported as unknown: at most a minute, and a token if zero.
/// </param>
[Wire(7, 62), Since(3)]
public sealed partial record GetSurvival(TimeSpan Timeout) : ClientRequest;

/// <summary>The answer for one node.</summary>
[Wire(7, 63), Since(3)]
public sealed partial record SurvivalTold(NodeSurvival Survival) : ClientAnswer
{
    internal override bool IsObservation => true;
}

/// <summary>What would stay down if one node failed now, and did not come back.</summary>
/// <param name="WhyUnknown">A clause for people; empty unless the verdict is unknown.</param>
/// <param name="Outages">Empty unless the verdict is an outage. No service is in two of them.</param>
[Wire]
public sealed partial record NodeSurvival(
    [Max(MemberTold.MaxName)] string Node,
    SurvivalVerdict Verdict,
    [Max(Outage.MaxText)] string WhyUnknown,
    [Max(NodeSurvival.MaxOutages)] IReadOnlyList<Outage> Outages)
{
    internal const int MaxOutages = 24;

    /// <summary>How many services would stay down or without a primary.</summary>
    public int Services => Outages.Sum(each => each.Services);

    public static NodeSurvival Unknown(string node, string why) => new(node, SurvivalVerdict.Unknown, why, Outages: []);
}

/// <summary>Whether all services that run now would run after the failure of a node.</summary>
public enum SurvivalVerdict
{
    Unknown,
    Survives,
    Outage,
}

/// <summary>Services that would be lost for one reason. Each is a resource group, clone or single resource.</summary>
/// <param name="Reason">A clause for people. It quotes no parameter and no output of an agent.</param>
/// <param name="Remedy">What prevents the outage, as a clause in the imperative.</param>
/// <param name="Services">How many there are. The lists of one node name at most 200 in all.</param>
/// <param name="Down">The ids of those that would run in full on no node.</param>
/// <param name="WithoutPrimary">The ids of promotable ones that would run, with no instance promoted.</param>
[Wire]
public sealed partial record Outage(
    OutageCause Cause,
    [Max(Outage.MaxText)] string Reason,
    [Max(Outage.MaxText)] string Remedy,
    [Max(int.MaxValue)] int Services,
    [Max(Outage.MaxNamed, WireBounds.Id)] IReadOnlyList<string> Down,
    [Max(Outage.MaxNamed, WireBounds.Id)] IReadOnlyList<string> WithoutPrimary)
{
    internal const int MaxText = 400;
    internal const int MaxNamed = 200;

    /// <summary>The cause as JSON and metrics spell it, such as <c>zone-quorum</c>.</summary>
    public string CauseName => Cause switch
    {
        OutageCause.ZoneQuorum => "zone-quorum",
        OutageCause.MissingAgent => "missing-agent",
        OutageCause.NoReplica => "no-replica",
        _ => Cause.ToString().ToLowerInvariant(),
    };
}

/// <summary>Why a service would not be recovered.</summary>
public enum OutageCause
{
    /// <summary>Locations, rules, node health or colocations leave it no node.</summary>
    Constraint,
    Quorum,
    ZoneQuorum,
    Fencing,
    Ban,
    Standby,

    /// <summary>Fail counts, or the effect of the <c>on-fail</c> policy after a failure.</summary>
    Failures,
    MissingAgent,
    Capacity,
    Dependency,
    NoReplica,

    /// <summary>The service is unmanaged, or the cluster or a node is in maintenance.</summary>
    Maintenance,
    Ticket,
}

/// <summary>A member asks the coordinator for the next result that it lacks.</summary>
/// <param name="Number">Grows with each question, and is repeated in the report.</param>
/// <param name="Survey">The survey of which the sender has the first <paramref name="Known"/> results.</param>
[Wire(7, 58), Since(FeatureLevel.Survival)]
internal sealed partial record SurvivalWanted(ViewId View, long Number, long Survey, [Max(NodeSet.Capacity)] int Known)
    : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// The coordinator's answer, which names the survey that is valid now. It carries at most one result, so an unchanged
/// survey costs only a few bytes.
/// </summary>
/// <param name="WhyUnknown">Why no survey can be made now; empty if one can.</param>
/// <param name="Next">The next result. Null if the member has all results computed so far.</param>
[Wire(7, 59), Since(FeatureLevel.Survival)]
internal sealed partial record SurvivalReport(
    ViewId View, long Number, long Survey, [Max(Outage.MaxText)] string WhyUnknown, NodeSurvival? Next) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The coordinator wants a <see cref="ReadinessReport"/> now, and after each change in this view.</summary>
[Wire(7, 51), Since(FeatureLevel.Survival)]
internal sealed partial record ReadinessWanted(ViewId View) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>Why the sender could not take resources over.</summary>
/// <param name="LacksLease">Its watchdog is not being fed.</param>
/// <param name="LacksStorage">It is not unfenced.</param>
/// <param name="LacksVote">The witness answers it, and would refuse its claim.</param>
[Wire(7, 52), Since(FeatureLevel.Survival)]
internal sealed partial record ReadinessReport(
    ViewId View, bool LacksLease, bool LacksStorage, [Since(FeatureLevel.MemberWarnings)] bool LacksVote = false)
    : Message
{
    public override Channel Channel => Channel.Reliable;
}
