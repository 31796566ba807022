using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that repeatedly enter barriers with short timeouts, and sometimes withdraw. The rules of each
/// barrier are chosen at random for the run.
/// </summary>
internal sealed class BarrierWorkload(IClientEnvironment stage, Workload workload) : ClientWorkload(stage, workload)
{
    // By barrier number: the request that all clients of that barrier send, so that they agree on its rules.
    private readonly Dictionary<long, JoinBarrier> _joinRequests = [];

    protected override void StartClient(NodeId node, RandomSource random)
    {
        var key = random.Below(KeyCount);
        if (!_joinRequests.TryGetValue(key, out var join))
        {
            var parties = random.OneOf(BarrierParties.Count, BarrierParties.Joined, BarrierParties.Nodes);
            var count = parties == BarrierParties.Count ? (int)random.Between(2, 4) : 0;
            // The third rule, PartyLoss.Wait, is not allowed for a barrier whose parties are whoever has joined.
            var lossRuleCount = parties == BarrierParties.Joined ? 2 : 3;
            join = new JoinBarrier(
                $"{Id}/{key}", parties, count,
                parties == BarrierParties.Nodes ? [.. Stage.Cluster.Names.Take(2)] : [],
                (PartyLoss)random.Below(lossRuleCount));
            _joinRequests[key] = join;
        }

        new Party(this, node, random).Start(join);
    }

    /// <summary>A client that joins one barrier, and enters it again after each answer.</summary>
    private sealed class Party(BarrierWorkload workload, NodeId node, RandomSource random)
        : CheckedClient(workload, node, random)
    {
        private bool _hasJoined;
        private int _arrivalCount;
        private ulong _enterCall;

        protected override void OnTurn()
        {
            // A waiting client withdraws in one turn in eight.
            if (IsWaiting && RandomSource.Below(8) == 0) Send(new WithdrawFromBarrier(_enterCall));
            if (!_hasJoined || IsWaiting) return;
            IsWaiting = true;
            // One entry in six has no timeout and is withdrawn at once, so that the withdrawal races with the release.
            // A timeout would end such a wait even if the node never answered the withdrawal, and so hide that bug.
            TimeSpan? timeout = RandomSource.Below(6) == 0
                ? null
                : TimeSpan.FromMilliseconds(RandomSource.OneOf(0, 300, 2000, 5000));
            var timeoutAction = RandomSource.Below(20) == 0 ? BarrierTimeout.Break : BarrierTimeout.Withdraw;
            _arrivalCount++;
            _enterCall =
                Send(new EnterBarrier(FirstCall, new BarrierArrival($"{_arrivalCount}", timeout, timeoutAction)));
            if (timeout is null) Send(new WithdrawFromBarrier(_enterCall));
        }

        protected override void Receive(ClientAnswer answer)
        {
            if (answer is WithdrawalTaken) return;
            _hasJoined = true;
            IsWaiting = false;
            // The client ends if it was refused, or if the barrier has broken.
            if (answer is ProgramRefused) OnEnded();
            if (answer is BarrierTold { Outcome: BarrierOutcome.PartyLost or BarrierOutcome.TimedOut }) OnEnded();
        }
    }
}
