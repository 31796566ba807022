using System.Runtime.InteropServices;
using Ocf.Groups;
using static Ocf.Native.ServiceArguments;

namespace Ocf.Native;

/// <summary>
/// The C layout of <c>struct ocf_vote_options</c>: the callbacks, text and weight of a client that joins a voting
/// group.
/// </summary>
[StructLayout(LayoutKind.Sequential)]
internal unsafe struct CVoteOptions
{
    private readonly nuint _size;
    public delegate* unmanaged<int, CVoteMembers*, nint, void> Members;
    public delegate* unmanaged<int, CVoteRound*, nint, void> Asked;
    public delegate* unmanaged<int, CVoteRound*, nint, void> Decided;
    public delegate* unmanaged<int, Errno, nint, void> Lost;
    public byte* Text;
    public long Weight;
}

/// <summary>
/// The C layout of <c>struct ocf_vote_proposal</c>: what a client asks the group to vote on. <c>Text</c> and
/// <c>State</c> point to C strings, and <c>PhaseTimeout</c> is in milliseconds.
/// </summary>
internal readonly record struct CProposal(
    nuint Size, nint Text, nint State, ulong Expel, int PhaseTimeout, int Needed, int Quorum, uint Flags)
{
    // The bits of Flags.
    private const uint MajorityFlag = 1, DefaultApproveFlag = 2, NoVoteFlag = 4;

    public unsafe Proposal ToProposal()
    {
        if (Flags > (MajorityFlag | DefaultApproveFlag | NoVoteFlag))
            throw new ErrnoException(Errno.ENOTSUP, $"flags has an unknown bit: 0x{Flags:x}");
        var isTimeoutValid = HasFlag(NoVoteFlag) ? PhaseTimeout == 0 : PhaseTimeout > 0;
        Check(isTimeoutValid, "a proposal has either a phase_timeout above zero, or OCF_PROPOSAL_NO_VOTE");
        var text = ReadOptionalText((byte*)Text, "text") ?? "";
        TimeSpan? phaseTimeout = HasFlag(NoVoteFlag) ? null : TimeSpan.FromMilliseconds(PhaseTimeout);
        var state = ReadOptionalText((byte*)State, "state");
        return new(
            text, phaseTimeout, state, HasFlag(DefaultApproveFlag), HasFlag(MajorityFlag), Needed, Quorum, Expel);
    }

    private bool HasFlag(uint flag) => (Flags & flag) != 0;
}

/// <summary>The C layout of <c>struct ocf_voter</c>: one client of a voting group.</summary>
internal readonly record struct CVoter(ulong Id, nint Node, nint Text, int Weight)
{
    public static unsafe CVoter Create(Voter voter, Arena arena) =>
        new(voter.Id, (nint)arena.CopyText(voter.Node), (nint)arena.CopyText(voter.Text), voter.Weight);
}

/// <summary>The C layout of <c>struct ocf_vote_members</c>: a group's state and a pointer to its voters.</summary>
internal readonly record struct CVoteMembers(ulong OwnId, nint State, nint Voters, nint VoterCount)
{
    /// <summary>Copies the response into the arena's native memory, and returns a pointer for a C callback.</summary>
    public static unsafe CVoteMembers* Write(VotersTold response, Arena arena)
    {
        var voters = (nint)arena.Copy<CVoter>([.. response.Voters.Select(voter => CVoter.Create(voter, arena))]);
        return arena.Copy<CVoteMembers>(
            [new(response.Own, (nint)arena.CopyText(response.State), voters, response.Voters.Count)]);
    }
}

/// <summary>
/// The C layout of <c>struct ocf_vote_round</c>: a phase of a vote that is open, or the last phase of a decided vote.
/// The <c>Write</c> methods copy one into the arena's native memory, and return a pointer for a C callback.
/// </summary>
internal readonly unsafe record struct CVoteRound(
    ulong Number, int Phase, int Outcome, nint Text, nint State, ulong Expel, nint Applicant, nint Ballots,
    nint BallotCount)
{
    // The values of Outcome.
    private const int Open = 0, Approved = 1, Rejected = 2, NoQuorum = 3;

    public static CVoteRound* Write(VoteAsked asked, Arena arena) => Write(asked, Open, asked.Proposal.State, arena);

    public static CVoteRound* Write(VoteDecided decided, Arena arena)
    {
        var lastPhase = new VoteAsked(decided.Number, decided.Phase, decided.Proposal, decided.Votes);
        return Write(lastPhase, GetOutcome(decided), decided.State, arena);
    }

    private static int GetOutcome(VoteDecided decided)
    {
        if (decided.IsApproved) return Approved;
        return decided.LacksQuorum ? NoQuorum : Rejected;
    }

    private static CVoteRound* Write(VoteAsked phase, int outcome, string? state, Arena arena)
    {
        var ballots = phase.Votes.Select(
            vote => new CBallot(
                CVoter.Create(vote.Voter, arena), (nint)arena.CopyText(vote.Message), vote.Vote, vote.Source));
        var applicant = phase.Applicant is { } voter ? arena.Copy([CVoter.Create(voter, arena)]) : null;
        var round = new CVoteRound(
            phase.Number, phase.Phase, outcome, (nint)arena.CopyText(phase.Proposal.Text), (nint)arena.CopyText(state),
            phase.Proposal.Expel, (nint)applicant, (nint)arena.Copy<CBallot>([.. ballots]), phase.Votes.Count);
        return arena.Copy([round]);
    }

    private readonly record struct CBallot(CVoter Voter, nint Message, Vote Choice, VoteSource Source);
}
