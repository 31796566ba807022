using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Asks whether the cluster would survive the next failure. There is one answer for each node of the view, remote nodes
/// included. The coordinator computes the answers, and caches them until the cluster changes.
/// </summary>
/// <param name="Timeout">
/// After this time, results that have not been computed are reported as unknown. It is at most a minute. Zero means
/// the token timeout.
/// </param>
[Wire(7, 62), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GetSurvival(TimeSpan Timeout) : ClientRequest;

/// <summary>The answer to <see cref="GetSurvival"/> for one node.</summary>
[Wire(7, 63), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SurvivalTold(NodeSurvival Survival) : ClientAnswer
{
    internal override bool IsObservation => true;
}

/// <summary>What would stay down if one node failed now, and did not come back.</summary>
/// <param name="WhyUnknown">A human-readable reason; empty unless the verdict is unknown.</param>
/// <param name="Outages">Empty unless the verdict is an outage. Each service is in at most one of them.</param>
[Wire]
public sealed partial record NodeSurvival(
    [Max(MemberTold.MaxName)] string Node,
    SurvivalVerdict Verdict,
    [Max(Outage.MaxTextLength)] string WhyUnknown,
    [Max(NodeSurvival.MaxOutages)] IReadOnlyList<Outage> Outages)
{
    internal const int MaxOutages = 24;

    /// <summary>How many services would stay down or without a primary.</summary>
    public int Services => Outages.Sum(each => each.Services);

    public static NodeSurvival Unknown(string node, string why) => new(node, SurvivalVerdict.Unknown, why, Outages: []);
}

/// <summary>Whether all services that run now would run after the failure of a node.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum SurvivalVerdict
{
    Unknown,
    Survives,
    Outage,
}

/// <summary>Services that would be lost for one reason. Each is a resource group, clone or single resource.</summary>
/// <param name="Reason">A human-readable clause. It quotes no parameter and no output of an agent.</param>
/// <param name="Remedy">How to prevent the outage, as a clause in the imperative.</param>
/// <param name="Services">
/// The number of lost services. It may exceed the length of the lists, which name at most 200 services for one node.
/// </param>
/// <param name="Down">The ids of the services that would not run in full on any node.</param>
/// <param name="WithoutPrimary">The ids of promotable services that would run with no instance promoted.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Outage(
    OutageCause Cause,
    [Max(Outage.MaxTextLength)] string Reason,
    [Max(Outage.MaxTextLength)] string Remedy,
    [Max(int.MaxValue)] int Services,
    [Max(Outage.MaxListedServices, WireBounds.Id)] IReadOnlyList<string> Down,
    [Max(Outage.MaxListedServices, WireBounds.Id)] IReadOnlyList<string> WithoutPrimary)
{
    internal const int MaxTextLength = 400;
    internal const int MaxListedServices = 200;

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
[EditorBrowsable(EditorBrowsableState.Never)]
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

/// <summary>A member's request to the coordinator for the next <see cref="NodeSurvival"/> that it lacks.</summary>
/// <remarks>
/// A survey is the coordinator's list of results, one for each node, for one state of the cluster. A member fetches the
/// results one at a time.
/// </remarks>
/// <param name="Number">The request's sequence number, which the <see cref="SurvivalReport"/> repeats.</param>
/// <param name="Survey">The survey from which the sender's results come.</param>
/// <param name="Known">How many results of that survey the sender already has.</param>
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
    ViewId View, long Number, long Survey, [Max(Outage.MaxTextLength)] string WhyUnknown, NodeSurvival? Next) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// The coordinator's request that a member send a <see cref="ReadinessReport"/> now, and again whenever its readiness
/// changes in this view.
/// </summary>
[Wire(7, 51), Since(FeatureLevel.Survival)]
internal sealed partial record ReadinessWanted(ViewId View) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>A member's report to the coordinator of what would keep it from taking over resources.</summary>
/// <param name="LacksLease">The member's watchdog is not being fed.</param>
/// <param name="LacksStorage">The member has not been unfenced.</param>
/// <param name="LacksVote">The witness answers the member, but would refuse its claim to the vote.</param>
[Wire(7, 52), Since(FeatureLevel.Survival)]
internal sealed partial record ReadinessReport(
    ViewId View, bool LacksLease, bool LacksStorage, [Since(FeatureLevel.MemberWarnings)] bool LacksVote = false)
    : Message
{
    public override Channel Channel => Channel.Reliable;
}
