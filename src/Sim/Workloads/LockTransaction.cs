using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A client of a <see cref="LockWorkload"/> that needs several locks at once, and acquires them one by one. Such
/// transactions can deadlock, unless one of them is told to give up its locks.
/// </summary>
internal sealed class LockTransaction(
    LockWorkload workload, SimNode node, RandomSource random, IReadOnlyList<string> names)
    : ILockClient
{
    private ClientCall _call;
    private uint _priority;
    private int _taken;
    private bool _isOver;

    private LockLedger Ledger => workload.World.Locks;

    public void Begin()
    {
        _call = node.Clients.Connect(this);
        if (workload.Favourite is null)
        {
            workload.Favourite = this;
            _priority = workload.NextPriority();
        }
        AcquireNext();
    }

    public void OnAnswer(ClientAnswer answer, bool isLast)
    {
        if (_isOver || answer is not LockTold response || response.Outcome == LockOutcome.Wanted) return;
        if (response.Outcome != LockOutcome.Granted)
        {
            if (response.Outcome == LockOutcome.Deadlock && workload.Favourite == this)
                Ledger.Blame($"the transaction with the highest priority is refused '{names[_taken]}' in a deadlock");
            Ended();
            return;
        }

        var name = names[_taken];
        _taken++;
        Ledger.Granted(name, this, node.Id, response);
        workload.World.Truth.Changed |= Aspect.Operators;
        if (_taken < names.Count) AcquireNext();
        else workload.Work(this, random);
    }

    public void OnWake() => Ended();

    /// <summary>Releases all locks, when the transaction has finished or was aborted.</summary>
    public void Ended()
    {
        if (_isOver) return;
        _isOver = true;
        if (workload.Favourite == this) workload.Favourite = null;
        foreach (var name in names.Take(_taken)) Ledger.Ended(name, this, isClean: true);
        workload.World.Truth.Changed |= Aspect.Operators;
        for (var i = 0; node.IsRunning && i <= _taken && i < names.Count; i++)
            node.Schedule(delay: 0, NodeInput.Command, number: 0, new CallEnded(CallOf(i)));
        node.Clients.Disconnect(_call);
        workload.BeginAnother(random);
    }

    private void AcquireNext()
    {
        var owner = $"{node.Id}/{_call.Session}";
        var mode = random.Below(3) == 0 ? LockMode.ProtectedRead : LockMode.Exclusive;
        var take = new TakeLock(names[_taken], mode, LockPlan.Forever, Text: "", owner)
        {
            Call = CallOf(_taken), Priority = _priority,
        };
        node.Schedule(delay: 0, NodeInput.Command, number: 0, take);
    }

    private ClientCall CallOf(int lockIndex) => _call with { Number = _call.Number + (ulong)lockIndex };
}
