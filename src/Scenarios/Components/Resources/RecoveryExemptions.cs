namespace Ocf.Scenarios;

/// <summary>The exemptions of L1. "Tied" means joined by a chain of colocations and orders.</summary>
internal static class RecoveryExemptions
{
    public static Exemption UnclearCore { get; } = new(
        "unclear-core",
        "Lasting faults leave several views that could be right: broken links within each majority, two degraded "
        + "nodes, or one that reaches only a part of the others.");

    public static Exemption QuorumMoved { get; } = new(
        "quorum-moved",
        "A majority lacks quorum because absent nodes may have gone on by `last-man-standing` or `lms`, the arbiter "
        + "of `lms` is faulty or not enrolled, or a change of rules, zones or votes may be incomplete.")
    { AwaitsOperator = true };

    public static Exemption WaitsForAll { get; } = new(
        "waits-for-all",
        "With `wait-for-all` or `two-node`, nodes that have started lack quorum while another is missing or "
        + "degraded. A restarted daemon then stops its resources.")
    { AwaitsOperator = true };

    public static Exemption EmptyDisks { get; } = new(
        "empty-disks",
        "The core is a majority only with stores that have never caught up, whose votes do not count yet: new "
        + "disks, or nodes that have not finished their first join.")
    { AwaitsOperator = true };

    public static Exemption FencingUnavailable { get; } = new(
        "fencing-unavailable",
        "A node that must be fenced or unfenced first cannot be: its device is missing, only kdump, or fails the "
        + "requests of a member, or a heuristic forbids it to each member. L3 and L7 wait for any unfenced node.")
    { AwaitsOperator = true };

    public static Exemption PillNotRegistered { get; } = new(
        "pill-not-registered",
        "A node has never read its poison pill, or a fault of the disk has kept it from registering there. It gets "
        + "no resources, and no pill proves that it is off.")
    { AwaitsOperator = true };

    public static Exemption DetachedNode { get; } = new(
        "detached-node",
        "A node has detached, and is not fenced: it is under maintenance, fencing is disabled, or it has stopped its "
        + "only watchdog.")
    { AwaitsOperator = true };

    public static Exemption FencingDisabled { get; } = new(
        "fencing-disabled",
        "Fencing is disabled, and the resource or a tied one is still active on a node outside the core.");

    public static Exemption SurplusCopy { get; } = new(
        "surplus-copy",
        "A node outside the core counts as off by `unseen-node` or `lost-nodes-serve`, which has excused a second "
        + "copy. The resource or a tied one still runs there, and the core cannot know that.");

    public static Exemption MissedChange { get; } = new(
        "missed-change",
        "A change of nodes or votes has not reached all members. Those that run lack quorum by the former votes, and "
        + "stop their resources.")
    { AwaitsOperator = true };

    public static Exemption DivergedHistories { get; } = new(
        "diverged-histories",
        "After a recovery, a rollback or the loss of a store, nodes or copies of a database have histories of which "
        + "only an operator can choose one. It is granted only while a status says which data directory must go, or "
        + "offers `force-promote`.")
    { AwaitsOperator = true };

    public static Exemption StateNotCurrent { get; } = new(
        "state-not-current",
        "The last node of a pair has not caught up since it met its peer, which covers all starts. Or it has "
        + "started alone without fencing or `startup-fencing`, or a majority needs a new disk that has not caught up. "
        + "That covers promotions, and resources that need the replicated state or are tied to one that does. Half of "
        + "a pair without fencing also promotes no instance that has started since its peer was lost.")
    { AwaitsOperator = true };

    public static Exemption AwaitsCleanup { get; } = new(
        "awaits-cleanup",
        "A resource has failed whose `on-fail` is `stop` (covers it), `block` (and tied ones) or `standby` (covers "
        + "the node on which it failed). Or it has run twice, and its `multiple-active` is not `stop_start`.")
    { AwaitsOperator = true };

    public static Exemption FailedStop { get; } = new(
        "failed-stop",
        "A stop has failed on a node that is not fenced. Covers that node, the resource and tied ones while the "
        + "others cannot fence it, and the ticket that the resource needs.")
    { AwaitsOperator = true };

    public static Exemption UnnoticedDeath { get; } = new(
        "unnoticed-death",
        "The resource or a tied one is dead, and has no monitor, has one whose failures are ignored, or has died on a "
        + "node under maintenance.");

    public static Exemption BrokenAgent { get; } = new(
        "broken-agent",
        "A fault of the resource's agent is still in force, or one of its database other than `refuses-sessions`.");

    public static Exemption FrozenByTicket { get; } = new(
        "frozen-by-ticket", "A tied resource with `loss-policy: freeze` has run, and has lost its ticket.");

    public static Exemption ShutdownLock { get; } = new(
        "shutdown-lock", "With `shutdown-lock`, the resource has run on a node that is leaving, or is still away.")
    { AwaitsOperator = true };

    public static Exemption CommandInDoubt { get; } = new(
        "command-in-doubt",
        "A standby, ban or disable may or may not be in force: the command that ends it may have been overtaken or "
        + "lost, or its lifetime ends by the coordinator's clock. An enable or disable of a resource that another "
        + "operator has removed is not given.");

    public static Exemption WaitsInPlace { get; } = new(
        "waits-in-place",
        "An instance of a globally unique clone keeps the node that Pacemaker's rules give it before orders count. A "
        + "resource that does not run may so hold a node, or its capacity, against such an instance or what is tied to "
        + "one.");

    public static Exemption UnevaluatedRule { get; } = new(
        "unevaluated-rule",
        "A constraint may forbid the node or the role by something that the checker does not evaluate: a week, a "
        + "version, a score attribute, or `node-attribute`.");

    public static IReadOnlyList<Exemption> All { get; } =
    [
        UnclearCore, MissedChange, WaitsForAll, EmptyDisks, FencingUnavailable, PillNotRegistered, DetachedNode,
        FencingDisabled, SurplusCopy, DivergedHistories, StateNotCurrent, AwaitsCleanup, FailedStop, UnnoticedDeath,
        BrokenAgent, FrozenByTicket, ShutdownLock, CommandInDoubt, WaitsInPlace, UnevaluatedRule, QuorumMoved,
        SharedExemptions.StateLost,
    ];
}
