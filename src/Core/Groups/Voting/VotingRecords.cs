using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>The group-wide state of a voting group, as stored in the replicated state.</summary>
/// <remarks>
/// A voting group is a set of clients that decide on proposals. One client makes a proposal, and the voters vote on it
/// in one or more phases. An approved proposal can change the group's state value.
/// </remarks>
/// <param name="State">The group's state value, as last approved.</param>
/// <param name="Last">The number of the proposal that was decided last.</param>
/// <param name="Proposal">The proposal under way, as amended so far; null if there is none.</param>
/// <param name="Number">The number of that proposal, which is the revision at which it was made.</param>
/// <param name="Phase">The current phase, starting at one; zero if no vote is under way.</param>
/// <param name="Proposer">The request that waits for the result.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record VotingHead(
    [Max(SessionLimits.Text)] string State,
    ulong Last,
    Proposal? Proposal = null,
    ulong Number = 0,
    int Phase = 0,
    ProgramCall Proposer = default);

/// <summary>The state of one voter or subscriber, as stored in the replicated state.</summary>
/// <param name="Text">The description of itself that the client gave when it joined.</param>
/// <param name="Weight">The weight of the client's vote. Zero makes it a subscriber, which does not vote.</param>
/// <param name="Vote">The voter's vote in the current phase; null if it has cast none.</param>
/// <param name="IsTardy">The voter has missed the time limit of this phase.</param>
/// <param name="Quorum">The quorum rule that the client names. It is set only in the request to join.</param>
/// <param name="Admission">
/// The group's admission rule. It is stored with each voter, so it ends with the last one.
/// </param>
/// <param name="IsApplicant">The client waits for the voters to admit it.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record VoterEntry(
    [Max(SessionLimits.Text)] string Text,
    int Weight,
    Vote? Vote = null,
    [Max(SessionLimits.Text)] string Message = "",
    bool IsTardy = false,
    VotingQuorum? Quorum = null,
    Admission? Admission = null,
    bool IsApplicant = false);

/// <summary>A client's action as recorded in the replicated log: either a proposal or a ballot.</summary>
/// <param name="Votes">
/// Only with a proposal: each cluster node's configured quorum votes (not the clients' ballots); empty if all nodes
/// have the same number. They travel in the log because they may change while a group exists, and the code that applies
/// the log must not read the configuration.
/// </param>
/// <param name="Nodes">Only with a proposal: the configured nodes of the cluster, without remote nodes.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record VoterAct(
    Proposal? Proposal, Ballot? Ballot, [Max(NodeSet.Capacity)] IReadOnlyList<int> Votes, NodeSet Nodes = default);
