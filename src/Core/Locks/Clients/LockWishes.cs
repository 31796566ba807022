using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Takes what the clients on this node want to the masters, and their decisions to the clients (paper 4.5). A new
/// master is asked again for what was not answered.
/// </summary>
/// <param name="timeout">How long a client waits for a master if it does not want to wait for others.</param>
internal sealed class LockWishes(
    OwnLocks locks, LockPost post, MasterSearch masters, DelegatedNames delegated, Tenure tenure, TimeSpan timeout)
{
    /// <summary>A transaction that has waited for so long may wait for ever.</summary>
    public static readonly TimeSpan LongWait = TimeSpan.FromSeconds(1);

    private View? _view;
    private ulong _turn;
    private Instant _quietUntil;

    /// <summary>How many times a client on this node got what it asked for, in this incarnation.</summary>
    public long Grants { get; private set; }

    public void Take(TimeSpan nextTimeout) => timeout = nextTimeout;

    public void Want(OwnLock own, LockWish wish, Effects effects)
    {
        Invariant.That(own is { Wish: null, IsOrphan: false });
        (own.Wish, wish.Turn, wish.TriesFor) = (wish, ++_turn, timeout);
        if (_view is not null) own.Master ??= LockPlace.MasterOf(own.Key, _view);
        if (own.Taken.Owner != "") effects.After(LongWait, new LongWaitDue(own.Number, _turn));
        Give(own, wish.Since, effects);
    }

    /// <summary>The client waits no longer. A master that knows of the wish may be granting it just now.</summary>
    public void Withdraw(OwnLock own, LockOutcome why, Effects effects)
    {
        if (own.Wish is not { Withdrawn: null, IsBinding: false } wish) return;
        Invariant.That(why != LockOutcome.Granted && !own.IsOver);
        wish.Withdrawn = why;
        if (wish.IsGiven) Order(own, new LockOrder(LockOrderKind.Cancel, own.Number, own.Key), effects);
        else Answer(own, why, effects);
    }

    /// <summary>Ends the calls of the lock, which is an orphan then.</summary>
    /// <param name="outcome">The last answer to the call that took it; null if that call has ended.</param>
    public void Detach(OwnLock own, LockOutcome? outcome, Effects effects)
    {
        if (own.IsOrphan) return;
        Invariant.That(!own.IsOver && locks.Find(own.Taken.Call) == own);
        own.IsOrphan = true;
        locks.Unbind(own.Taken.Call);
        if (outcome is { } last) effects.Answer(own.Taken.Call, own.Told(last));
        if (own.Wish is not { Call: { } call } wish) return;
        wish.Call = null;
        if (call == own.Taken.Call) return;
        locks.Unbind(call);
        effects.Answer(call, own.Told(outcome ?? LockOutcome.Lost));
    }

    /// <summary>Gives up a lock and its descendants, whatever they wait for.</summary>
    /// <param name="isClean">The client wants that, and leaves nothing half changed.</param>
    public void Drop(OwnLock own, bool isClean, Effects effects)
    {
        foreach (var child in own.CopyChildren()) Drop(child, isClean && !child.IsOrphan, effects);
        if (own.IsOver) return; // It was kept only for its children.
        Invariant.That(!own.HasChildren);
        var unclean = own.Mode is null ? LockOutcome.Unavailable : LockOutcome.Lost;
        Detach(own, isClean ? LockOutcome.Released : unclean, effects);
        if (own is { IsSpace: true, Mode: not null }) effects.Raise(new LockspaceUsed(own.Taken.Name, false));
        var parent = own.Parent;
        locks.Remove(own);
        SendFarewell(own, isClean, effects);
        DropIfUnneeded(parent, effects);
    }

    /// <summary>The parent of a persistent lock outlives its client for as long as that lock needs it.</summary>
    public void DropIfUnneeded(OwnLock? parent, Effects effects)
    {
        Invariant.That(parent is null or { Mode: not null });
        if (parent is { IsOrphan: true, IsPersistent: false, HasChildren: false }) Drop(parent, false, effects);
    }

    public void OnTimeout(LockPatienceOver over, Effects effects)
    {
        if (Unanswered(over) is not { Wish: { } wish } own) return;
        Invariant.That(wish.Deadline() is not null);
        if (wish.Deadline() != over.Deadline) return; // A recovery has moved it.
        if (over.IsAfterGrace)
        {
            // The master may be dead, and its loss takes a token to notice. The release undoes a grant under way.
            Detach(own, LockOutcome.TimedOut, effects);
            Drop(own, isClean: true, effects);
        }
        else if (wish.Withdrawn is null)
        {
            // A conversion has to wait, because its client must know which mode it has.
            if (wish.IsGiven && own.Mode is null) effects.After(LockWish.Grace, over with { IsAfterGrace = true });
            Withdraw(own, wish.IsGiven ? LockOutcome.TimedOut : LockOutcome.Unavailable, effects);
        }
    }

    public bool IsStale(LockPatienceOver over) => Unanswered(over) is null;

    /// <summary>Has the coordinator look for a deadlock, again and again for as long as the wait lasts.</summary>
    public void OnLongWait(LongWaitDue due, Instant now, Effects effects)
    {
        if (Waiting(due.Number, due.Turn) is not { } own) return;
        Invariant.That(own.Taken.Owner != "");
        effects.After(LongWait, due);
        if (_view is null || now < _quietUntil) return;
        _quietUntil = now + LongWait / 10; // One search serves all locks, of which thousands may wait.
        effects.Send(_view.Coordinator, new DeadlockSuspected(_view.Id));
    }

    /// <summary>The lock, if its client still waits for that wish.</summary>
    public OwnLock? Waiting(ulong number, ulong turn)
    {
        Invariant.That(turn <= _turn);
        return locks.Find(number) is { Wish.Withdrawn: null } own && own.Wish.Turn == turn ? own : null;
    }

    /// <summary>Other nodes are the masters now. They are looked for where something is wanted of them.</summary>
    public void Begin(View view, Instant now, Effects effects)
    {
        Invariant.That(delegated.Count == 0 && view.Id != _view?.Id);
        _view = view;
        foreach (var own in locks.All.ToArray())
        {
            own.Master = LockPlace.MasterOf(own.Key, view);
            own.GiveWay();
            GiveAgain(own, now, effects);
        }
    }

    /// <summary>This node decides about that key from now on. The master ignores what was under way to it.</summary>
    public void Follow(string key, Instant now, Effects effects)
    {
        Invariant.That(delegated.Contains(key));
        foreach (var own in locks.Of(key)) GiveAgain(own, now, effects);
    }

    /// <summary>A master takes orders from now on.</summary>
    public void OnMasterOpen(NodeId master, Instant now, Effects effects)
    {
        Invariant.That(masters.IsOpen(master));
        GiveWaiting(locks.All.Where(own => own.Master == master), now, effects);
    }

    /// <summary>Passes on the wishes of these locks that no master knows yet.</summary>
    public void GiveWaiting(IEnumerable<OwnLock> some, Instant now, Effects effects)
    {
        var waiting = some.Where(own => own.Wish is { IsGiven: false });
        foreach (var own in waiting.OrderBy(own => (own.Mode is null, own.Wish?.Turn))) Give(own, now, effects);
    }

    /// <summary>The lease has ended, and with it each lock that is granted or whose grant may be under way.</summary>
    public void Revoke(Effects effects)
    {
        Invariant.That(!tenure.IsValid);
        foreach (var own in locks.All.ToArray())
            if (own is not { Mode: null, Wish.IsGiven: false })
                Drop(own, isClean: false, effects);
    }

    public bool HasHad(ulong turn) => turn <= _turn;

    /// <summary>Whether news of another node answers what this node has asked of it.</summary>
    public bool Fits(NodeId master, LockNews news)
    {
        if (locks.Find(news.Number) is not { } own) return true;
        if (own.Master != master || delegated.Contains(own.Key)) return false;
        return (news.Outcome, own.Wish) switch
        {
            (LockOutcome.Wanted, _) => own.Mode is not null,
            (LockOutcome.Appointed, _) => own.Mode <= LockMode.ConcurrentRead,
            (LockOutcome.Dismissed or LockOutcome.Lost, _) => true,
            (_, null or { IsGiven: false }) => false,
            (LockOutcome.Granted, var wish) => news.Token > own.Token
                && (news.Delegated == "" || news.Delegated == own.Key)
                && (news.Mode == wish.Mode || news.Mode == wish.Flags.AlternativeTo(wish.Mode))
                && (!news.IsWitness || (own.Taken.Range is null && news.Mode <= LockMode.ConcurrentRead))
                && (!own.IsSpace || new SpaceTerms(news.Value.Content).IsPlausible),
            (LockOutcome.Demoted, var wish) => wish.Flags.HasAny(LockFlags.DemoteOnDeadlock),
            (LockOutcome.Cancelled, var wish) => wish.Withdrawn is not null,
            (LockOutcome.Busy, var wish) => wish is { IsTry: true, IsBinding: false },
            (_, var wish) => !wish.IsBinding,
        };
    }

    public void OnNews(LockNews news, Effects effects)
    {
        if (locks.Find(news.Number) is not { } own) return;
        switch (news.Outcome)
        {
            case LockOutcome.Granted when own is { IsSpace: true, IsPrivileged: false }
                && new SpaceTerms(news.Value.Content).IsRestricted:
                Detach(own, LockOutcome.Forbidden, effects);
                Drop(own, isClean: true, effects);
                break;
            case LockOutcome.Granted:
                if (own is { IsSpace: true, Mode: null }) effects.Raise(new LockspaceUsed(own.Taken.Name, true));
                own.Grant(news);
                Grants++;
                Answer(own, LockOutcome.Granted, effects);
                break;
            case LockOutcome.Wanted:
                own.Blocked = news.Mode;
                Notify(own, effects, news.Signal);
                break;
            case LockOutcome.Appointed:
                Invariant.That(own.Mode <= LockMode.ConcurrentRead);
                own.Witnessed = news.Value;
                break;
            case LockOutcome.Dismissed:
                own.Witnessed = null;
                Order(own, new LockOrder(LockOrderKind.Resign, own.Number, own.Key), effects);
                break;
            case LockOutcome.Demoted:
                Invariant.That(own.Wish?.Flags.HasAny(LockFlags.DemoteOnDeadlock) == true);
                own.Demote(LockMode.Null);
                break;
            case LockOutcome.Lost:
                Drop(own, isClean: false, effects);
                break;
            default:
                Invariant.That(news.Outcome != LockOutcome.Cancelled || own.Wish?.Withdrawn is not null);
                Invariant.That(news.Outcome != LockOutcome.Busy || own.Wish?.IsTry == true);
                Answer(own, own.Wish?.Withdrawn ?? news.Outcome, effects);
                break;
        }
    }

    /// <summary>Tells the client if its lock keeps another request waiting.</summary>
    public static void Notify(OwnLock own, Effects effects, ulong signal = 0)
    {
        Invariant.That(own.Mode is not null);
        if (own is not { IsOrphan: false, Blocked: { } mode }) return;
        var told = own.Told(LockOutcome.Wanted) with { Mode = mode, Signal = signal };
        effects.Answer(own.Taken.Call, told, isLast: false);
    }

    /// <summary>
    /// Tells the master that the lock is gone. A master that is not open may never hear of the lock otherwise, and
    /// would take the value for stale.
    /// </summary>
    private void SendFarewell(OwnLock own, bool isClean, Effects effects)
    {
        Invariant.That(own.IsOver);
        var leavesValue = own is { IsSpace: false, Wish.ChangesValue: true };
        if (leavesValue && own.Wish is { IsGiven: false }) isClean = false;
        var isSpoilt = !isClean && own.Mode?.IsWriting() == true;
        if (isSpoilt || leavesValue) locks.Spoil(own);
        var newest = own.Master is { } master && !masters.IsOpen(master) && tenure.IsValid ? own.Newest : null;
        if (isSpoilt && newest is { } value) newest = value with { IsStale = true };
        var kind = isClean ? LockOrderKind.Release : LockOrderKind.Abandon;
        Order(own, new LockOrder(kind, own.Number, own.Key, Newest: newest), effects);
    }

    private OwnLock? Unanswered(LockPatienceOver over) =>
        locks.Find(over.Number) is { } own && own.Wish?.Turn == over.Turn ? own : null;

    private void GiveAgain(OwnLock own, Instant now, Effects effects)
    {
        if (own.Wish is not { } wish) return;
        Invariant.That(!wish.IsBinding || wish.Withdrawn is null);
        wish.Pause(now);
        if (wish.Withdrawn is { } why) Answer(own, why, effects);
        else Give(own, now, effects);
    }

    /// <summary>Tells the master what is wanted, or has it get ready first.</summary>
    private void Give(OwnLock own, Instant now, Effects effects)
    {
        var wish = own.Wish;
        Invariant.That(wish is { IsGiven: false });
        if (own.Master is { } master && !masters.IsOpen(master) && !delegated.Contains(own.Key))
        {
            masters.Want(master, effects);
        }
        else if (own.Master is not null && tenure.IsValid)
        {
            wish.Resume(now);
            wish.IsBinding = !own.IsSpace && wish.ChangesValue;
            var order = new LockOrder(
                LockOrderKind.Ask, own.Number, own.Key, wish.Mode, wish.IsTry, wish.Value,
                (uint)(wish.Flags | own.Lasting), own.Taken.Range, own.Taken.Signal);
            Order(own, order, effects);
        }

        if (wish.Deadline() is { } end)
            effects.After(end > now ? end - now : TimeSpan.Zero, new LockPatienceOver(own.Number, wish.Turn, end));
    }

    private void Order(OwnLock own, in LockOrder order, Effects effects)
    {
        Invariant.That((own.Master is null) == (_view is null));
        if (own.Master is { } master) post.Add(delegated.Contains(own.Key) ? post.Self : master, order, effects);
    }

    /// <summary>The wish has ended. A client that does not get what it wants keeps what it has.</summary>
    private void Answer(OwnLock own, LockOutcome outcome, Effects effects)
    {
        var wish = own.Wish;
        Invariant.That(wish is not null);
        Invariant.That(outcome == LockOutcome.Granted || !wish.IsBinding);
        own.Wish = null;
        if (own.Mode is null)
        {
            Detach(own, outcome, effects);
            locks.Remove(own);
        }
        else if (wish.Call == own.Taken.Call)
        {
            effects.Answer(own.Taken.Call, own.Told(outcome), isLast: false);
        }
        else if (wish.Call is { } conversion)
        {
            locks.Unbind(conversion);
            effects.Answer(conversion, own.Told(outcome) with { WasDemoted = wish.WasDemoted });
        }
    }
}
