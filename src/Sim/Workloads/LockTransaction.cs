using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A client of a <see cref="LockWorkload"/> that needs several locks at once, and acquires them one by one. Such
/// transactions can deadlock, unless one of them is told to give up its locks.
/// </summary>
internal sealed class LockTransaction(
    LockWorkload workload, SimNode node, RandomSource random, IReadOnlyList<string> lockNames)
    : ILockClient
{
    // The call that requests the first lock. Each further lock uses the next call number.
    private ClientCall _firstCall;
    private uint _priority;
    private int _acquiredCount;
    private bool _isOver;

    /// <summary>The checker to which clients report what they hold. Its <c>Blame</c> reports a violation.</summary>
    private LockLedger Ledger => workload.World.Locks;

    public void Begin()
    {
        _firstCall = node.Clients.Connect(this);
        // Only one transaction at a time gets a priority above zero. It must never be the victim of a deadlock.
        if (workload.HighestPriorityTransaction is null)
        {
            workload.HighestPriorityTransaction = this;
            _priority = workload.NextPriority();
        }
        AcquireNext();
    }

    public void OnAnswer(ClientAnswer answer, bool isLast)
    {
        // Wanted is no answer to the request: it only says that another client waits for one of the locks.
        if (_isOver || answer is not LockTold response || response.Outcome == LockOutcome.Wanted) return;
        if (response.Outcome != LockOutcome.Granted)
        {
            if (response.Outcome == LockOutcome.Deadlock && workload.HighestPriorityTransaction == this)
                Ledger.Blame(
                    $"the transaction with the highest priority is refused '{lockNames[_acquiredCount]}' "
                    + $"in a deadlock");
            OnEnded();
            return;
        }

        var name = lockNames[_acquiredCount];
        _acquiredCount++;
        Ledger.Granted(name, this, node.Id, response);

        // Make the checkers run again, because the set of held locks has changed.
        workload.World.Truth.ChangedAspects |= Aspect.Operators;
        if (_acquiredCount < lockNames.Count) AcquireNext();
        else workload.WakeAfterThinkTime(this, random);
    }

    /// <summary>Called when the transaction has held all its locks for a while, and is therefore finished.</summary>
    public void OnWake() => OnEnded();

    /// <summary>Releases all locks, when the transaction has finished or was aborted.</summary>
    public void OnEnded()
    {
        if (_isOver) return;
        _isOver = true;
        if (workload.HighestPriorityTransaction == this) workload.HighestPriorityTransaction = null;
        foreach (var name in lockNames.Take(_acquiredCount)) Ledger.Ended(name, this, isClean: true);
        workload.World.Truth.ChangedAspects |= Aspect.Operators;

        // End the call of each acquired lock, and the call for the next lock, which may still be waiting.
        for (var i = 0; node.IsRunning && i <= _acquiredCount && i < lockNames.Count; i++)
            node.Schedule(delay: 0, NodeInput.Command, number: 0, new CallEnded(GetCall(i)));
        node.Clients.Disconnect(_firstCall);
        workload.StartReplacementClient(random);
    }

    private void AcquireNext()
    {
        var owner = $"{node.Id}/{_firstCall.Session}";

        // One request in three is for a shared lock.
        var mode = random.Below(3) == 0 ? LockMode.ProtectedRead : LockMode.Exclusive;
        var request = new TakeLock(lockNames[_acquiredCount], mode, LockPlan.Forever, Text: "", owner)
        {
            Call = GetCall(_acquiredCount), Priority = _priority,
        };
        node.Schedule(delay: 0, NodeInput.Command, number: 0, request);
    }

    private ClientCall GetCall(int lockIndex) => _firstCall with { Number = _firstCall.Number + (ulong)lockIndex };
}
