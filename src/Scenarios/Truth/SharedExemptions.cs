namespace Ocf.Scenarios;

/// <summary>The exemptions whose cause bears on the invariants of several components.</summary>
internal static class SharedExemptions
{
    public static Exemption SplitPair { get; } = new(
        "split-pair",
        "With `two-node` both halves have quorum, and each status describes its own half. S3 needs this only without "
        + "fencing or `startup-fencing`, or while a rule replaces `two-node`. Otherwise it demands that at most one "
        + "half takes the other for off.");

    public static Exemption UnfencedPair { get; } = new(
        "unfenced-pair",
        "Without fencing each half of a split pair grants locks of its own, and lacks what the other one commits.");

    public static Exemption QuorumIgnored { get; } = new(
        "quorum-ignored",
        "With `no-quorum-policy: ignore` a node starts and promotes resources without quorum, and lacks what others "
        + "commit.");

    public static Exemption StateLost { get; } = new(
        "replicated-state-lost",
        "All disks that had a commit are replaced before another one has caught up: those of a majority, of the "
        + "winners by a rule, or of one node that worked alone. Ends when all nodes have been at rest and nothing is "
        + "lost. For L1 it covers only the parameters on a node whose cluster file is not the one applied last.");

    public static Exemption FoundedAnew { get; } = new(
        "founded-anew",
        "A majority has empty disks, no evidence of the cluster beside its cluster files or in them, and no contact "
        + "with a node that has data; or all nodes have empty disks, and a removed one with data is added again. The "
        + "empty cluster that they have founded keeps the nodes with data out and fences them.");

    public static Exemption SurvivorGivenUp { get; } = new(
        "survivor-given-up",
        "A recovery, a restore, or one node of a pair that takes over without its peer, gives up nodes that have "
        + "gone on. Their last views, commits and writes are lost, and so is the outcome of a prepared transaction.");

    public static Exemption StaleDecision { get; } = new(
        "stale-decision",
        "A node acts on what was decided before a command, a commit or the loss of quorum reached it: in an earlier "
        + "view, or for the one or two tokens that a disk may hold an action back.");

    public static Exemption VotesInTransition { get; } = new(
        "votes-in-transition",
        "A change of nodes, votes or quorum rules has not reached all members, and some count a quorum or a vote by "
        + "the former ones.");

    public static Exemption BeforeLevel3 { get; } = new(
        "before-level-3",
        "A node speaks protocol level 2. There a new disk may reuse the number of a group's primary, a coordinator "
        + "cannot wait for a rebooted node's transient attributes to end, and a recovery raises the level beyond a "
        + "lost node.");

    public static Exemption FrozenNode { get; } = new(
        "frozen-node",
        "A daemon that is dead, paused or starved cannot act when its lease ends, and its node is not yet powered "
        + "off. Covers its clients' locks until one lease later, and the resources of a ticket for `acquire-after`.");

    public static Exemption WeighedPlacement { get; } = new(
        "weighed-placement",
        "After a recent change, a healthy resource or primary moves whose node follows from a sum of scores: by a "
        + "`placement-strategy`, a rule, or a colocation that is optional, negative, or joins clones or resources "
        + "with locations. For a primary also by any location, ticket or dependency. One change excuses no move "
        + "of a resource there and back.");

    /// <summary>Whether there is an exemption, and it is granted.</summary>
    public static bool Exempts(this ITruth truth, Exemption? exemption) =>
        exemption is not null && truth.Exemptions.Grant(exemption);
}
