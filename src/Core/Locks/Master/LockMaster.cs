using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Grants and queues the locks of the names that hash to this node, for one view (paper 4.5). It first restores the
/// locks that the members report, and then opens for requests. A name that only one other node uses is delegated to
/// that node, whose own instance of this class then decides about it. All state is in memory: the clients' nodes know
/// what was granted, and the next master learns it from them.
/// </summary>
/// <remarks>
/// This folder holds the master's side of locking. <c>LockMaster</c> keeps a <c>MasteredLock</c> for each name, grants
/// by the rules of <c>LockQueue</c>, and answers through <c>LockNotices</c>. <c>LockIntake</c> restores the locks after
/// a new view, and <c>Delegations</c> tracks the names handed to other nodes. <c>DeadlockSearch</c> finds deadlocks in
/// a <c>WaitGraph</c>.
/// </remarks>
/// <param name="delegated">The names that other masters have delegated to this node.</param>
internal sealed class LockMaster(View view, LockPost post, DelegatedNames delegated)
{
    /// <summary>
    /// The low bits of a fencing token, which hold a counter within the view. The high bits hold the view's epoch.
    /// </summary>
    private const int NumberBits = 40;

    private readonly SortedDictionary<string, MasteredLock> _names = new(StringComparer.Ordinal);
    private readonly Delegations _delegations = new(view);
    private readonly LockNotices _notices = new(post);

    // By member: the highest number of a lock that has ended there with changes that its master may not know.
    private readonly ulong[] _lastSpoilt = new ulong[view.Nodes.IndexLimit];

    // The counter in the low bits of the greatest token that this node has issued or seen.
    private ulong _decisions;

    /// <summary>Whether this master knows all existing locks, and so grants requests.</summary>
    public bool IsOpen { get; private set; }

    public int Names => _names.Count;

    /// <summary>The greatest token that this node has issued or seen.</summary>
    public ulong LastToken => (view.Id.Epoch << NumberBits) + _decisions;

    /// <summary>The lock values to pass on to the masters of the next view.</summary>
    public IEnumerable<BroughtValue> Legacy =>
        _names.Values.Select(each => each.Legacy(Decides(each.Name))).OfType<BroughtValue>()
            .Concat(_delegations.Legacy);

    /// <summary>The edges of the wait-for graph on all names that this node decides.</summary>
    public IEnumerable<LockWait> Waits => _names.Values.SelectMany(each => each.Queue.Waits);

    private Witnesses Witnesses => field ??= new Witnesses(view.Id, _notices);

    /// <summary>
    /// Whether the token belongs to this view, and leaves room for later ones: the top bit of its counter is zero.
    /// </summary>
    public bool IsToken(ulong token) => token >> (NumberBits - 1) == 2 * view.Id.Epoch;

    public bool HasDelegated(NodeId to, NameReturned returned) => IsOpen && _delegations.IsInForce(to, returned);

    /// <summary>Whether the reported locks were granted in earlier views, and have not been restored already.</summary>
    public bool CanRestore(NodeId from, LocksBrought brought) => brought.Locks.All(known =>
        known.Token >> NumberBits < view.Id.Epoch
        && _names.GetValueOrDefault(known.Name)?.Queue.Find(IdOf(from, known.Number)) is null);

    /// <summary>Restores the locks and values that a member has reported.</summary>
    public void Restore(NodeId from, LocksBrought brought, Effects effects)
    {
        Invariant.That(!IsOpen && view.Contains(from));
        _lastSpoilt[from.Index] = brought.LastSpoilt;
        foreach (var previous in brought.Values)
            if (!Delegations.IsOutdated(previous, view))
                NameOf(previous.Name).Learn(previous);
        foreach (var known in brought.Locks)
        {
            Invariant.That(LockPlace.MasterOf(known.Name, view) == post.Self);
            var claim = new LockClaim(IdOf(from, known.Number), known.Range);
            claim.Grant(known.Mode, known.Token);
            claim.IsWitness = known.IsWitness;
            claim.Flags = (LockFlags)known.Flags & LockFlags.NotifyOfEach;
            foreach (var lost in NameOf(known.Name).Restore(claim, known.Value))
                _notices.Send(lost, LockOutcome.Lost, effects);
        }
    }

    /// <summary>Starts granting. All members have reported by now, and no other node holds a lock.</summary>
    /// <returns>
    /// The number of values that may be stale, and the number that would be stale without their witnesses.
    /// </returns>
    public (int Stale, int Witnessed) Open(Effects effects)
    {
        Invariant.That(!IsOpen && view.Id.Epoch < 1UL << (64 - NumberBits));
        IsOpen = true;
        var own = _names.Values.Where(name => !delegated.Contains(name.Name)).ToArray();
        var witnessed = 0;
        foreach (var name in own)
        {
            var owesValueToWitness = name.Settle(HasEndedWell);
            if (owesValueToWitness) witnessed++;
            Witnesses.Watch(name, effects);
        }

        return (own.Count(name => name.Value.IsStale), witnessed);
    }

    /// <summary>Handles a request, cancellation or release from a client on the given node.</summary>
    public void OnOrder(NodeId from, LockOrder order, Effects effects)
    {
        Invariant.That(view.Contains(from));
        if (_delegations.TryHold(from, order, post, effects)) return;
        var decides = Decides(order.Name);

        // A lock that is released before this master opens sends its value along, which would otherwise be lost.
        if (!decides && order.Newest is { } newest)
            NameOf(order.Name).Learn(new BroughtValue(order.Name, newest, Writer: default));
        var isAsk = order.Kind == LockOrderKind.Ask;
        Invariant.That(decides || !isAsk);
        var name = isAsk ? NameOf(order.Name) : _names.GetValueOrDefault(order.Name);
        if (name is null || Witnesses.TryHold(name, from, order, effects)) return;
        var id = IdOf(from, order.Number);
        var claim = name.Queue.Find(id);
        if (isAsk && claim is not null && !claim.MayAsk(order))
        {
            post.Dispute(from, new LocksOrdered(view.Id, [order], LastToken), effects);
            return;
        }

        if (isAsk) Ask(name, claim ?? new LockClaim(id, order.Range), order, effects);
        else if (claim is not null) End(name, claim, order.Kind, effects);
        if (decides && _names.ContainsKey(order.Name)) GrantWaiters(name, effects);
    }

    /// <summary>Accepts a name that its master has delegated with a grant, because no other node uses it.</summary>
    /// <param name="own">The lock that was granted; null if its client has released it since.</param>
    public void AcceptDelegation(LockNews update, OwnLock? own, Effects effects)
    {
        Invariant.That(!_names.ContainsKey(update.Delegated));
        // Drop unsent requests for the name. If it were recalled before they left, the master would get each twice.
        post.Forget(LockPlace.MasterOf(update.Delegated, view), update.Delegated);
        Invariant.That(own is null || own.Key == update.Delegated && own.Pending is null);
        delegated.Add(update.Delegated, update.Token);
        if (own is not null)
        {
            var name = NameOf(update.Delegated);
            name.Learn(update.Value);
            var known = new ReturnedLock(
                update.Number, update.Mode, update.Token, own.Taken.Range, Wanted: null, (uint)own.Lasting);
            Restore(name, post.Self, known with { IsWitness = update.IsWitness });
            Witnesses.Watch(name, effects);
        }

        // If this node has too many delegated names, return one that no lock uses.
        if (delegated.Surplus is { } surplus && !_names.ContainsKey(surplus)) GiveBack(surplus, effects);
    }

    /// <summary>Returns a delegated name, with its locks and value, to its master.</summary>
    public void GiveBack(string name, Effects effects)
    {
        var token = delegated.Remove(name);
        _names.Remove(name, out var known);
        var master = LockPlace.MasterOf(name, view);
        Invariant.That(known?.Held is null && known?.Queue.All.All(each => each.Id.Node == post.Self) != false);
        ReturnedLock[][] parts = [.. (known?.Queue.All ?? []).Select(each => each.Return()).Chunk(LockLimits.Parts)];
        var value = known?.Value ?? LockValue.None;

        // A name without locks still needs one message.
        for (var i = 0; i < Math.Max(1, parts.Length); i++)
        {
            var isLast = i >= parts.Length - 1;
            var part = i < parts.Length ? parts[i] : [];
            post.Add(master, new NameReturned(view.Id, name, token, LastToken, isLast, value, part), effects);
        }
    }

    /// <summary>
    /// Takes back a delegated name from its delegate, and then handles the requests that were queued meanwhile.
    /// </summary>
    public void OnReturned(NodeId from, NameReturned returned, Effects effects)
    {
        Invariant.That(IsOpen && _delegations.IsInForce(from, returned));
        Invariant.That(returned.Locks.All(known => known.Token <= returned.Last));
        var name = NameOf(returned.Name);
        foreach (var known in returned.Locks)
        {
            if (!name.Queue.CanRestore(LockClaim.Of(IdOf(from, known.Number), known)))
            {
                post.Dispute(from, returned, effects);
                return;
            }

            Restore(name, from, known);
        }

        if (!returned.IsLast) return;
        name.Learn(returned.Value);
        Follow(returned.Last);
        var held = _delegations.End(returned.Name, effects);
        GrantWaiters(name, effects);
        foreach (var (node, order) in held) OnOrder(node, order, effects);
    }

    public void OnDue(MasterAlarm due, Effects effects)
    {
        Invariant.That(due.View == view.Id);
        if (due is not WitnessesDue watch) _delegations.OnDue(effects);
        else if (_names.TryGetValue(watch.Name, out var name) && name.Watch == watch.Turn)
            Witnesses.OnDue(name, effects);
    }

    /// <summary>
    /// Advances the counter past a token that another node has issued, so that this node's later tokens are greater.
    /// </summary>
    public void Follow(ulong token)
    {
        Invariant.That(token >> NumberBits == view.Id.Epoch);
        _decisions = Math.Max(_decisions, token & ((1UL << NumberBits) - 1));
    }

    private void Ask(MasteredLock name, LockClaim claim, LockOrder order, Effects effects)
    {
        Invariant.That(claim.Wanted is null && name.Held is null);
        claim.Flags = (LockFlags)order.Flags;
        claim.Signal = order.Signal;
        claim.Asked = NextToken();

        // The name may represent a lockspace, whose rules can refuse the client.
        if (LockKey.IsSpace(name.Name) && name.Admit(order, claim.Asked) is { } refusal)
        {
            _notices.Send(claim, refusal, effects);
            return;
        }

        if (claim.Mode is not null) name.Write(claim, order.Value);
        switch (name.Queue.Ask(claim, order.Mode, order.IsTry, NextToken()))
        {
            case LockVerdict.Granted when IsForOneNode(name, claim):
                _names.Remove(name.Name);
                _delegations.Begin(name.Name, claim.Id.Node, claim.Token);
                _notices.ReportGranted(name, claim, effects, isDelegated: true);
                break;
            case LockVerdict.Granted:
                _notices.ReportGranted(name, claim, effects);
                break;
            case LockVerdict.Demoted:
                _notices.Send(claim, LockOutcome.Demoted, effects);
                break;
            case LockVerdict.Busy:
                if (claim.Flags.HasAny(LockFlags.NotifyHolders))
                    _notices.NotifyOfTry(name.Queue, claim, order.Mode, effects);
                _notices.Send(claim, LockOutcome.Busy, effects);
                break;
            case LockVerdict.Deadlock:
                _notices.Send(claim, LockOutcome.Deadlock, effects);
                break;
        }
    }

    /// <summary>Handles an order that ends a lock, its role as a witness, or its wait.</summary>
    private void End(MasteredLock name, LockClaim claim, LockOrderKind kind, Effects effects)
    {
        Invariant.That(kind != LockOrderKind.Ask);
        if (kind == LockOrderKind.Abandon) name.Abandon(claim);
        else if (kind == LockOrderKind.Release) name.Queue.Release(claim);
        else if (kind == LockOrderKind.Resign) claim.IsWitness = false;
        else if (name.Queue.Cancel(claim)) _notices.Send(claim, LockOutcome.Cancelled, effects);
    }

    /// <summary>
    /// Grants every waiting request that can now be granted, and notifies the holders that block the rest.
    /// </summary>
    private void GrantWaiters(MasteredLock name, Effects effects)
    {
        Invariant.That(Decides(name.Name));
        while (name.Queue.GrantNext(NextToken()) is { } granted) _notices.ReportGranted(name, granted, effects);
        Invariant.That(!name.Queue.HasWaiter || name.Queue.Granted.Count > 0);
        _notices.NotifyOfWaiters(name.Queue, effects);

        // Orders that have waited for the witnesses to resign are handled last.
        var held = name.TakeHeld();
        if (name.Queue.IsEmpty) _names.Remove(name.Name);
        else if (held.Count == 0) Witnesses.Watch(name, effects);
        foreach (var (node, order) in held) OnOrder(node, order, effects);
    }

    /// <summary>
    /// Whether the name can be delegated to the claim's node, until a client on another node wants it.
    /// </summary>
    private bool IsForOneNode(MasteredLock name, LockClaim claim) =>
        claim.Id.Node != post.Self && name.Queue.HasOnlyOne && _delegations.MayDelegate(name.Name)
        && LockKey.MastersOf(name.Name).IsEmpty;

    /// <summary>
    /// Whether a writer that no member has reported was released with all its changes known to its master.
    /// </summary>
    private bool HasEndedWell(ProgramCall writer) =>
        view.Contains(writer.Node) && view.IncarnationOf(writer.Node) == writer.Life
        && writer.Number > _lastSpoilt[writer.Node.Index];

    private void Restore(MasteredLock name, NodeId node, ReturnedLock known)
    {
        Invariant.That(Decides(name.Name));
        Invariant.That((known.Mode is null) == (known.Token == 0));
        name.Add(LockClaim.Of(IdOf(node, known.Number), known));
    }

    /// <summary>Whether this node may grant locks of the name now.</summary>
    private bool Decides(string name) => IsOpen || delegated.Contains(name);

    private MasteredLock NameOf(string name)
    {
        Invariant.That(name != "");
        if (_names.TryGetValue(name, out var existing)) return existing;
        var added = new MasteredLock(name);
        _names.Add(name, added);
        return added;
    }

    private ProgramCall IdOf(NodeId node, ulong number) => new(node, view.IncarnationOf(node), number);

    private ulong NextToken()
    {
        Invariant.That(_decisions < (1UL << NumberBits) - 1);
        _decisions++;
        return LastToken;
    }
}
