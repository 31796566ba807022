namespace Ocf.Scenarios;

/// <summary>The exemptions of L1. "Tied" means joined by a chain of colocations and orders.</summary>
internal static class RecoveryExemptions
{
    public static Exemption UnclearCore { get; } = new(
        "unclear-core",
        "Lasting faults leave several views that could be right: broken links within each majority, two degraded "
        + "nodes, or one that reaches only a part of the others.");

    public static Exemption ChangeUnknown { get; } = new(
        "node-change-unknown", "The core is a majority only by a list of nodes that none of its members has applied.");

    public static Exemption VotesUnknown { get; } = new(
        "vote-change-unknown", "The core is a majority only by votes that none of its members has applied.");

    public static Exemption QuorumMoved { get; } = new(
        "quorum-moved",
        "The core is a majority, but absent nodes may have gone on by `last-man-standing` or `lms`, the arbiter of "
        + "`lms` is faulty or not enrolled, or a change of rules, zones or votes may be incomplete.");

    public static Exemption WaitsForAll { get; } = new(
        "waits-for-all", "With `wait-for-all` or `two-node`, a node is missing and no member of the core has quorum.");

    public static Exemption EmptyDisks { get; } = new(
        "empty-disks", "The core is a majority only with nodes on new disks, whose votes do not count yet.");

    public static Exemption NeverJoined { get; } = new(
        "never-joined",
        "The core is a majority only with nodes that have never caught up, and have no evidence of the cluster. The "
        + "others cannot tell such a node from one that has voted without them and was reinstalled.");

    public static Exemption NeverRegistered { get; } = new(
        "never-registered",
        "Only a poison pill can fence a node that has never joined nor read the pill's disk. It might read another "
        + "disk, so the cluster waits for `ocf fence confirm`.");

    public static Exemption FencingUnavailable { get; } = new(
        "fencing-unavailable",
        "A node that must be fenced or unfenced first has no fence device, a broken one, only kdump, or only a poison "
        + "pill on a disk where a fault kept it from registering.");

    public static Exemption DetachedNode { get; } = new(
        "detached-node",
        "A node outside the core has detached, and is under maintenance or has no fence device but its stopped "
        + "watchdog.");

    public static Exemption UnfencedCopy { get; } = new(
        "unfenced-copy", "Fencing is disabled, and the resource or a tied one is still active outside the core.");

    public static Exemption StateNotCurrent { get; } = new(
        "state-not-current",
        "The last node of a pair, or a majority that needs a new data directory, reports that it lacks the replicated "
        + "state. In the pair it covers all starts; else promotions, and resources that need that state or are tied "
        + "to one that does.");

    public static Exemption AwaitsCleanup { get; } = new(
        "awaits-cleanup",
        "A resource has failed whose `on-fail` is `stop` (covers it), `block` (and tied ones) or `standby` (covers "
        + "the node on which it failed).");

    public static Exemption FailedStop { get; } = new(
        "failed-stop",
        "A stop has failed on a node that the others cannot fence. Covers that node, the resource and tied ones.");

    public static Exemption UnnoticedDeath { get; } = new(
        "unnoticed-death", "The resource or a tied one is dead, and has no monitor or one whose failures are ignored.");

    public static Exemption BrokenAgent { get; } = new(
        "broken-agent", "A fault of the resource's agent is still in force.");

    public static Exemption FrozenByTicket { get; } = new(
        "frozen-by-ticket", "A tied resource with `loss-policy: freeze` has run, and has lost its ticket.");

    public static Exemption ShutdownLock { get; } = new(
        "shutdown-lock", "With `shutdown-lock`, the resource has run on a node that is leaving, or is still away.");

    public static Exemption CommandInDoubt { get; } = new(
        "command-in-doubt",
        "A command that takes back a standby or a disable may have been overtaken, or lost with its node.");

    public static Exemption BanInDoubt { get; } = new(
        "ban-in-doubt",
        "A ban may still keep the resource off that node: the coordinator's clock ends its lifetime, or the ban may "
        + "have overtaken its `unmove`.");

    public static Exemption WaitsInPlace { get; } = new(
        "waits-in-place",
        "As in Pacemaker, a resource gets its node before orders count. One that waits for an order may so hold a "
        + "node against a colocated resource, or against another instance of its interleaved clone.");

    public static Exemption ReservedCapacity { get; } = new(
        "reserved-capacity", "A node has room for the resource, but not beside others that are missing too.");

    public static Exemption UnevaluatedRule { get; } = new(
        "unevaluated-rule",
        "A constraint may forbid the node or the role by something that the checker does not evaluate: a week, a "
        + "version, a score attribute, or `node-attribute`.");

    public static IReadOnlyList<Exemption> All { get; } =
    [
        UnclearCore, ChangeUnknown, WaitsForAll, EmptyDisks, FencingUnavailable, UnfencedCopy, StateNotCurrent,
        AwaitsCleanup, FailedStop, UnnoticedDeath, BrokenAgent, FrozenByTicket, ShutdownLock, CommandInDoubt,
        BanInDoubt, WaitsInPlace, ReservedCapacity, UnevaluatedRule, VotesUnknown, NeverJoined, NeverRegistered,
        DetachedNode, QuorumMoved,
    ];
}
