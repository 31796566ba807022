using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S10: all clients of a voting group receive the same results in the same order, without gaps, and each result
/// follows from the votes cast. A group with the majority quorum rule approves nothing without a majority. In a group
/// with admission, a client becomes a voter only by a vote, or if it is the only one.
/// </summary>
internal sealed class VoteAgreement(IProgramTruth truth) : ClientChecker<VoteAgreement.Member>(truth)
{
    private readonly IProgramTruth _truth = truth;

    // Each result as the first client received it, with the number of the result before it. The key includes the group,
    // because the loss of a node can start admissions with the same number in several groups.
    private readonly Dictionary<(string Group, ulong Number), (VoteDecided Result, ulong Before)> _results = [];
    private readonly Dictionary<(string Group, ulong Number, int Phase), VoteAsked> _phases = [];
    private readonly HashSet<(ulong Voter, ulong Number, int Phase, Vote Vote)> _cast = [];

    protected override Member? Begin(Message first) => first is JoinVoting join ? new Member(join) : null;

    protected override string? Awaited(Member client)
    {
        if (client.Id == 0) return "the answer to its join";
        return client.Open > 0 ? $"the result of proposal {client.Open}" : null;
    }

    protected override string? Judge(Member client, Message what)
    {
        switch (what)
        {
            case VotersTold response when client.Id == 0:
                client.Id = response.Own;
                client.Last = response.Last;
                client.State = response.State;
                client.Voters = [.. response.Voters.Select(voter => voter.Id)];
                return null;
            case VotersTold response when client.Admits:
                return Judge(client, response);
            case CastVote { Ballot: var ballot }:
                _cast.Add((client.Id, ballot.Number, ballot.Phase, ballot.Vote));
                return null;
            case VoteTaken taken:
                if (client.AcceptedVote == taken) return $"has voted twice in one phase of proposal {taken.Number}";
                client.AcceptedVote = taken;
                return null;
            case VoteAsked asked:
                return Judge(client, asked);
            // A proposer receives its result twice, so ignore the duplicate.
            case VoteDecided decided when decided.Number != client.Last:
                return Judge(client, decided);
            default:
                return null;
        }
    }

    private static Vote Count(Proposal proposal, IReadOnlyList<CountedVote> votes)
    {
        var against = votes.Where(each => each.Vote == Vote.Reject).Sum(each => each.Voter.Weight);
        var rest = votes.Sum(each => each.Voter.Weight) - against;
        bool isRejected;
        if (proposal.NeedsMajority) isRejected = rest <= against;
        else if (proposal.Needed > 0) isRejected = rest < proposal.Needed;
        else isRejected = against > 0;
        if (isRejected) return Vote.Reject;
        return votes.Any(each => each.Vote == Vote.Continue) ? Vote.Continue : Vote.Approve;
    }

    /// <summary>Checks that a changed list of voters adds only the voter that the group has admitted.</summary>
    private static string? Judge(Member client, VotersTold response)
    {
        var known = client.Voters;
        client.Voters = [.. response.Voters.Select(voter => voter.Id)];
        var stranger = client.Voters.Except(known).FirstOrDefault(voter => voter != client.Admitted);
        return stranger == 0 || (known.Length == 0 && client.Voters.Length == 1)
            ? null
            : $"is told of voter {stranger}, which the group has not admitted";
    }

    /// <summary>Checks a request to vote, and the votes of the previous phase that come with it.</summary>
    private string? Judge(Member client, VoteAsked asked)
    {
        var (number, phase, proposal, votes, _) = asked;
        if (client.Open != (phase == 1 ? 0 : number)) return $"is asked about {number} during proposal {client.Open}";
        client.Open = number;
        if (!Agrees(_phases, (client.Group, number, phase), asked))
            return $"is asked something else about {number} than others are";
        return phase == 1 ? null : Judge(client, new VoteTaken(number, phase - 1), proposal, votes, Vote.Continue);
    }

    /// <summary>
    /// Checks the result of a proposal against the other clients' results, the quorum rule and the votes.
    /// </summary>
    private string? Judge(Member client, VoteDecided decided)
    {
        var (number, phase, proposal, votes, isApproved, state, lacksQuorum) = decided;
        if (!Agrees(_results, (client.Group, number), (decided, client.Last)))
            return $"is told another result of proposal {number} than others are, or after another one";
        var expectedState = isApproved ? proposal.State ?? client.State : client.State;
        if (state != expectedState)
            return $"is told the state value '{state}', which proposal {number} has not made";
        if (client.Open > 0 && votes.All(each => each.Voter.Id != client.Id))
            return $"was asked about proposal {client.Open}, and is not counted";
        client.Last = number;
        client.State = state;
        client.Open = 0;
        client.Admitted = isApproved ? proposal.Admit : 0;
        if (proposal.Limit is null) return null;
        var needsMajority = client.NeedsMajority && proposal.Admit == 0;
        var isQuorumWrong = needsMajority ? !IsCountedRightly(votes, !lacksQuorum) : lacksQuorum;
        if (isQuorumWrong || (lacksQuorum && isApproved))
            return $"is told a result of proposal {number} against the quorum rule of its group";
        var reported = isApproved ? Vote.Approve : Vote.Reject;
        // Without quorum the result need not follow from the tally, so only the single votes are checked.
        var outcome = lacksQuorum ? Count(proposal, votes) : reported;
        return Judge(client, new VoteTaken(number, phase), proposal, votes, outcome);
    }

    private bool IsCountedRightly(IReadOnlyList<CountedVote> votes, bool hasQuorum) =>
        HasMajority(Cluster, votes) == hasQuorum
        || VotesInTransitionExemption.ExcusesCount(_truth, file => HasMajority(file, votes) == hasQuorum);

    /// <summary>Returns whether the nodes with a voter that was not lost outweigh the other nodes.</summary>
    private static bool HasMajority(ClusterConfiguration cluster, IReadOnlyList<CountedVote> votes) =>
        cluster.Nodes.Sum(node => votes.Any(each => each.Voter.Node == node.Name && each.Source != VoteSource.Lost)
            ? node.Votes
            : -node.Votes) > 0;

    /// <summary>
    /// Checks that each counted vote was cast or is the default, and that they add up to the outcome.
    /// </summary>
    private string? Judge(
        Member client, VoteTaken phase, Proposal proposal, IReadOnlyList<CountedVote> votes, Vote outcome)
    {
        foreach (var (voter, vote, source, _) in votes)
        {
            var isCast = source == VoteSource.Cast;
            var isRight = isCast
                ? _cast.Contains((voter.Id, phase.Number, phase.Phase, vote))
                : vote == (proposal.ApprovesByDefault ? Vote.Approve : Vote.Reject);
            if (!isRight || (voter.Id == client.Id && isCast != (client.AcceptedVote == phase)))
                return $"is told a vote of voter {voter.Id} on proposal {phase.Number} that this voter has not given";
        }

        return Count(proposal, votes) == outcome ? null : $"is told '{outcome}' against the votes on {phase.Number}";
    }

    internal sealed class Member(JoinVoting join)
    {
        /// <summary>The client's voter id; zero until its join is answered.</summary>
        public ulong Id { get; set; }

        public bool NeedsMajority => join.Quorum == GroupQuorumRule.Majority;

        public bool Admits => join.Admission is not null;

        public string Group => join.Group;

        public ulong[] Voters { get; set; } = [];

        /// <summary>The applicant that the last result admitted; zero for none.</summary>
        public ulong Admitted { get; set; }

        /// <summary>The last proposal whose result it knows.</summary>
        public ulong Last { get; set; }

        /// <summary>The proposal that the client has been asked to vote on since that result; zero for none.</summary>
        public ulong Open { get; set; }

        public string State { get; set; } = "";

        public VoteTaken? AcceptedVote { get; set; }
    }
}
