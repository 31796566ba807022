using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>What a node reports to a witness with every poll.</summary>
/// <remarks>
/// The types in this file form the witness protocol:
/// <list type="number">
/// <item>Each node periodically sends this report to the witness in a <see cref="VotePoll"/>.</item>
/// <item>If the node's view needs the witness's vote, the report includes a "claim" (<see cref="VoteClaim"/>).</item>
/// <item>The witness answers with a <see cref="VoteVerdict"/>, and lists each granted vote in its "ledger".</item>
/// <item>A node that gets the vote informs the other members with <see cref="VoteRelayed"/>.</item>
/// </list>
/// A "history" is one generation of one cluster, and a "store" is the state that a witness keeps for one history.
/// There are two kinds of identity. A store's identity is the number that the cluster enrols, and is always called
/// <c>Identity</c>. The cluster's own identity is <see cref="Provenance.Cluster"/>.
/// </remarks>
/// <param name="Generation">See <see cref="ClusterGeneration.Number"/>.</param>
/// <param name="Members">Empty before the first view.</param>
/// <param name="Claim">Null unless the view asks for the vote.</param>
/// <param name="Provenance">
/// Which cluster and process the report comes from; null if the sender runs release 0.2.0. Later releases send it
/// whatever the cluster's protocol level, because a witness has no protocol level.
/// </param>
/// <param name="Weight">
/// The weight of the services that the node runs. The heavier of two equal sides gets the vote.
/// </param>
[Wire, Since(3)]
internal sealed partial record PartitionReport(
    ulong Generation, ViewId View, NodeSet Members, PartitionState State, HeuristicsResult Heuristics,
    VoteClaim? Claim = null, [Since(FeatureLevel.Provenance)] Provenance? Provenance = null,
    [Since(FeatureLevel.ServiceWeights), Max(ServicesWeighed.MaxWeight)] long Weight = 0)
{
    /// <summary>The cluster's identity; zero if it has none, or the node does not know it.</summary>
    public ulong Cluster => Provenance?.Cluster ?? 0;

    /// <summary>
    /// Whether the sender neither knows its cluster's identity yet nor claims the vote. Such a report could come from
    /// any cluster of that name, so it must leave no trace at the witness.
    /// </summary>
    public bool IsAnonymous => Provenance is { IsAwaited: true } && Claim is null;

    /// <summary>Whether both reports come from the same quorate view.</summary>
    public bool HasQuorumWith(PartitionReport? other) =>
        State == PartitionState.Quorate && other is { State: PartitionState.Quorate }
        && other.View == View && other.Members == Members;

    /// <summary>
    /// Whether this report belongs to the history with the given generation and cluster identity. If only the report or
    /// only the history has an identity, they match unless the one with the identity is original. An original cluster
    /// has had its identity since it was founded, so it cannot be the same as a cluster without an identity.
    /// </summary>
    public bool BelongsToHistory(ulong generation, ulong cluster, bool isOriginal)
    {
        if (generation != Generation) return false;
        if (cluster == Cluster) return true;
        var historyLacksIdentity = cluster == 0;
        if (historyLacksIdentity) return Provenance is not { IsOriginal: true };
        var reportLacksIdentity = Cluster == 0;
        return reportLacksIdentity && !isOriginal;
    }
}

/// <summary>Distinguishes the reporting node from nodes of other clusters that have the same name and key.</summary>
/// <param name="Cluster">The cluster's random identity; zero while the node knows none.</param>
/// <param name="IsOriginal">
/// True if the cluster was founded with its identity, and did not get it later by an upgrade.
/// </param>
/// <param name="IsAwaited">
/// True if the node does not know the identity yet, although the cluster may have one or be about to get one.
/// </param>
/// <param name="Parent">The generation from which this one was recovered; absent if it was not.</param>
/// <param name="Process">
/// A random id of the sender's incarnation. A machine that was cloned from the node's disk reports a different id.
/// </param>
[Wire, Since(FeatureLevel.Provenance)]
internal sealed partial record Provenance(
    [Fixed64] ulong Cluster, bool IsOriginal, bool IsAwaited, ulong? Parent, [Fixed64] ulong Process);

/// <summary>The quorum state that a node reports for its partition.</summary>
internal enum PartitionState
{
    Inquorate,
    Quorate,

    /// <summary>Contact with a member is lost, so another view will follow.</summary>
    Changing,
}

/// <summary>The result of a node's last run of the heuristics commands.</summary>
internal enum HeuristicsResult
{
    Off,
    Pending,
    Passed,
    Failed,
}

/// <summary>A view's request for the vote of a witness.</summary>
/// <param name="Identity">The identity of the store that the cluster has enrolled. No other store may vote.</param>
/// <param name="Known">The newest view in which one of the members has caught up with the log.</param>
/// <param name="Keepers">
/// The members that have caught up with the log at least once since they got their present disks.
/// </param>
[Wire, Since(3)]
internal sealed partial record VoteClaim([Fixed64] ulong Identity, ViewId Known, NodeSet Keepers);

/// <summary>
/// The cluster's settings by which a witness chooses among the claims that its ledger allows (the eligible ones). A
/// rival is a node of another partition that may claim the vote too. Safety depends on none of these settings.
/// </summary>
/// <param name="LeaseMs">How long a node may be silent before it no longer counts as a rival.</param>
/// <param name="TimeoutMs">The longest that an eligible claim waits for rivals.</param>
/// <param name="PrefersLarger">
/// Whether the larger view wins if the scores are equal, as under the algorithm <c>lms</c> (last man standing).
/// </param>
/// <param name="TieBreaker">The node whose view wins a draw; empty to go by the numbers of the nodes.</param>
/// <param name="PrefersHighest">Whether the highest node number then wins, instead of the lowest.</param>
[Wire, Since(3)]
internal sealed partial record VoteTerms(
    [Max(int.MaxValue)] int LeaseMs, [Max(int.MaxValue)] int TimeoutMs, bool PrefersLarger, NodeSet TieBreaker,
    bool PrefersHighest);

/// <summary>A witness's decision on the claim in a poll.</summary>
internal enum VoteOutcome
{
    /// <summary>Nothing was claimed.</summary>
    Noted,

    /// <summary>
    /// The vote is withheld for now, because a live node of another partition is or may be preferred.
    /// </summary>
    Deferred,
    Granted,

    /// <summary>Other nodes have got the vote, and may have committed what the claimants lack.</summary>
    Behind,

    /// <summary>The claim names another store.</summary>
    NotEnrolled,

    /// <summary>A recovery has superseded the sender's generation of the cluster.</summary>
    OlderGeneration,

    /// <summary>
    /// The arbiter has no room: it serves <see cref="VoteService.MaxClusters"/> other clusters, or
    /// <see cref="VoteService.MaxHistories"/> histories of this name.
    /// </summary>
    Full,

    /// <summary>
    /// The sender is a clone: another process has been reporting as that node since before the sender started.
    /// </summary>
    Copy,
}

/// <summary>A node's periodic report to its witness, which may include a claim to the vote.</summary>
/// <param name="AgeMs">How long the sender's process has run.</param>
/// <param name="Rival">
/// The id of a suspected clone of the sender, and not a rival partition. It echoes <see cref="VoteVerdict.Rival"/>, to
/// prove to the witness that the sender and that other process have run at the same time.
/// </param>
/// <param name="WasSuperseded">The last verdict was <see cref="VoteOutcome.OlderGeneration"/>.</param>
[Wire(41, 0), Since(3)]
internal sealed partial record VotePoll(
    PartitionReport Report, VoteTerms Terms, [Since(FeatureLevel.Provenance), Max(1L << 44)] long AgeMs = 0,
    [Since(FeatureLevel.Provenance), Fixed64] ulong Rival = 0,
    [Since(FeatureLevel.Provenance)] bool WasSuperseded = false) : Message;

/// <summary>The answer to a <see cref="VotePoll"/>.</summary>
/// <param name="View">The view in the report that is answered.</param>
/// <param name="Identity">The identity of the store that answers.</param>
/// <param name="Needed">With <see cref="VoteOutcome.Behind"/>: the nodes of which the view needs at least one.</param>
/// <param name="Newest">The last view that has got the vote.</param>
/// <param name="Rival">
/// The <see cref="Provenance.Process"/> of a suspected clone: a younger process that has reported as the same node.
/// Zero if there is none.
/// </param>
/// <param name="Namesakes">Who else polls the arbiter under the same cluster name.</param>
[Wire(41, 1), Since(3)]
internal sealed partial record VoteVerdict(
    ViewId View, [Fixed64] ulong Identity, VoteOutcome Outcome, NodeSet Needed = default, ViewId Newest = default,
    [Since(FeatureLevel.Provenance), Fixed64] ulong Rival = 0,
    [Since(FeatureLevel.Provenance)] Namesakes Namesakes = Namesakes.Unknown) : Message;

/// <summary>Who else polls an arbiter under the name of a cluster.</summary>
internal enum Namesakes
{
    /// <summary>The arbiter runs release 0.2.0, which treats all clusters of one name as the same.</summary>
    Unknown,
    None,

    /// <summary>A cluster with another identity or generation, which has votes of its own.</summary>
    OtherCluster,

    /// <summary>A clone of a node, which gets no vote.</summary>
    Copy,
}

/// <summary>The view has got the vote. Sent to its members, which may not reach the witness themselves.</summary>
[Wire(41, 2), Since(3)]
internal sealed partial record VoteRelayed(ViewId View, [Fixed64] ulong Identity) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>What an arbiter stores for one generation of one cluster.</summary>
/// <param name="Cluster">The cluster's name.</param>
/// <param name="Identity">The identity of this store, which the cluster enrols.</param>
/// <param name="Owner">The cluster's own identity (<see cref="Provenance.Cluster"/>); zero if it is not known.</param>
/// <param name="IsOriginal">True if the cluster was founded with that identity.</param>
/// <param name="Standing">Whether this generation is new, in service or superseded.</param>
/// <param name="Founders">The nodes that have recovered the cluster from this generation, if it is superseded.</param>
[Wire(41, 32), Since(3)]
internal sealed partial record ArbiterVotesRecord(
    [Max(1000)] string Cluster, [Fixed64] ulong Identity, GrantLedger Ledger,
    [Since(FeatureLevel.Provenance), Fixed64] ulong Owner = 0, [Since(FeatureLevel.Provenance)] bool IsOriginal = false,
    [Since(FeatureLevel.Provenance)] VoteStanding Standing = VoteStanding.Served,
    [Since(FeatureLevel.Provenance)] NodeSet Founders = default) : Record
{
    public override ulong Key => Identity;
}

/// <summary>The stage of a history (one generation of one cluster) at an arbiter.</summary>
internal enum VoteStanding
{
    /// <summary>The history has reported quorum, and is in normal service.</summary>
    Served,

    /// <summary>The history has not reported quorum yet.</summary>
    New,

    /// <summary>Another generation of the cluster has reported its first quorum since.</summary>
    Superseded,
}

/// <summary>What a node writes to its sector of a quorum disk.</summary>
/// <param name="Beat">Changes with every write, which shows that the node is alive.</param>
[Wire(41, 33), Since(3)]
internal sealed partial record QuorumSector(ulong Beat, PartitionReport Report, VoteRegister Register) : Record;

/// <summary>One node's Disk Paxos state for the ledger, on one quorum disk.</summary>
/// <param name="Promised">The last ballot that the node has begun.</param>
/// <param name="Accepted">The ballot in which it has proposed <paramref name="Ledger"/>.</param>
/// <param name="Identity">The identity of the set of devices that the ledger belongs to.</param>
/// <param name="Floor">
/// A register holds one ledger, so a change of the set of devices overwrites the old ledger. This is the view of the
/// newest grant that was lost in that way. A claim whose members have not caught up in that view is refused, because it
/// cannot be checked against the lost grants.
/// </param>
[Wire, Since(3)]
internal sealed partial record VoteRegister(
    ulong Promised, ulong Accepted, [Fixed64] ulong Identity, GrantLedger Ledger, ViewId Floor)
{
    public static VoteRegister Empty { get; } = new(
        Promised: 0, Accepted: 0, Identity: 0, GrantLedger.Empty, ViewId.None);

    /// <summary>
    /// Returns the register after it has accepted a ledger in the promised ballot. If that overwrites the ledger of
    /// another set of devices, the floor rises to the overwritten ledger's newest grant.
    /// </summary>
    public VoteRegister Accept(ulong identity, GrantLedger ledger)
    {
        var overwritesOtherLedger = identity != Identity;
        var raisesFloor = overwritesOtherLedger && Ledger.Newest.View.Packed > Floor.Packed;
        var floor = raisesFloor ? Ledger.Newest.View : Floor;
        return new VoteRegister(Promised, Accepted: Promised, identity, ledger, floor);
    }
}

/// <summary>The timer for the periodic poll of the witness.</summary>
internal sealed record WitnessPollDue : Alarm;

/// <summary>The timer for an extra poll, which sends a new claim or repeats a deferred one.</summary>
internal sealed record ClaimRetryDue : Alarm;

/// <summary>The timer for the next run of the heuristics.</summary>
/// <param name="After">The run that this one follows. The timer is stale if another has begun since.</param>
internal sealed record HeuristicsDue(long After) : Alarm;
