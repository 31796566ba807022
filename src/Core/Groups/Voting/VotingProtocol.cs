using Ocf.Kernel;
using VoterSession = Ocf.Groups.Session<Ocf.Groups.VoterEntry>;

namespace Ocf.Groups;

/// <summary>
/// The state machine of one voting group (paper 4.3.4), modelled on the n-phase protocols of IBM's RSCT Group Services.
/// It runs inside the replicated state, for <see cref="GroupVoting"/>. One proposal is under way at a time. Its voters
/// are fixed when it is made, and a phase ends when each of them has voted, has missed the time limit (is tardy) or is
/// lost. Clients that apply to become voters wait in order of arrival, and come before any other proposal.
/// </summary>
/// <remarks>
/// The base class provides <c>Members</c>, one session for each client, and <c>Head</c>, the group-wide state. A
/// session's <c>Id</c> is the revision at which its client joined, and the session <c>IsOpen</c> until the client is
/// gone. <c>Head.Number</c> is the revision at which the current proposal was made, and <c>Head.Last</c> is the number
/// of the last one decided. A proposal's <c>Admit</c> and <c>Expel</c> are session ids, or zero for none.
/// <para>
/// A vote begins in <see cref="OnProposal"/> or <see cref="ProposeAdmission"/>. <see cref="BeginPhase"/> asks the
/// voters, and <see cref="OnBallot"/> records their answers. <see cref="TallyPhase"/> then begins another phase if a
/// voter wants one, or ends the vote through <see cref="ConcludeProposal"/>.
/// </para>
/// </remarks>
internal sealed class VotingProtocol(StateEditor state, string key)
    : SessionStateMachine<VotingHead, VoterEntry>(state, key)
{
    // The key of the state entry that holds the group's quorum rule, for which Head has no room. For the group
    // "votes/NAME" the key is "votes/#NAME". No group has that key, because no name begins with the separator '#'.
    private readonly string _quorumRuleKey = key.Insert(key.IndexOf('/') + 1, $"{StateTopic.Separator}");

    /// <summary>Whether the group has connected voters, and their nodes meet the group's quorum rule, if any.</summary>
    public override bool HasQuorum
    {
        get
        {
            var nodes = GetNodes(Voters.Where(voter => voter.IsOpen));
            return !nodes.IsEmpty && !FailsQuorumRule(nodes);
        }
    }

    protected override string EntryText => Head.State;

    /// <summary>
    /// The group's quorum rule; null if the cluster's quorum is enough. The rule is removed when the last client
    /// leaves.
    /// </summary>
    private VotingQuorum? QuorumRule => State.Find(_quorumRuleKey)?.Data.Unpack<VotingQuorum>();

    private IEnumerable<VoterSession> AdmittedMembers => Members.Where(member => !member.Data.IsApplicant);

    /// <summary>
    /// The admitted members with a weight. Those without one are subscribers, which only learn the results.
    /// </summary>
    private IEnumerable<VoterSession> Voters => AdmittedMembers.Where(member => member.Data.Weight > 0);

    /// <summary>
    /// The voters of the proposal under way: those that joined before it, without the one that it would expel. A lost
    /// voter keeps its weight until the result.
    /// </summary>
    private IEnumerable<VoterSession> ProposalVoters =>
        Voters.Where(voter => Head.Phase > 0 && voter.Id < Head.Number && voter.Id != Head.Proposal?.Expel);

    protected override void OnJoin(Payload data)
    {
        Invariant.That(Members.Count > 0 || QuorumRule is null);
        var joiningClient = data.Unpack<VoterEntry>();

        // The first client sets the quorum rule. A later one must name the same rule, or none.
        if (joiningClient.Quorum is { } requestedRule && Members.Count == 0)
            State.Put(_quorumRuleKey, "", requestedRule.Pack());
        if (joiningClient.Quorum is not null && !HasSameQuorumRule(joiningClient.Quorum))
        {
            Refuse(RefusalReason.OtherRules, "the group has another quorum rule");
            return;
        }

        // The admission rule, if any, makes the voters vote on each new voter. The first voter sets the rule, and every
        // later voter inherits it. firstVoter is null if there is no rule to inherit: the group has no voters yet, or
        // the client is a subscriber (has no weight), to which the rule does not apply.
        var firstVoter = joiningClient.Weight > 0 ? Voters.FirstOrDefault()?.Data : null;
        if (joiningClient.Admission is not null && firstVoter is not null
            && joiningClient.Admission != firstVoter.Admission)
        {
            Refuse(RefusalReason.OtherRules, "the group has another rule for admission");
            return;
        }

        var admission = (firstVoter ?? joiningClient).Admission;
        var needsAdmission = firstVoter?.Admission is not null;
        var member =
            AddSession(joiningClient with { Quorum = null, Admission = admission, IsApplicant = needsAdmission });
        Invariant.That(!ProposalVoters.Contains(member));

        // A new voter is announced to all members. A new subscriber only gets the list of voters itself.
        if (!needsAdmission) SendVoterList(member.Data.Weight > 0 ? AdmittedMembers : new[] { member });
    }

    protected override void OnRequest(VoterSession sender, Payload data)
    {
        Invariant.That(sender.IsOpen && sender.Call.Node == State.Caller.Node);
        var action = data.Unpack<VoterAct>();
        if (sender.Data.IsApplicant) Refuse(RefusalReason.NotAsked, "the group has not admitted this client yet");
        else if (action.Proposal is { } proposal) OnProposal(proposal, action);
        else if (action.Ballot is { } ballot) OnBallot(sender, ballot);
    }

    /// <summary>Marks a voter as tardy when its time limit for the current phase expires.</summary>
    protected override void OnTimer(VoterSession voter, bool areNodesOff)
    {
        Invariant.That(Head.Proposal is not null && IsVotePending(voter));
        voter.Data = voter.Data with { IsTardy = true };
    }

    /// <summary>
    /// Advances the group after a change: counts the finished phases, removes the clients that have left, and starts
    /// the vote on the next applicant.
    /// </summary>
    protected override void ApplyRules()
    {
        while (Head.Proposal is { } proposal && !ProposalVoters.Any(IsVotePending)) TallyPhase(proposal);
        RemoveDepartedMembers();
        while (Head.Proposal is null && Members.Find(member => member.Data.IsApplicant) is { } nextApplicant)
            ProposeAdmission(nextApplicant);
        Invariant.That((Head.Proposal is null) == (Head.Phase == 0));
        if (Members.Count == 0)
        {
            State.Remove(_quorumRuleKey);
        }
        else if (Head.Proposal is null)
        {
            // Update only between votes. Voters that join during a vote do not count in it, so they must not raise its
            // quorum either.
            UpdateDynamicQuorum();
        }
    }

    /// <summary>Removes the clients that are gone, except those whose weight counts in the vote under way.</summary>
    private void RemoveDepartedMembers()
    {
        var departedMembers = Members.FindAll(member => !member.IsOpen && !ProposalVoters.Contains(member));
        foreach (var member in departedMembers) RemoveSession(member);
        var hasVoterDeparted = departedMembers.Exists(member => member.Data is { Weight: > 0, IsApplicant: false });
        if (hasVoterDeparted) SendVoterList(AdmittedMembers);
    }

    /// <summary>Whether the group has a quorum rule of its own, and these nodes do not meet it.</summary>
    private bool FailsQuorumRule(NodeSet nodes) => QuorumRule is { } rule && !rule.IsMetBy(nodes);

    private bool HasSameQuorumRule(VotingQuorum requested) => QuorumRule is { } rule && rule.IsSameRuleAs(requested);

    /// <summary>
    /// Updates the quorum rule under dynamic voting. There, a quorum is a majority of the nodes that formed the last
    /// quorum, so the rule must remember which nodes have voters now.
    /// </summary>
    private void UpdateDynamicQuorum()
    {
        if (QuorumRule is not { } rule) return;
        var updated = rule.WithLastQuorum(GetNodes(Voters));
        if (updated != rule) State.Put(_quorumRuleKey, "", updated.Pack());
    }

    private static NodeSet GetNodes(IEnumerable<VoterSession> voters) =>
        voters.Aggregate(NodeSet.Empty, (nodes, voter) => nodes + voter.Call.Node);

    private static bool IsVotePending(VoterSession voter) =>
        voter.IsOpen && voter.Data is { Vote: null, IsTardy: false };

    /// <summary>Starts the vote on an applicant, or admits it at once if the group has no voters.</summary>
    private void ProposeAdmission(VoterSession applicant)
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
        BeginPhase(proposal, previousVotes: []);
    }

    private void Admit(VoterSession applicant)
    {
        Invariant.That(applicant.Data.IsApplicant && Head.Proposal is null);
        applicant.Data = applicant.Data with { IsApplicant = false };
        SendVoterList(AdmittedMembers);
    }

    /// <summary>Returns the applicant that the proposal would admit; null if there is none, or it has left.</summary>
    private VoterSession? FindApplicant(Proposal proposal) =>
        Members.Find(member => member.Id == proposal.Admit && member.IsOpen);

    /// <summary>Starts the vote on a client's proposal, or refuses the proposal.</summary>
    private void OnProposal(Proposal proposal, VoterAct action)
    {
        // A proposal carries the cluster's current nodes and their quorum votes. The group's quorum rule adopts them,
        // unless another proposal is under way.
        if (Head.Proposal is null)
        {
            var updatedRule = QuorumRule?.WithClusterVotes(action.Nodes, action.Votes);
            if (updatedRule is not null && updatedRule != QuorumRule)
                State.Put(_quorumRuleKey, "", updatedRule.Pack());
        }

        var eligibleVoters = Voters.Where(voter => voter.Id != proposal.Expel).ToArray();
        var availableWeight = eligibleVoters.Sum(voter => voter.Data.Weight);

        // The voters' total weight must reach both the proposal's Quorum (the least weight that must take part) and its
        // Needed (the weight that must approve). A proposal with a time limit is voted on, so it needs at least 1.
        var minWeight = proposal.Limit is null ? 0 : 1;
        var requiredWeight = Math.Max(Math.Max(proposal.Quorum, proposal.Needed), minWeight);
        if (Head.Proposal is not null)
        {
            Refuse(RefusalReason.Busy, $"the group votes on proposal {Head.Number}; try again after its result");
        }
        else if (proposal.Expel > 0 && !Voters.Any(voter => voter.Id == proposal.Expel))
        {
            Refuse(RefusalReason.Invalid, $"the group has no voter {proposal.Expel}");
        }
        else if (availableWeight < requiredWeight)
        {
            Refuse(RefusalReason.TooFewVoters,
                $"the voters have a weight of {availableWeight}, and {requiredWeight} is needed");
        }
        else if (FailsQuorumRule(GetNodes(eligibleVoters)))
        {
            Refuse(RefusalReason.TooFewVoters, "the nodes that have voters do not have the quorum of the group");
        }
        else
        {
            Invariant.That(Head.Phase == 0 && State.Revision > Head.Last);
            Head = Head with { Proposal = proposal, Number = State.Revision, Proposer = State.Caller };

            // A proposal without a time limit is approved at once, without votes.
            if (proposal.Limit is null) ConcludeProposal(proposal, votes: [], isApproved: true);
            else BeginPhase(proposal, previousVotes: []);
        }
    }

    private void OnBallot(VoterSession voter, Ballot ballot)
    {
        var isForCurrentPhase = (ballot.Number, ballot.Phase) == (Head.Number, Head.Phase);
        if (Head.Proposal is not { } proposal || !isForCurrentPhase
            || !ProposalVoters.Contains(voter) || !IsVotePending(voter))
        {
            Refuse(RefusalReason.NotAsked, "the vote is late, is a second one, or was not asked for");
            return;
        }

        Invariant.That(voter.Data.Weight > 0 && voter.Id < Head.Number);
        voter.Data = voter.Data with { Vote = ballot.Vote, Message = ballot.Message };
        SetTimer(voter, delay: null);
        // A ballot may amend the proposed state value, unless it rejects. Otherwise a voter that is outvoted would
        // decide what the others approve.
        if (ballot.Vote != Vote.Reject) proposal = proposal with { State = ballot.State ?? proposal.State };
        if (ballot.ApprovesByDefault is { } approves) proposal = proposal with { ApprovesByDefault = approves };
        Head = Head with { Proposal = proposal };
        SendAnswer(State.Caller, new VoteTaken(Head.Number, Head.Phase), isLast: true);
    }

    /// <summary>Starts the next phase: clears the votes, and asks each connected voter to vote in time.</summary>
    private void BeginPhase(Proposal proposal, CountedVote[] previousVotes)
    {
        Invariant.That(proposal.Limit is not null && (Head.Phase == 0) == (previousVotes.Length == 0));
        Head = Head with { Phase = Head.Phase + 1 };
        Voter? applicant = FindApplicant(proposal) is { } applicantSession ? ToVoter(applicantSession) : null;
        var voteRequest = new VoteAsked(Head.Number, Head.Phase, proposal, previousVotes, applicant);
        foreach (var voter in ProposalVoters)
        {
            voter.Data = voter.Data with { Vote = null, Message = "", IsTardy = false };
            if (!voter.IsOpen) continue;
            SendAnswer(voter.Call, voteRequest);
            SetTimer(voter, proposal.Limit);
        }
    }

    /// <summary>Counts the votes of a finished phase, and then begins another phase or decides the proposal.</summary>
    private void TallyPhase(Proposal proposal)
    {
        Invariant.That(Head.Phase > 0 && !ProposalVoters.Any(IsVotePending));
        var defaultVote = proposal.ApprovesByDefault ? Vote.Approve : Vote.Reject;
        CountedVote[] votes =
        [
            .. from voter in ProposalVoters
               let source = GetVoteSource(voter)
               select new CountedVote(ToVoter(voter), voter.Data.Vote ?? defaultVote, source, voter.Data.Message),
        ];
        var totalWeight = votes.Sum(vote => vote.Voter.Weight);

        // Approval needs a majority, or else the weight that the proposal names, or else all voters.
        var neededWithoutMajority = proposal.Needed > 0 ? proposal.Needed : totalWeight;
        var neededWeight = proposal.NeedsMajority ? totalWeight / 2 + 1 : neededWithoutMajority;
        Invariant.That(neededWeight > 0 && neededWeight <= totalWeight);
        var hasEnoughSupport =
            votes.Where(vote => vote.Vote != Vote.Reject).Sum(vote => vote.Voter.Weight) >= neededWeight;

        var survivingVoters = ProposalVoters.Where((_, index) => votes[index].Source != VoteSource.Lost);
        // A group can gain quorum only through new voters, so admitting them must not require quorum.
        var isAdmission = proposal.Admit != 0;
        var lacksQuorum = !isAdmission && FailsQuorumRule(GetNodes(survivingVoters));
        if (lacksQuorum)
        {
            ConcludeProposal(proposal, votes, isApproved: false, lacksQuorum);
            return;
        }

        // A vote of Continue supports the proposal, but asks for another phase.
        if (hasEnoughSupport && votes.Any(vote => vote.Vote == Vote.Continue)) BeginPhase(proposal, votes);
        else ConcludeProposal(proposal, votes, isApproved: hasEnoughSupport);
    }

    private static VoteSource GetVoteSource(VoterSession voter)
    {
        if (voter.Data.Vote is not null) return VoteSource.Cast;
        return voter.Data.IsTardy ? VoteSource.Tardy : VoteSource.Lost;
    }

    /// <summary>Announces the result, and carries out the admission or expulsion that the proposal asks for.</summary>
    private void ConcludeProposal(Proposal proposal, CountedVote[] votes, bool isApproved, bool lacksQuorum = false)
    {
        Invariant.That(Head.Proposal is not null && (votes.Length == 0) == (proposal.Limit is null));
        Invariant.That(!lacksQuorum || (!isApproved && QuorumRule is not null));
        var stateValue = isApproved ? proposal.State ?? Head.State : Head.State;
        var result = new VoteDecided(Head.Number, Head.Phase, proposal, votes, isApproved, stateValue, lacksQuorum);
        foreach (var member in AdmittedMembers) SendAnswer(member.Call, result);

        // An admission is proposed by the group itself, so no proposer waits for its result.
        if (proposal.Admit == 0) SendAnswer(Head.Proposer, result, isLast: true);
        // Reset the head to "no vote under way". It keeps only the state value and the number of this proposal.
        Head = new VotingHead(stateValue, Last: Head.Number);
        if (FindApplicant(proposal) is { } applicant)
        {
            if (isApproved) Admit(applicant);
            else RemoveSession(applicant, CreateAdmissionRefusal(votes));
        }

        if (!isApproved || Members.Find(member => member.Id == proposal.Expel) is not { } expelled) return;
        RemoveSession(expelled, new ProgramRefused(RefusalReason.Expelled, "the group has voted to expel this client"));
        SendVoterList(AdmittedMembers);
    }

    /// <summary>
    /// Builds the refusal for a rejected applicant. If only lost voters rejected it, the applicant may try again.
    /// </summary>
    private static ProgramRefused CreateAdmissionRefusal(CountedVote[] votes)
    {
        // Name the first rejecting voter that was not lost, if there is one. MinBy finds it, because false sorts first.
        var (voter, _, source, message) =
            votes.Where(vote => vote.Vote == Vote.Reject).MinBy(vote => vote.Source == VoteSource.Lost);
        Invariant.That(source == VoteSource.Cast || message == "");
        var reason = $"the group has not admitted this client: a voter on {voter.Node} " + source switch
        {
            VoteSource.Tardy => "has not voted in time",
            VoteSource.Lost => "was lost",
            _ => message == "" ? "rejects it" : $"rejects it: {message}",
        };
        return new ProgramRefused(
            source == VoteSource.Lost ? RefusalReason.TryAgain : RefusalReason.NotAdmitted, reason);
    }

    private void SendVoterList(IEnumerable<VoterSession> members)
    {
        Voter[] voters = [.. Voters.Select(ToVoter)];
        foreach (var member in members)
            SendAnswer(member.Call, new VotersTold(member.Id, voters, Head.State, Head.Last));
    }

    private Voter ToVoter(VoterSession voter) =>
        new(voter.Id, State.GetNodeName(voter.Call.Node), voter.Data.Text, voter.Data.Weight);
}
