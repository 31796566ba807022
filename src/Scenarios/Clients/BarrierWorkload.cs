using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that repeatedly enter barriers with short timeouts, and sometimes withdraw. The rules of each
/// barrier are chosen at random for the run.
/// </summary>
internal sealed class BarrierWorkload(IClientEnvironment stage, Workload workload) : ClientWorkload(stage, workload)
{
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
            if (IsWaiting && RandomSource.Below(8) == 0) Send(new WithdrawFromBarrier(_enterCall));
            if (!_hasJoined || IsWaiting) return;
            IsWaiting = true;
            // A withdrawal sent right after the entry races with the release. It has no timeout, which would hide a
            // missing answer.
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
            if (answer is ProgramRefused) OnEnded();
            if (answer is BarrierTold { Outcome: BarrierOutcome.PartyLost or BarrierOutcome.TimedOut }) OnEnded();
        }
    }
}
