using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients in voting groups, which make proposals under every rule, and vote in time, late, twice or
/// never. In groups 2 and higher, the existing voters decide whether to admit each new voter.
/// </summary>
internal sealed class VoterWorkload(IClientEnvironment stage, Workload workload) : ClientWorkload(stage, workload)
{
    private static readonly TimeSpan VoteTimeLimit = TimeSpan.FromSeconds(1);

    protected override void StartClient(NodeId node, RandomSource random)
    {
        var member = new Member(this, node, random);
        // Each key of the workload stands for one group.
        var group = random.Below(KeyCount);
        // Even and odd groups have different rules, and groups 0 and 1 admit every client without a vote.
        var isEvenGroup = group % 2 == 0;
        var quorum = isEvenGroup ? GroupQuorumRule.None : GroupQuorumRule.Majority;
        var admission = group < 2
            ? null
            : new Admission(VoteTimeLimit, ApprovesByDefault: isEvenGroup, NeedsMajority: !isEvenGroup);
        var weight = (int)random.Below(4);
        member.Join(new JoinVoting($"g{group}", Text: "", weight, quorum, Admission: admission));
    }

    /// <summary>A voter. In each turn it answers the open request for its vote, or sometimes proposes.</summary>
    private sealed class Member(VoterWorkload workload, NodeId node, RandomSource random)
        : CheckedClient(workload, node, random)
    {
        private IReadOnlyList<Voter> _voters = [];
        private VoteAsked? _openVoteRequest;
        private bool _hasJoined;

        public void Join(JoinVoting join)
        {
            IsWaiting = true;
            Start(join);
        }

        protected override void OnTurn()
        {
        // Below(n) draws a number from 0 to n - 1.
            // One ballot or proposal in three also suggests a new state for the group.
            var state = RandomSource.Below(3) == 0 ? $"s{RandomSource.Below(1000)}" : null;
            if (_openVoteRequest is { } voteRequest)
            {
                var approves = RandomSource.Below(4) > 0;
                var vote = approves ? Vote.Approve : RandomSource.OneOf(Vote.Reject, Vote.Continue, Vote.Continue);
                // One ballot in eight also sets a random default vote.
                bool? defaultVote = RandomSource.Below(8) == 0 ? RandomSource.Below(2) == 0 : null;
                var ballot = new Ballot(voteRequest.Number, voteRequest.Phase, vote, Message: "", state, defaultVote);
                // One time in ten the client does not vote, and one time in ten it keeps the request to vote again.
                // FirstCall is the call that joined the group, and identifies this voter.
                if (RandomSource.Below(10) > 0) Send(new CastVote(FirstCall, ballot));
                if (RandomSource.Below(10) > 0) _openVoteRequest = null;
            }
            else if (_voters.Count > 0 && RandomSource.Below(4) == 0)
            {
                // Approval needs all voters, a majority, or a fixed total weight of votes, each with equal chance.
                var rule = RandomSource.Below(3);
                var needsMajority = rule == 1;
                var needsFixedWeight = rule == 2;
                // One proposal in ten expels a random voter. Zero expels nobody.
                var expelledVoter =
                    RandomSource.Below(10) == 0 ? _voters[(int)RandomSource.Below(_voters.Count)].Id : 0;
                Send(new ProposeVote(FirstCall, new Proposal(
                    Text: "",
                    Limit: RandomSource.Below(8) == 0 ? null : VoteTimeLimit,
                    State: state,
                    ApprovesByDefault: RandomSource.Below(2) == 0,
                    NeedsMajority: needsMajority,
                    Needed: needsFixedWeight ? 3 : 0,
                    Quorum: 0,
                    Expel: expelledVoter)));
            }
        }

        protected override void Receive(ClientAnswer answer)
        {
            // IsWaiting means that the cluster owes this client an answer: the list of voters, or a vote's decision.
            if (answer is VotersTold response)
            {
                _voters = response.Voters;
                // The first list of voters answers the join, and so ends the wait for it.
                if (!_hasJoined) IsWaiting = false;
                _hasJoined = true;
            }
            else if (answer is VoteAsked voteRequest)
            {
                _openVoteRequest = voteRequest;
                IsWaiting = true;
            }
            else if (answer is VoteDecided) IsWaiting = false;
            else if (answer is ProgramRefused { Reason: RefusalReason.Lost or RefusalReason.TryAgain }) OnEnded();
            else if (answer is ProgramRefused { Reason: RefusalReason.Expelled or RefusalReason.NotAdmitted })
                OnEnded();
        }
    }
}
