using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>A client's request to join a voting group. The client is a member as long as the request lasts.</summary>
/// <param name="Text">A description of the client, which the other members receive.</param>
/// <param name="Weight">
/// The weight of the client's vote, at most a million. Zero makes it a subscriber, which can propose but receives only
/// results.
/// </param>
/// <param name="Quorum">
/// The group's own quorum rule: which nodes must have voters for a result, besides the quorum of the cluster. The first
/// client sets the rule. A later client names the same rule, or none.
/// </param>
/// <param name="Voters">The nodes that count for the quorum rule, written as for <see cref="JoinGroup"/>.</param>
/// <param name="Sets">The sets of nodes that each form a quorum, written as for <see cref="JoinGroup"/>.</param>
/// <param name="Admission">
/// The admission rule, which the first voter sets. A later voter names the same rule or none, and is answered once the
/// voters have decided whether to admit it. The rule does not apply to subscribers.
/// </param>
[Wire(24, 16), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record JoinVoting(
    [Max(SessionLimits.Name)] string Group,
    [Max(SessionLimits.Text)] string Text,
    int Weight,
    GroupQuorumRule Quorum = GroupQuorumRule.None,
    [Max(JoinGroup.MaxNames)] string Voters = "",
    [Max(JoinGroup.MaxNames)] string Sets = "",
    Admission? Admission = null) : ClientRequest
{
    public const int MaxWeight = 1_000_000;

    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>A client asks its group to vote. The answer is the <see cref="VoteDecided"/>.</summary>
/// <param name="Member">The number of the call by which the client has joined.</param>
[Wire(24, 17), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ProposeVote(ulong Member, Proposal Proposal) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>A question that a voting group is to decide, and the rules for that vote.</summary>
/// <param name="Text">The question, or the message of a proposal with one phase.</param>
/// <param name="Limit">
/// The time that each voter has in each phase, at most a day. If null, the proposal is approved at once, without votes.
/// </param>
/// <param name="State">The state value of the group if the proposal is approved; null to keep the current one.</param>
/// <param name="ApprovesByDefault">Whether a voter that is lost or misses the time limit counts as approving.</param>
/// <param name="NeedsMajority">More than half of the weight is enough. Otherwise all voters must agree.</param>
/// <param name="Needed">
/// The weight of votes that approves the proposal; zero to require all voters or the majority.
/// </param>
/// <param name="Quorum">The least total weight that the group's voters must have, or the proposal is refused.</param>
/// <param name="Expel">The id of a voter that is expelled from the group if the others approve; zero for none.</param>
/// <param name="Admit">
/// The id of an applicant that becomes a voter if the proposal is approved. Only the group itself proposes this.
/// </param>
[Wire]
public sealed partial record Proposal(
    [Max(SessionLimits.Text)] string Text,
    TimeSpan? Limit,
    [Max(SessionLimits.Text)] string? State = null,
    bool ApprovesByDefault = false,
    bool NeedsMajority = false,
    int Needed = 0,
    int Quorum = 0,
    ulong Expel = 0,
    ulong Admit = 0);

/// <summary>A voter's reply to a <see cref="VoteAsked"/>.</summary>
/// <param name="Member">The number of the call by which the client has joined.</param>
[Wire(24, 18), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record CastVote(ulong Member, Ballot Ballot) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>One vote in one phase.</summary>
/// <param name="Number">The number of the proposal.</param>
/// <param name="Message">A text that all voters receive with the next phase or the result.</param>
/// <param name="State">Replaces the proposed state value; null to keep it. Ignored in a vote that rejects.</param>
/// <param name="ApprovesByDefault">Replaces the default vote from this phase on; null to keep it.</param>
[Wire]
public sealed partial record Ballot(
    ulong Number,
    int Phase,
    Vote Vote,
    [Max(SessionLimits.Text)] string Message = "",
    [Max(SessionLimits.Text)] string? State = null,
    bool? ApprovesByDefault = null);

/// <summary>A voter's choice in one phase.</summary>
public enum Vote
{
    Reject,
    Approve,

    /// <summary>The voter agrees so far, and wants another phase.</summary>
    Continue,
}
