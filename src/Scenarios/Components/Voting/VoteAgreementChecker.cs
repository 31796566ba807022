using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S10 (vote-agreement): all clients of a voting group receive the same results in the same order,
/// without gaps, and each result follows from the votes cast. A group with the majority quorum rule approves nothing
/// without a majority. In a group with admission, a client becomes a voter only by a vote, or if it is the only one.
/// </summary>
/// <remarks>
/// A client joins, and receives the voters (<c>VotersTold</c>). In each phase of a proposal it is asked to vote
/// (<c>VoteAsked</c>), votes (<c>CastVote</c>), and receives a confirmation (<c>VoteTaken</c>). If the votes add up to
/// "continue", another phase follows. Otherwise all clients receive the result (<c>VoteDecided</c>). A <c>VoteTaken</c>
/// is just a proposal number and a phase, so the checker also uses it to identify a phase.
/// </remarks>
internal sealed class VoteAgreementChecker(IProgramTruth truth) : ClientChecker<VoteAgreementChecker.Member>(truth)
{
    private readonly IProgramTruth _truth = truth;

    // Each result as the first client received it, with the number of the result before it. The key includes the group,
    // because the loss of a node can start admissions with the same number in several groups.
    private readonly Dictionary<(string Group, ulong Number), (VoteDecided Result, ulong Before)> _results = [];

    // The request of each phase, as the first client received it.
    private readonly Dictionary<(string Group, ulong Number, int Phase), VoteAsked> _phases = [];

    // Every vote that a client has sent, whether or not it was counted.
    private readonly HashSet<(ulong Voter, ulong Number, int Phase, Vote Vote)> _castVotes = [];

    protected override Member? CreateClientState(Message firstMessage) =>
        firstMessage is JoinVoting join ? new Member(join) : null;

    protected override string? DescribeAwaitedAnswer(Member client)
    {
        if (client.Id == 0) return "the answer to its join";
        return client.OpenProposal > 0 ? $"the result of proposal {client.OpenProposal}" : null;
    }

    protected override string? CheckMessage(Member client, Message exchanged)
    {
        switch (exchanged)
        {
            case VotersTold response when client.Id == 0:
                // The answer to the client's join: its own voter id, and the group's last proposal and state so far.
                client.Id = response.Own;
                client.LastProposal = response.Last;
                client.State = response.State;
                client.Voters = [.. response.Voters.Select(voter => voter.Id)];
                return null;
            case VotersTold response when client.RequiresAdmission:
                return CheckNewVoters(client, response);
            case CastVote { Ballot: var ballot }:
                _castVotes.Add((client.Id, ballot.Number, ballot.Phase, ballot.Vote));
                return null;
            case VoteTaken taken:
                if (client.AcceptedVote == taken) return $"has voted twice in one phase of proposal {taken.Number}";
                client.AcceptedVote = taken;
                return null;
            case VoteAsked request:
                return CheckVoteRequest(client, request);
            // A proposer receives its result twice, so ignore the duplicate.
            case VoteDecided decided when decided.Number != client.LastProposal:
                return CheckResult(client, decided);
            default:
                return null;
        }
    }

    private static Vote TallyVotes(Proposal proposal, IReadOnlyList<CountedVote> votes)
    {
        var weightAgainst = votes.Where(each => each.Vote == Vote.Reject).Sum(each => each.Voter.Weight);
        var weightNotAgainst = votes.Sum(each => each.Voter.Weight) - weightAgainst;
        bool isRejected;
        // The proposal needs a majority of the weight, or a fixed weight (Needed), or else all voters.
        if (proposal.NeedsMajority) isRejected = weightNotAgainst <= weightAgainst;
        else if (proposal.Needed > 0) isRejected = weightNotAgainst < proposal.Needed;
        else isRejected = weightAgainst > 0;
        if (isRejected) return Vote.Reject;
        return votes.Any(each => each.Vote == Vote.Continue) ? Vote.Continue : Vote.Approve;
    }

    /// <summary>Checks that a changed list of voters adds only the voter that the group has admitted.</summary>
    private static string? CheckNewVoters(Member client, VotersTold response)
    {
        var previousVoters = client.Voters;
        client.Voters = [.. response.Voters.Select(voter => voter.Id)];
        var unadmittedVoter =
            client.Voters.Except(previousVoters).FirstOrDefault(voter => voter != client.AdmittedVoter);
        // Zero means that there is no such voter. The first voter of an empty group needs no admission.
        var isFirstVoter = previousVoters.Length == 0 && client.Voters.Length == 1;
        return unadmittedVoter == 0 || isFirstVoter
            ? null
            : $"is told of voter {unadmittedVoter}, which the group has not admitted";
    }

    /// <summary>Checks a request to vote, and the votes of the previous phase that come with it.</summary>
    private string? CheckVoteRequest(Member client, VoteAsked request)
    {
        var (number, phase, proposal, votes, _) = request;
        // The first phase may begin only while no proposal is open. A later phase must belong to the open one.
        var expectedOpenProposal = phase == 1 ? 0 : number;
        if (client.OpenProposal != expectedOpenProposal)
            return $"is asked about {number} during proposal {client.OpenProposal}";
        client.OpenProposal = number;
        if (!MatchesFirstSeen(_phases, (client.Group, number, phase), request))
            return $"is asked something else about {number} than others are";
        return phase == 1
            ? null
            : CheckCountedVotes(client, new VoteTaken(number, phase - 1), proposal, votes, Vote.Continue);
    }

    /// <summary>
    /// Checks the result of a proposal against the other clients' results, the quorum rule and the votes.
    /// </summary>
    private string? CheckResult(Member client, VoteDecided decided)
    {
        var (number, phase, proposal, votes, isApproved, state, lacksQuorum) = decided;
        if (!MatchesFirstSeen(_results, (client.Group, number), (decided, client.LastProposal)))
            return $"is told another result of proposal {number} than others are, or after another one";
        var expectedState = isApproved ? proposal.State ?? client.State : client.State;
        if (state != expectedState)
            return $"is told the state value '{state}', which proposal {number} has not made";
        if (client.OpenProposal > 0 && votes.All(each => each.Voter.Id != client.Id))
            return $"was asked about proposal {client.OpenProposal}, and is not counted";
        client.LastProposal = number;
        client.State = state;
        client.OpenProposal = 0;
        client.AdmittedVoter = isApproved ? proposal.Admit : 0;

        // A proposal without a time limit is approved at once, so there are no votes to check.
        if (proposal.Limit is null) return null;

        // The majority rule does not apply to the admission of a voter. Without that rule, quorum is never lacking.
        var needsMajority = client.NeedsMajority && proposal.Admit == 0;
        var isQuorumWrong = needsMajority ? !IsQuorumCorrect(votes, !lacksQuorum) : lacksQuorum;
        if (isQuorumWrong || (lacksQuorum && isApproved))
            return $"is told a result of proposal {number} against the quorum rule of its group";
        var reported = isApproved ? Vote.Approve : Vote.Reject;
        // Without quorum the result need not follow from the tally. Passing the tally itself as the outcome leaves only
        // the single votes to be checked.
        var outcome = lacksQuorum ? TallyVotes(proposal, votes) : reported;
        return CheckCountedVotes(client, new VoteTaken(number, phase), proposal, votes, outcome);
    }

    /// <summary>
    /// Whether the reported quorum matches the votes. While the nodes' votes are being reconfigured, an exemption also
    /// accepts a count that is correct by another configuration of this run.
    /// </summary>
    private bool IsQuorumCorrect(IReadOnlyList<CountedVote> votes, bool hasQuorum) =>
        HasMajority(Cluster, votes) == hasQuorum
        || VotesInTransitionExemption.ExcusesCount(_truth, file => HasMajority(file, votes) == hasQuorum);

    /// <summary>
    /// Returns whether the nodes that still have a voter outweigh the other nodes. Each node adds its votes to the sum
    /// if it has a voter that was not lost, and subtracts them otherwise.
    /// </summary>
    private static bool HasMajority(ClusterConfiguration cluster, IReadOnlyList<CountedVote> votes)
    {
        return cluster.Nodes.Sum(node => HasVoter(node.Name) ? node.Votes : -node.Votes) > 0;

        bool HasVoter(string nodeName) =>
            votes.Any(each => each.Voter.Node == nodeName && each.Source != VoteSource.Lost);
    }

    /// <summary>
    /// Checks that each counted vote was cast or is the default, and that they add up to the outcome.
    /// </summary>
    private string? CheckCountedVotes(
        Member client, VoteTaken phase, Proposal proposal, IReadOnlyList<CountedVote> votes, Vote outcome)
    {
        foreach (var (voter, vote, source, _) in votes)
        {
            var isCast = source == VoteSource.Cast;
            var isCastOrDefault = isCast
                ? _castVotes.Contains((voter.Id, phase.Number, phase.Phase, vote))
                : vote == (proposal.ApprovesByDefault ? Vote.Approve : Vote.Reject);
            // The client's own vote must be counted as cast exactly if the group has confirmed it in this phase.
            var isOwnVoteMiscounted = voter.Id == client.Id && isCast != (client.AcceptedVote == phase);
            if (!isCastOrDefault || isOwnVoteMiscounted)
                return $"is told a vote of voter {voter.Id} on proposal {phase.Number} that this voter has not given";
        }

        return TallyVotes(proposal, votes) == outcome
            ? null
            : $"is told '{outcome}' against the votes on {phase.Number}";
    }

    /// <summary>What the checker knows about one client of a voting group.</summary>
    internal sealed class Member(JoinVoting join)
    {
        /// <summary>The client's voter id; zero until its join is answered.</summary>
        public ulong Id { get; set; }

        public bool NeedsMajority => join.Quorum == GroupQuorumRule.Majority;

        public bool RequiresAdmission => join.Admission is not null;

        public string Group => join.Group;

        public ulong[] Voters { get; set; } = [];

        /// <summary>The applicant that the last result admitted; zero for none.</summary>
        public ulong AdmittedVoter { get; set; }

        /// <summary>The last proposal whose result it knows.</summary>
        public ulong LastProposal { get; set; }

        /// <summary>The proposal that the client has been asked to vote on since that result; zero for none.</summary>
        public ulong OpenProposal { get; set; }

        /// <summary>The group's state value, which an approved proposal may replace.</summary>
        public string State { get; set; } = "";

        /// <summary>The proposal and phase of the client's last confirmed vote; null before the first.</summary>
        public VoteTaken? AcceptedVote { get; set; }
    }
}
