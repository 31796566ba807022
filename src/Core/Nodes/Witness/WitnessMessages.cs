using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>What a node reports to a witness with every poll.</summary>
/// <param name="Generation">See <see cref="ClusterGeneration.Number"/>.</param>
/// <param name="Members">Empty before the first view.</param>
/// <param name="Claim">Null unless the view asks for the vote.</param>
[Wire, Since(3)]
internal sealed partial record PartitionReport(
    ulong Generation, ViewId View, NodeSet Members, PartitionState State, HeuristicsResult Heuristics,
    VoteClaim? Claim = null);

internal enum PartitionState
{
    Inquorate,
    Quorate,

    /// <summary>Contact with a member is lost, so another view will follow.</summary>
    Changing,
}

internal enum HeuristicsResult
{
    Off,
    Pending,
    Passed,
    Failed,
}

/// <param name="Identity">Of the store that the cluster has enrolled. No other store may vote.</param>
/// <param name="Known">The newest view in which one of the members has caught up with the log.</param>
/// <param name="Keepers">The members that have caught up at least once on their present disks.</param>
[Wire, Since(3)]
internal sealed partial record VoteClaim([Fixed64] ulong Identity, ViewId Known, NodeSet Keepers);

/// <summary>How a witness chooses among eligible claims. Safety depends on none of it.</summary>
/// <param name="LeaseMs">The silence after which a node is no rival any more.</param>
/// <param name="TimeoutMs">The longest that an eligible claim waits for rivals.</param>
/// <param name="PrefersLarger">With equal scores the larger view wins, as under <c>lms</c>.</param>
/// <param name="TieBreaker">The node whose view wins a draw; empty to go by the numbers of the nodes.</param>
[Wire, Since(3)]
internal sealed partial record VoteTerms(
    [Max(int.MaxValue)] int LeaseMs, [Max(int.MaxValue)] int TimeoutMs, bool PrefersLarger, NodeSet TieBreaker,
    bool PrefersHighest);

internal enum VoteOutcome
{
    /// <summary>Nothing was claimed.</summary>
    Noted,

    /// <summary>A live rival is preferred, or may be.</summary>
    Deferred,
    Granted,

    /// <summary>Other nodes have got the vote, and may have committed what the claimants lack.</summary>
    Behind,

    /// <summary>The claim names another store.</summary>
    NotEnrolled,
    OlderGeneration,

    /// <summary>The arbiter serves <see cref="VoteService.MaxClusters"/> other clusters.</summary>
    Full,
}

/// <summary>From a node to its arbiter.</summary>
[Wire(41, 0), Since(3)]
internal sealed partial record VotePoll(PartitionReport Report, VoteTerms Terms) : Message;

/// <summary>The answer to a <see cref="VotePoll"/>.</summary>
/// <param name="View">That of the report.</param>
/// <param name="Identity">Of the store that answers.</param>
/// <param name="Needed">With <see cref="VoteOutcome.Behind"/>: the nodes of which the view lacks one.</param>
/// <param name="Newest">The last view that has got the vote.</param>
[Wire(41, 1), Since(3)]
internal sealed partial record VoteVerdict(
    ViewId View, [Fixed64] ulong Identity, VoteOutcome Outcome, NodeSet Needed = default, ViewId Newest = default)
    : Message;

/// <summary>The view has got the vote. Sent to its members, which may not reach the witness themselves.</summary>
[Wire(41, 2), Since(3)]
internal sealed partial record VoteRelayed(ViewId View, [Fixed64] ulong Identity) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>What an arbiter stores for one cluster.</summary>
[Wire(41, 32), Since(3)]
internal sealed partial record ArbiterVotesRecord(
    [Max(1000)] string Cluster, [Fixed64] ulong Identity, GrantLedger Ledger) : Record
{
    public override ulong Key => Identity;
}

/// <summary>What a node writes to its sector of a quorum disk.</summary>
/// <param name="Beat">Changes with every write, which shows that the node is alive.</param>
[Wire(41, 33), Since(3)]
internal sealed partial record QuorumSector(ulong Beat, PartitionReport Report, VoteRegister Register) : Record;

/// <summary>The part of one node in the agreement on the ledger, on one quorum disk.</summary>
/// <param name="Promised">The last ballot that the node has begun.</param>
/// <param name="Accepted">The ballot in which it has proposed <paramref name="Ledger"/>.</param>
/// <param name="Identity">The set of devices that the ledger belongs to.</param>
/// <param name="Floor">
/// The newest grant that was overwritten for another set of devices. A claim that knows less cannot be judged.
/// </param>
[Wire, Since(3)]
internal sealed partial record VoteRegister(
    ulong Promised, ulong Accepted, [Fixed64] ulong Identity, GrantLedger Ledger, ViewId Floor)
{
    public static VoteRegister Empty { get; } = new(0, 0, 0, GrantLedger.Empty, ViewId.None);

    public VoteRegister Accept(ulong identity, GrantLedger ledger) => new(
        Promised, Promised, identity, ledger,
        identity != Identity && Ledger.Newest.View.Packed > Floor.Packed ? Ledger.Newest.View : Floor);
}

/// <summary>The periodic poll of the witness.</summary>
internal sealed record WitnessPollDue : Alarm;

/// <summary>A deferred claim is repeated.</summary>
internal sealed record ClaimRetryDue : Alarm;

/// <param name="After">The run that this one follows. The timer is stale if another has begun since.</param>
internal sealed record HeuristicsDue(long After) : Alarm;
