using Ocf.Kernel;
using VoterSession = Ocf.Groups.Session<Ocf.Groups.VoterEntry>;

namespace Ocf.Groups;

/// <summary>
/// The state machine of one voting group (paper 4.3.4), modelled on the n-phase protocols of IBM's RSCT Group Services.
/// It runs inside the replicated state, for <see cref="GroupVoting"/>. One proposal is under way at a time. Its voters
/// are fixed when it is made, and a phase ends when each of them has voted, has missed the time limit (is tardy) or is
/// lost. Clients that apply to become voters wait in order of arrival, and come before any other proposal.
/// </summary>
internal sealed class VotingProtocol(StateEditor state, string key) : Gathering<VotingHead, VoterEntry>(state, key)
{
    // The key of the quorum rule, which has its own entry because the head has no room for it. The key cannot collide
    // with a group's, because no name begins with the separator.
    private readonly string _ruleKey = key.Insert(key.IndexOf('/') + 1, $"{StateTopic.Separator}");

    public override bool HasQuorum
    {
        get
        {
            var nodes = NodesOf(Voters.Where(voter => voter.IsOpen));
            return !nodes.IsEmpty && Quorum?.IsMetBy(nodes) != false;
        }
    }

    protected override string Value => Head.State;

    /// <summary>
    /// The group's quorum rule; null if the cluster's quorum is enough. The rule is removed when the last client
    /// leaves.
    /// </summary>
    private VotingQuorum? Quorum => State.Find(_ruleKey)?.Data.Unpack<VotingQuorum>();

    private IEnumerable<VoterSession> Admitted => Members.Where(member => !member.Data.IsApplicant);

    /// <summary>
    /// The admitted members with a weight. Those without one are subscribers, which only learn the results.
    /// </summary>
    private IEnumerable<VoterSession> Voters => Admitted.Where(member => member.Data.Weight > 0);

    /// <summary>
    /// The voters of the proposal under way: those that joined before it, without the one that it would expel. A lost
    /// voter keeps its weight until the result.
    /// </summary>
    private IEnumerable<VoterSession> Electorate =>
        Voters.Where(voter => Head.Phase > 0 && voter.Id < Head.Number && voter.Id != Head.Proposal?.Expel);

    protected override void OnJoin(Payload data)
    {
        Invariant.That(Members.Count > 0 || Quorum is null);
        var voter = data.Unpack<VoterEntry>();
        if (voter.Quorum is { } named && Members.Count == 0) State.Put(_ruleKey, "", named.Pack());
        if (voter.Quorum is not null && Quorum?.IsMeantBy(voter.Quorum) != true)
        {
            Refuse(RefusalReason.OtherRules, "the group has another quorum rule");
            return;
        }

        // The first voter sets the admission rule, and every later voter inherits it.
        var first = voter.Weight > 0 ? Voters.FirstOrDefault()?.Data : null;
        if (voter.Admission is not null && first is not null && voter.Admission != first.Admission)
        {
            Refuse(RefusalReason.OtherRules, "the group has another rule for admission");
            return;
        }

        var admission = (first ?? voter).Admission;
        var applies = first?.Admission is not null;
        var member = Add(voter with { Quorum = null, Admission = admission, IsApplicant = applies });
        Invariant.That(!Electorate.Contains(member));

        // A new voter is announced to all members. A new subscriber only gets the list of voters itself.
        if (!applies) NotifyVoters(member.Data.Weight > 0 ? Admitted : new[] { member });
    }

    protected override void OnAct(VoterSession member, Payload data)
    {
        Invariant.That(member.IsOpen && member.Call.Node == State.Caller.Node);
        var act = data.Unpack<VoterAct>();
        if (member.Data.IsApplicant) Refuse(RefusalReason.NotAsked, "the group has not admitted this client yet");
        else if (act.Proposal is { } proposal) OnProposal(proposal, act);
        else if (act.Ballot is { } ballot) OnBallot(member, ballot);
    }

    protected override void OnTimer(VoterSession member, bool areNodesOff)
    {
        Invariant.That(Head.Proposal is not null && IsAwaited(member));
        member.Data = member.Data with { IsTardy = true };
    }

    /// <summary>
    /// Advances the group after a change: counts the finished phases, removes the clients that have left, and starts
    /// the vote on the next applicant.
    /// </summary>
    protected override void Settle()
    {
        while (Head.Proposal is { } proposal && !Electorate.Any(IsAwaited)) Tally(proposal);
        var gone = Members.FindAll(member => !member.IsOpen && !Electorate.Contains(member));
        foreach (var member in gone) Remove(member);
        if (gone.Exists(member => member.Data is { Weight: > 0, IsApplicant: false })) NotifyVoters(Admitted);
        while (Head.Proposal is null && Members.Find(member => member.Data.IsApplicant) is { } next) Consider(next);
        Invariant.That((Head.Proposal is null) == (Head.Phase == 0));
        if (Members.Count == 0) State.Remove(_ruleKey);
        // Voters that join during a vote do not count in it, so they must not raise its quorum either.
        else if (Head.Proposal is null) UpdateDynamicQuorum();
    }

    /// <summary>Stores the nodes that have voters as the basis of dynamic voting, if that changes the rule.</summary>
    private void UpdateDynamicQuorum()
    {
        if (Quorum is not { } rule) return;
        var updated = rule.With(NodesOf(Voters));
        if (updated != rule) State.Put(_ruleKey, "", updated.Pack());
    }

    private static NodeSet NodesOf(IEnumerable<VoterSession> voters) =>
        voters.Aggregate(NodeSet.Empty, (nodes, voter) => nodes + voter.Call.Node);

    private static bool IsAwaited(VoterSession voter) => voter.IsOpen && voter.Data is { Vote: null, IsTardy: false };

    /// <summary>Starts the vote on an applicant, or admits it at once if the group has no voters.</summary>
    private void Consider(VoterSession applicant)
    {
        Invariant.That(applicant is { IsOpen: true, Data.Admission: not null } && Voters.All(voter => voter.IsOpen));
        if (!Voters.Any())
        {
            Admit(applicant);
            return;
        }

        Invariant.That(State.Revision > Head.Last && Voters.All(voter => voter.Id < State.Revision));
        var (limit, approvesByDefault, needsMajority) = applicant.Data.Admission;
        var proposal = new Proposal(
            applicant.Data.Text, limit, State: null, approvesByDefault, needsMajority, Admit: applicant.Id);
        Head = Head with { Proposal = proposal, Number = State.Revision };
        BeginPhase(proposal, before: []);
    }

    private void Admit(VoterSession applicant)
    {
        Invariant.That(applicant.Data.IsApplicant && Head.Proposal is null);
        applicant.Data = applicant.Data with { IsApplicant = false };
        NotifyVoters(Admitted);
    }

    private VoterSession? ApplicantOf(Proposal proposal) =>
        Members.Find(member => member.Id == proposal.Admit && member.IsOpen);

    private void OnProposal(Proposal proposal, VoterAct act)
    {
        // A proposal brings the cluster's current members and votes, which the quorum rule adopts between votes.
        if (Head.Proposal is null && Quorum?.CountingBy(act.Nodes, act.Votes) is { } next && next != Quorum)
            State.Put(_ruleKey, "", next.Pack());
        var weight = Voters.Where(voter => voter.Id != proposal.Expel).Sum(voter => voter.Data.Weight);

        // A proposal that is put to the vote needs at least one voter.
        var least = Math.Max(Math.Max(proposal.Quorum, proposal.Needed), proposal.Limit is null ? 0 : 1);
        if (Head.Proposal is not null)
        {
            Refuse(RefusalReason.Busy, $"the group votes on proposal {Head.Number}; try again after its result");
        }
        else if (proposal.Expel > 0 && !Voters.Any(voter => voter.Id == proposal.Expel))
        {
            Refuse(RefusalReason.Invalid, $"the group has no voter {proposal.Expel}");
        }
        else if (weight < least)
        {
            Refuse(RefusalReason.TooFewVoters, $"the voters have a weight of {weight}, and {least} is needed");
        }
        else if (Quorum?.IsMetBy(NodesOf(Voters.Where(voter => voter.Id != proposal.Expel))) == false)
        {
            Refuse(RefusalReason.TooFewVoters, "the nodes that have voters do not have the quorum of the group");
        }
        else
        {
            Invariant.That(Head.Phase == 0 && State.Revision > Head.Last);
            Head = Head with { Proposal = proposal, Number = State.Revision, Proposer = State.Caller };

            // A proposal without a time limit is approved at once, without votes.
            if (proposal.Limit is null) Decide(proposal, votes: [], isApproved: true);
            else BeginPhase(proposal, before: []);
        }
    }

    private void OnBallot(VoterSession voter, Ballot ballot)
    {
        if (Head.Proposal is not { } proposal || (ballot.Number, ballot.Phase) != (Head.Number, Head.Phase)
            || !Electorate.Contains(voter) || !IsAwaited(voter))
        {
            Refuse(RefusalReason.NotAsked, "the vote is late, is a second one, or was not asked for");
            return;
        }

        Invariant.That(voter.Data.Weight > 0 && voter.Id < Head.Number);
        voter.Data = voter.Data with { Vote = ballot.Vote, Message = ballot.Message };
        SetTimer(voter, delay: null);
        // A voter that is outvoted must not decide what the others approve.
        if (ballot.Vote != Vote.Reject) proposal = proposal with { State = ballot.State ?? proposal.State };
        if (ballot.ApprovesByDefault is { } approves) proposal = proposal with { ApprovesByDefault = approves };
        Head = Head with { Proposal = proposal };
        Send(State.Caller, new VoteTaken(Head.Number, Head.Phase), isLast: true);
    }

    private void BeginPhase(Proposal proposal, CountedVote[] before)
    {
        Invariant.That(proposal.Limit is not null && (Head.Phase == 0) == (before.Length == 0));
        Head = Head with { Phase = Head.Phase + 1 };
        Voter? applicant = ApplicantOf(proposal) is { } known ? ToVoter(known) : null;
        var asked = new VoteAsked(Head.Number, Head.Phase, proposal, before, applicant);
        foreach (var voter in Electorate)
        {
            voter.Data = voter.Data with { Vote = null, Message = "", IsTardy = false };
            if (!voter.IsOpen) continue;
            Send(voter.Call, asked);
            SetTimer(voter, proposal.Limit);
        }
    }

    /// <summary>Counts the votes of a finished phase, and then begins another phase or decides the proposal.</summary>
    private void Tally(Proposal proposal)
    {
        Invariant.That(Head.Phase > 0 && !Electorate.Any(IsAwaited));
        var byDefault = proposal.ApprovesByDefault ? Vote.Approve : Vote.Reject;
        CountedVote[] votes =
        [
            .. from voter in Electorate
               let source = GetVoteSource(voter)
               select new CountedVote(ToVoter(voter), voter.Data.Vote ?? byDefault, source, voter.Data.Message),
        ];
        var all = votes.Sum(vote => vote.Voter.Weight);
        var neededWithoutMajority = proposal.Needed > 0 ? proposal.Needed : all;
        var needed = proposal.NeedsMajority ? all / 2 + 1 : neededWithoutMajority;
        Invariant.That(needed > 0 && needed <= all);
        var isEnough = votes.Where(vote => vote.Vote != Vote.Reject).Sum(vote => vote.Voter.Weight) >= needed;
        var counted = Electorate.Where((_, index) => votes[index].Source != VoteSource.Lost);
        // A group can gain quorum only through new voters, so admitting them must not require quorum.
        var lacksQuorum = proposal.Admit == 0 && Quorum?.IsMetBy(NodesOf(counted)) == false;
        if (lacksQuorum) Decide(proposal, votes, isApproved: false, lacksQuorum);
        else if (isEnough && votes.Any(vote => vote.Vote == Vote.Continue)) BeginPhase(proposal, votes);
        else Decide(proposal, votes, isEnough);
    }

    private static VoteSource GetVoteSource(VoterSession voter)
    {
        if (voter.Data.Vote is not null) return VoteSource.Cast;
        return voter.Data.IsTardy ? VoteSource.Tardy : VoteSource.Lost;
    }

    /// <summary>Announces the result, and carries out the admission or expulsion that the proposal asks for.</summary>
    private void Decide(Proposal proposal, CountedVote[] votes, bool isApproved, bool lacksQuorum = false)
    {
        Invariant.That(Head.Proposal is not null && (votes.Length == 0) == (proposal.Limit is null));
        Invariant.That(!lacksQuorum || (!isApproved && Quorum is not null));
        var value = isApproved ? proposal.State ?? Head.State : Head.State;
        var decided = new VoteDecided(Head.Number, Head.Phase, proposal, votes, isApproved, value, lacksQuorum);
        foreach (var member in Admitted) Send(member.Call, decided);
        if (proposal.Admit == 0) Send(Head.Proposer, decided, isLast: true);
        Head = new VotingHead(value, Head.Number);
        if (ApplicantOf(proposal) is { } applicant)
        {
            if (isApproved) Admit(applicant);
            else Remove(applicant, RefusalBy(votes));
        }

        if (!isApproved || Members.Find(member => member.Id == proposal.Expel) is not { } expelled) return;
        Remove(expelled, new ProgramRefused(RefusalReason.Expelled, "the group has voted to expel this client"));
        NotifyVoters(Admitted);
    }

    /// <summary>
    /// Builds the refusal for a rejected applicant. If only lost voters rejected it, the applicant may try again.
    /// </summary>
    private static ProgramRefused RefusalBy(CountedVote[] votes)
    {
        // Name the first rejecting voter that was not lost, if there is one.
        var (voter, _, source, message) =
            votes.Where(vote => vote.Vote == Vote.Reject).MinBy(vote => vote.Source == VoteSource.Lost);
        Invariant.That(source == VoteSource.Cast || message == "");
        var why = $"the group has not admitted this client: a voter on {voter.Node} " + source switch
        {
            VoteSource.Tardy => "has not voted in time",
            VoteSource.Lost => "was lost",
            _ => message == "" ? "rejects it" : $"rejects it: {message}",
        };
        return new ProgramRefused(source == VoteSource.Lost ? RefusalReason.TryAgain : RefusalReason.NotAdmitted, why);
    }

    private void NotifyVoters(IEnumerable<VoterSession> members)
    {
        Voter[] voters = [.. Voters.Select(ToVoter)];
        foreach (var member in members) Send(member.Call, new VotersTold(member.Id, voters, Head.State, Head.Last));
    }

    private Voter ToVoter(VoterSession voter) =>
        new(voter.Id, State.NameOf(voter.Call.Node), voter.Data.Text, voter.Data.Weight);
}
