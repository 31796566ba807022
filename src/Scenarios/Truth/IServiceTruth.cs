using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>What the simulator knows about the data of resources, and about the circumstances of each action.</summary>
internal interface IServiceTruth : IExactTruth
{
    /// <summary>The actions that change a role or a place, and that began since the checkers last looked.</summary>
    IReadOnlyList<BegunAction> NewlyBegun { get; }

    /// <summary>The promotions of resources with data since the checkers last looked.</summary>
    IReadOnlyList<DataPromotion> NewlyPromoted { get; }

    /// <summary>The first configuration, and each one that an operator has applied since.</summary>
    IReadOnlyList<ClusterConfiguration> Configurations { get; }

    /// <summary>The same with the ids and indexes of the scenario.</summary>
    IReadOnlyList<ClusterConfiguration> Revisions { get; }

    /// <summary>Null without arbitrated tickets.</summary>
    ITicketTruth? Tickets { get; }

    /// <summary>Whether a ticket, ban or disable has forbidden anything so far.</summary>
    bool HasProhibitions { get; }

    /// <summary>Of the move or ban that was given with that date.</summary>
    (bool MayBeOver, bool IsOver) LifetimeOf(int group, long until);

    /// <summary>All that the steps of the scenario have done so far, in order.</summary>
    IReadOnlyList<InjectedFault> InjectedFaults { get; }

    /// <summary>Whether a fault of that fence device is in force for a request of one node about another.</summary>
    bool FailsRequest(int device, NodeId requester, NodeId target);

    /// <summary>The nodes whose daemon knows that no fence device keeps it from its storage.</summary>
    NodeSet SureOfStorage { get; }

    /// <summary>The nodes whose daemon takes long for each input.</summary>
    NodeSet Starved { get; }

    /// <summary>When a fault or command last began, ended or made an agent fail.</summary>
    long LastFaultAt { get; }

    /// <summary>The same of the faults that bear on that node: all but those of another machine alone.</summary>
    long LastFaultOf(NodeId node);

    /// <summary>The same of those that have hit the machine of any node, and not only an agent there.</summary>
    long LastMachineFaultAt { get; }

    /// <summary>Since when some coordinator has wanted that node fenced, without a break; null if none does.</summary>
    long? FencingDecidedAt(NodeId target);

    /// <summary>The nodes that this one takes for off.</summary>
    NodeSet KnownOffOn(NodeId node);

    /// <summary>Some status names a store that must go, or offers to force the promotion of a copy.</summary>
    bool AsksToChooseHistory { get; }

    /// <summary>Whether something outside the data directory of that machine shows that the cluster exists.</summary>
    bool HasEvidence(NodeId node);

    /// <summary>The id of the cluster to which its store belongs; zero for none, and while no daemon runs.</summary>
    ulong ClusterOf(NodeId node);

    /// <summary>The nodes whose cable is pulled, so that their fencing heuristics fail.</summary>
    NodeSet Unplugged { get; }

    /// <summary>Whether the driver of that node's watchdog fails each call.</summary>
    bool HasBrokenWatchdog(NodeId node);

    /// <summary>The nodes that no longer have their first disk.</summary>
    NodeSet ReplacedDisks { get; }

    /// <summary>So many disks were replaced that a commit may be on none of those that are left.</summary>
    bool MayHaveLostState { get; }

    IWitnessTruth Witness { get; }

    /// <summary>A command may keep the cluster from stopping the group on that node.</summary>
    bool IsLeftAlone(int group, NodeId node);

    /// <summary>When the <c>disable</c> of the group was committed; null if it is not disabled.</summary>
    long? DisabledSince(ResourceGroup group);

    /// <summary>The verdict of that node now; null unless it coordinates, as the others would have to ask.</summary>
    HealthLevel? HealthOn(NodeId node);

    /// <summary>An <c>enable</c> or <c>manage</c> of the group is not yet done, so no node may know of it.</summary>
    bool IsEnablePending(int group);

    /// <summary>The timing by which a node runs. It may lag behind a change of the configuration.</summary>
    TimingOptions TimingOf(NodeId node);

    /// <summary>Its processor, clock or disk has a fault that outlasts a boot.</summary>
    bool IsDegraded(NodeId node);

    /// <summary>The access to its cluster file hangs or fails.</summary>
    bool HasFileFault(NodeId node);

    /// <summary>The nodes whose agents will ask for the promoted role; all, for a group without data.</summary>
    NodeSet Candidates(ResourceGroup group);

    /// <summary>The nodes that a committed promotion ban of the resource's clone covers now.</summary>
    NodeSet BannedFromPromotion(int resource);

    /// <summary>Null unless the resource has Ocf's own agent for PostgreSQL.</summary>
    IDatabaseTruth? Database(int resource);
}

/// <summary>What the copies of a database really do.</summary>
internal interface IDatabaseTruth
{
    /// <summary>The primaries whose commits return.</summary>
    NodeSet Acknowledging { get; }

    /// <summary>The standbys that receive from a primary, and have caught up.</summary>
    NodeSet Streaming { get; }

    /// <summary>The copies that are being rewound or copied.</summary>
    NodeSet Repairing { get; }

    /// <summary>The copies that cannot write because their disk is full.</summary>
    NodeSet OnFullDisks { get; }

    /// <summary>How many procedures have ended well.</summary>
    int Finished { get; }

    /// <summary>The nodes of a procedure that a primary knows as open, and that waits for no operator.</summary>
    NodeSet Unfinished { get; }
}

/// <summary>An action that an agent has begun.</summary>
/// <param name="Node">Of a live migration: its target.</param>
/// <param name="Order">The order for it. That of a stop or demotion has no view if the node acts by itself.</param>
/// <param name="Against">What the replicated state has against the action.</param>
internal sealed record BegunAction(
    NodeId Node, int Resource, AgentAction Action, IssuedOrder Order, IReadOnlyList<Prohibition> Against)
{
    /// <summary>Of a clone with <c>notify</c>: the last notification of this instance was not of this action.</summary>
    public bool IsUnannounced { get; init; }
}

/// <summary>An order of a coordinator, and its view when the order first left it.</summary>
/// <param name="Configuration">The one that the coordinator had applied.</param>
internal readonly record struct IssuedOrder(
    NodeId From, ViewId View, ulong Token, long At, NodeSet Members, bool IsQuorate,
    ClusterConfiguration? Configuration, NodeSet Remotes = default);

/// <summary>A missing ticket, a ban or a disable that is committed.</summary>
/// <param name="What">As a clause.</param>
/// <param name="View">The view of its log entry; none for a ticket that was never granted.</param>
internal sealed record Prohibition(string What, bool IsTicket, ViewId View, long Since)
{
    /// <summary>An operator has let nodes go on whose logs lack it.</summary>
    public bool IsGivenUp { get; init; }

    /// <summary>An attribute has ended with a boot, which the log does not have yet.</summary>
    public bool FollowsFromBoot { get; init; }

    /// <summary>A ban whose lifetime is over has been given in place of this one, and has no outcome yet.</summary>
    public bool MayBeReplaced { get; init; }
}

/// <summary>A copy of the data has become the primary.</summary>
/// <param name="Acknowledged">How many writes earlier primaries have acknowledged.</param>
/// <param name="Protected">
/// How many of them are on each copy that a primary has declared fit. With synchronous replication that is all of them.
/// </param>
/// <param name="Kept">How many of them this copy has.</param>
/// <param name="IsForced">An operator has accepted a loss.</param>
internal sealed record DataPromotion(
    NodeId Node, int Resource, long Acknowledged, long Protected, long Kept, bool IsForced = false)
{
    /// <summary>Of <c>pgsql</c>: an operator has let nodes go on whose logs lack this copy's data status.</summary>
    public bool IsStatusGivenUp { get; init; }
}
