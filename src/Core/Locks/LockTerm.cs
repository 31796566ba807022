using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// The part of this node in one view: the master of the names that fall to it, and the one that tells the other masters
/// what it knows.
/// </summary>
/// <param name="values">What this node knows as the master of names in earlier views.</param>
internal sealed class LockTerm(
    View view, IReadOnlyList<BroughtValue> values, LockPost post, DelegatedNames delegated, TimeSpan pause)
{
    private readonly LockMaster _master = new(view, post, delegated);
    private readonly LockIntake _intake = new(view, pause);
    private readonly LockHandover _handover = new(view, values);
    private readonly DeadlockSearch _deadlocks = new(view, LockWishes.LongWait);
    private NodeSet _askers;

    public View View => view;

    /// <summary>How many names this node knows as their master.</summary>
    public int Names => _master.Names;

    public bool IsOpen => _master.IsOpen;

    /// <summary>Some program wants a lock of this master, which knows by now what there is.</summary>
    public bool IsReady => _intake is { IsBegun: true, Missing.IsEmpty: true } && !IsOpen;

    /// <summary>What the next masters should know.</summary>
    public IReadOnlyList<BroughtValue> Legacy => [.. _handover.Left, .. _master.Legacy];

    /// <summary>Grants from now on: all that can have a lock is known.</summary>
    public void Open(Effects effects)
    {
        Invariant.That(IsReady);
        var stale = _master.Open();
        effects.Send(_askers, new MasterOpen(view.Id));
        effects.Raise(new LockMasterOpened(view.Id, Names, stale));
    }

    /// <summary>A program here wants something of a lock about which this node decides.</summary>
    public void OnOrder(LockOrder order, Effects effects) => _master.OnOrder(post.Self, order, effects);

    /// <summary>Another master has granted a lock of this node, and may leave the name to it.</summary>
    public void OnGranted(LockNews news, OwnLocks locks, Effects effects)
    {
        _master.Follow(news.Token);
        if (news.Delegated != "") _master.Take(news, locks.Find(news.Number), effects);
    }

    public void Send(Effects effects) => post.Send(view.Id, _master.LastToken, effects);

    public void GiveBack(string name, Effects effects) => _master.GiveBack(name, effects);

    public void OnDue(IntakeDue due, Effects effects) => _intake.OnDue(due, effects);

    /// <summary>Another member says something to this one as a master, or asks what it knows.</summary>
    /// <param name="locks">Those of programs on this node.</param>
    public void OnMessage(
        Instant now, NodeId from, LockMessage message, IEnumerable<OwnLock> locks, Effects effects)
    {
        Invariant.That(message.View == view.Id && view.Contains(from));
        switch (message)
        {
            case MasterWanted:
                _askers += from;
                if (IsOpen) effects.Send(from, new MasterOpen(view.Id));
                else _intake.Begin(effects);
                break;
            case LocksWanted wanted:
                effects.Send(from, _handover.Part(from, wanted.From, locks));
                break;
            case LocksBrought brought when _intake.TryTake(from, brought, effects):
                _master.Restore(from, brought, effects);
                break;
            case LocksOrdered ordered:
                _master.Follow(ordered.Last);
                foreach (var order in ordered.Orders) _master.OnOrder(from, order, effects);
                break;
            case NameReturned returned:
                _master.OnReturned(from, returned, effects);
                break;
            case LockReceiptWanted wanted:
                effects.Send(from, new LockReceipt(view.Id, wanted.Count));
                break;
            case LockReceipt receipt:
                post.OnReceipt(from, receipt, effects);
                break;
            case DeadlockSuspected:
                _deadlocks.OnSuspected(now, effects);
                break;
            case WaitsWanted wanted:
                effects.Send(from, new WaitsTold(view.Id, wanted.Round, Owned(locks), Waits()));
                break;
            case WaitsTold told:
                _deadlocks.OnTold(now, from, told, effects);
                break;
        }
    }

    private IReadOnlyList<LockWait> Waits() => [.. _master.Waits.Take(WaitsTold.MaxWaits)];

    private static IReadOnlyList<OwnedLock> Owned(IEnumerable<OwnLock> locks) =>
    [
        .. locks.Where(own => own.Wish is not null || IsOfTransaction(own))
            .OrderBy(own => (own.Wish is null, own.Blocked is null))
            .Take(WaitsTold.MaxWaits)
            .Select(own => new OwnedLock(own.Number, own.Wish?.Turn ?? 0, own.Taken.Owner)),
    ];

    private static bool IsOfTransaction(OwnLock own) =>
        own.Taken.Owner != "" && !own.IsOrphan && !own.Flags.HasAny(LockFlags.NoDeadlockBlock);
}

/// <summary>A master has learnt which locks there are, and grants from now on. Told to observers.</summary>
/// <param name="Stale">How many of these names have a value that may be stale.</param>
public sealed record LockMasterOpened(ViewId View, int Names, int Stale) : Event;
