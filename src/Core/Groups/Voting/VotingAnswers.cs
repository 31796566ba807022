using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>The voters of a group. Sent when a client joins, and whenever they change.</summary>
/// <param name="Own">The id of the receiving client.</param>
/// <param name="State">The state value that was approved last.</param>
/// <param name="Last">The number of the proposal that was decided last; zero if the group remembers none.</param>
[Wire(24, 19), Since(2)]
public sealed partial record VotersTold(
    ulong Own,
    [Max(SessionLimits.Programs)] IReadOnlyList<Voter> Voters,
    [Max(SessionLimits.Text)] string State,
    ulong Last) : ClientAnswer;

/// <summary>One voter of a group, as clients see it.</summary>
/// <param name="Id">An id that is unique among the voters of all groups.</param>
/// <param name="Text">The description that the voter gave when it joined.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct Voter(
    ulong Id, [Max(255)] string Node, [Max(SessionLimits.Text)] string Text, int Weight);

/// <summary>Tells a voter that a phase has begun, and asks for its vote.</summary>
/// <param name="Number">The proposal's number. It grows with each proposal, so it can serve as a fencing token.</param>
/// <param name="Phase">The number of the phase, starting at one.</param>
/// <param name="Proposal">The proposal, as earlier ballots have amended it.</param>
/// <param name="Votes">The votes of the previous phase.</param>
/// <param name="Applicant">The client that the proposal is to admit; null if there is none, or it has ended.</param>
[Wire(24, 20), Since(2)]
public sealed partial record VoteAsked(
    ulong Number,
    int Phase,
    Proposal Proposal,
    [Max(SessionLimits.Programs)] IReadOnlyList<CountedVote> Votes,
    Voter? Applicant = null) : ClientAnswer;

/// <summary>Confirms that the vote of a <see cref="CastVote"/> has been counted.</summary>
[Wire(24, 21), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record VoteTaken(ulong Number, int Phase) : ClientAnswer;

/// <summary>The result of a proposal, the same for all voters and subscribers.</summary>
/// <param name="Phase">The last phase; zero for a proposal without votes.</param>
/// <param name="Votes">The votes of the last phase.</param>
/// <param name="State">The state value of the group from now on.</param>
/// <param name="LacksQuorum">The proposal was rejected because the group lost its own quorum during the vote.</param>
[Wire(24, 22), Since(2)]
public sealed partial record VoteDecided(
    ulong Number,
    int Phase,
    Proposal Proposal,
    [Max(SessionLimits.Programs)] IReadOnlyList<CountedVote> Votes,
    bool IsApproved,
    [Max(SessionLimits.Text)] string State,
    bool LacksQuorum = false) : ClientAnswer;

/// <summary>One voter's vote in a finished phase.</summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct CountedVote(
    Voter Voter, Vote Vote, VoteSource Source, [Max(SessionLimits.Text)] string Message);

/// <summary>Whether a counted vote was cast by its voter, or is the default vote.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum VoteSource
{
    /// <summary>The voter has cast the vote itself.</summary>
    Cast,

    /// <summary>The default vote was used, because the voter did not vote within the time limit.</summary>
    Tardy,

    /// <summary>The default vote was used, because the voter has left, died or lost its node.</summary>
    Lost,
}
