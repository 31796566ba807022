using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that repeatedly enter barriers with short timeouts, and sometimes withdraw. The rules of each
/// barrier are chosen at random for the run.
/// </summary>
internal sealed class BarrierWorkload(IClientStage stage, Workload workload) : ClientWorkload(stage, workload)
{
    private readonly Dictionary<long, JoinBarrier> _barriers = [];

    protected override void BeginOn(NodeId node, Dice dice)
    {
        var key = dice.Below(Keys);
        if (!_barriers.TryGetValue(key, out var join))
        {
            var parties = dice.OneOf(BarrierParties.Count, BarrierParties.Joined, BarrierParties.Nodes);
            _barriers[key] = join = new JoinBarrier(
                $"{Id}/{key}", parties, parties == BarrierParties.Count ? (int)dice.Between(2, 4) : 0,
                parties == BarrierParties.Nodes ? [.. Stage.Cluster.Names.Take(2)] : [],
                (PartyLoss)dice.Below(parties == BarrierParties.Joined ? 2 : 3));
        }

        new Party(this, node, dice).Begin(join);
    }

    private sealed class Party(BarrierWorkload workload, NodeId node, Dice dice) : JudgedClient(workload, node, dice)
    {
        private bool _hasJoined;
        private int _arrivals;
        private ulong _entry;

        protected override void OnTurn()
        {
            if (IsWaiting && Dice.Below(8) == 0) Ask(new WithdrawFromBarrier(_entry));
            if (!_hasJoined || IsWaiting) return;
            IsWaiting = true;
            // A withdrawal sent right after the entry races with the release. It has no timeout, which would hide a
            // missing answer.
            TimeSpan? timeout = Dice.Below(6) == 0 ? null : TimeSpan.FromMilliseconds(Dice.OneOf(0, 300, 2000, 5000));
            var wish = Dice.Below(20) == 0 ? BarrierTimeout.Break : BarrierTimeout.Withdraw;
            _entry = Ask(new EnterBarrier(FirstCall, new BarrierArrival($"{++_arrivals}", timeout, wish)));
            if (timeout is null) Ask(new WithdrawFromBarrier(_entry));
        }

        protected override void Receive(ClientAnswer answer)
        {
            if (answer is WithdrawalTaken) return;
            _hasJoined = true;
            IsWaiting = false;
            if (answer is ProgramRefused) Ended();
            if (answer is BarrierTold { Outcome: BarrierOutcome.PartyLost or BarrierOutcome.TimedOut }) Ended();
        }
    }
}
