namespace Ocf.Resources.Scheduling;

/// <summary>
/// The ways in which Pacemaker 2.1 plans differently from Ocf. Each summary describes Pacemaker's behaviour, which
/// mostly costs an extra step or a wait. An Ocf cluster plans with no quirk. A CIB is planned with all of them, to show
/// what Pacemaker would do. The manual's list of differences is generated from the one-line summaries.
/// </summary>
/// <remarks>
/// The summaries must fit on one line, so they rely on these terms:
/// <list type="bullet">
/// <item>A CIB is Pacemaker's XML configuration.</item>
/// <item>A primitive is a single resource. An instance is one copy of a clone.</item>
/// <item>A follower is a resource that is colocated with another one. A rival is one that must avoid another
/// one.</item>
/// <item>A resource is frozen if it has lost its ticket and is left as it is.</item>
/// <item>A resource is stuck if it cannot be stopped. To hold another resource means to keep it from stopping.</item>
/// </list>
/// </remarks>
internal enum Quirk
{
    /// <summary>An instance that cannot stay may take the node of a healthy one, which restarts elsewhere.</summary>
    InstancesDisplace,

    /// <summary>In a clone with too many instances, a healthy one may stop instead of a failed one.</summary>
    FailedInstanceKeepsNumber,

    /// <summary>A cloned group that moves does not fill its new node, so another instance may stay stopped.</summary>
    MovingGroupOverlooked,

    /// <summary>An unmanaged instance beyond <c>clone-max</c> adds nothing to the load of its node.</summary>
    SurplusHasNoLoad,

    /// <summary>Instances on a banned or leaving node are placed last, even if a failure blocks them.</summary>
    UnwantedInstancesLast,

    /// <summary>The preferences of its followers can outweigh a negative score of a clone.</summary>
    FollowersLiftBan,

    /// <summary>A resource that can run beside any instance still influences which one is promoted.</summary>
    FollowersMovePrimary,

    /// <summary>Promotion scores do not attract the instances of a cloned group to a node.</summary>
    GroupsIgnorePromotionScore,

    /// <summary>At equal scores, and in a frozen partition, an instance that moves takes its role along.</summary>
    RoleMovesWithInstance,

    /// <summary>A colocation of the promoted role outweighs the clone's own preference for a node.</summary>
    ColocationRanksPromotion,

    // "Primaries" are the promoted instances of a clone, and "replicas" the unpromoted ones. Ocf does not use a
    // colocation of the promoted role to decide where an instance runs.
    /// <summary>Placement obeys finite negative colocations of primaries, and no positive ones of replicas.</summary>
    RoleColocationsPlace,

    /// <summary>Each instance of a clone counts the preferences of the resources that avoid the clone.</summary>
    InstancesYieldToRivals,

    // Pacemaker applies an optional colocation with a clone once for each instance, even for a stopped instance.
    /// <summary>An optional colocation with a clone counts per instance; a stopped one lowers all scores.</summary>
    EachInstanceCounts,

    /// <summary>A mandatory colocation with a clone ignores <c>node-attribute</c>, except with its primary.</summary>
    CloneIgnoresAttribute,

    // Ocf drops an optional colocation only if it would remove the last possible node.
    /// <summary>An optional colocation that leaves no node is dropped, even if none was left before it.</summary>
    HopelessWishesDropped,

    // Here the "primary" is the resource that another resource is colocated with, and not a promoted instance.
    /// <summary><c>influence=false</c> has no effect while the primary resource is stopped.</summary>
    StoppedIsInfluenced,

    /// <summary>In most cycles of mandatory colocations, a resource starts against the last one.</summary>
    CyclesBreakColocation,

    /// <summary>A resource may take the capacity of a running one of equal priority, which then has to move.</summary>
    NoReservations,

    /// <summary>Capacity is sought for a whole chain of colocations. If no node has it, scores decide.</summary>
    CompanionsAreTransitive,

    // Pacemaker's order of placing resources also takes the anti-colocations of each resource into account.
    /// <summary>With a <c>placement-strategy</c>, what a resource avoids also counts for when it is placed.</summary>
    RivalsRank,

    // In Pacemaker, a frozen primitive counts as present for the resources that are colocated with it. A frozen
    // instance of a clone does not, and neither does it satisfy an order constraint that waits for its promotion.
    /// <summary>A frozen primitive satisfies colocations; an instance none, nor an order after its promotion.</summary>
    FrozenIsNoCompany,

    /// <summary>A group that an order keeps from starting satisfies the colocations with it.</summary>
    IdleGroupIsCompany,

    /// <summary><c>clone-min</c> holds for optional and one-way orders too, and even above <c>clone-max</c>.</summary>
    CloneMinIsStrict,

    /// <summary>An order with <c>symmetrical=false</c> restarts nothing, and needs no instance on its node.</summary>
    OneWayOrdersAreWeak,

    /// <summary>With <c>stop a then stop b</c>, a restart of <c>b</c> leaves <c>a</c> running.</summary>
    StopOrdersRestartNothing,

    // Suppose that a resource is ordered after a clone, and cannot be stopped. If it is a primitive, no instance of the
    // clone may stop. If it is itself an instance of a clone, it keeps none from stopping.
    /// <summary>A stuck primitive holds each instance of a clone before it, and a stuck instance holds none.</summary>
    StuckUsersIgnoreNodes,

    /// <summary>An order repeats a promotion without a demotion before it.</summary>
    PromotesAgain,

    /// <summary>If one copy of an instance is promoted, its other copies are demoted too.</summary>
    DemotesEveryCopy,

    /// <summary>A resource restarts if it also ran on a node to be fenced, or if its arrival is not recorded.</summary>
    DoubtfulCopyRestarts,

    /// <summary>A resource moves by a restart while the source of its last migration is yet to be stopped.</summary>
    LeftoverPreventsMigration,

    /// <summary>A cloned group stops while a joining node cannot be probed for it.</summary>
    JoiningNodeStopsGroups,

    // A demotion without its own on-fail policy uses the policy of the promoted role's monitor.
    /// <summary>A demotion without <c>on-fail</c> has that of the monitor of the promoted role.</summary>
    DemotionInheritsOnFail,

    /// <summary>A node under maintenance is fenced for the failure of a resource.</summary>
    FencesInMaintenance,

    /// <summary>No node is fenced while no resource is managed.</summary>
    FencingNeedsResources,

    /// <summary>An unmanaged group or clone that is active only on offline nodes is not listed.</summary>
    LeftBehindIsUnlisted,

    /// <summary>A clone or group changes in phases: all demotions, all stops, all starts, all promotions.</summary>
    ChangesInPhases,

    /// <summary>The instances of an anonymous clone with <c>ordered=true</c> change one at a time.</summary>
    InstancesTakeTurns,

    /// <summary>An order between clones waits for the actions on all nodes, even with <c>interleave</c>.</summary>
    OrdersSpanClones,

    /// <summary>With a colocation of <c>-INFINITY</c>, one role ends on a node before the other begins.</summary>
    RivalRolesWait,

    /// <summary>With a <c>placement-strategy</c>, all stops on a node precede all starts and arrivals there.</summary>
    CapacityIsFreedFirst,
}
