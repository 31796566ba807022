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
/// Terms:
/// <list type="bullet">
/// <item>An <i>order</i> is a request, cancellation or release from a client's node.</item>
/// <item>A <i>claim</i> is this master's record of one lock.</item>
/// <item>A name's <i>value</i> is data that its writers store with it. It is <i>stale</i> if a write may be
/// lost.</item>
/// <item>A <i>witness</i> is a lock whose copy of the value is guaranteed to be the newest. The master appoints
/// witnesses, and they must resign before a writer gets the lock (see <see cref="ValueWitnesses"/>).</item>
/// <item>A <i>token</i> is always a fencing token here.</item>
/// </list>
/// This folder holds the master's side of locking. <c>LockMaster</c> keeps a <c>MasteredName</c> for each name, grants
/// by the rules of <c>LockQueue</c>, and answers through <c>LockNotifier</c>. <c>LockCollector</c> restores the locks
/// after a new view, and <c>Delegations</c> tracks the names handed to other nodes. <c>DeadlockDetector</c> finds
/// deadlocks in a <c>WaitGraph</c>.
/// </remarks>
/// <param name="delegatedToThisNode">The names that other masters have delegated to this node.</param>
internal sealed class LockMaster(View view, LockOutbox outbox, DelegatedNames delegatedToThisNode)
{
    /// <summary>
    /// The low bits of a fencing token, which hold a counter within the view. The high bits hold the view's epoch.
    /// </summary>
    private const int CounterBits = 40;

    // The names in use that this node decides: those that it masters and has not delegated, and those delegated to it.
    private readonly SortedDictionary<string, MasteredName> _names = new(StringComparer.Ordinal);

    // The names that this master has delegated to other nodes.
    private readonly Delegations _delegatedToOthers = new(view);
    private readonly LockNotifier _notifier = new(outbox);

    // By member: the highest number of a lock that has ended uncleanly there, which means that its master may have
    // missed a change of the value.
    private readonly ulong[] _lastUncleanNumbers = new ulong[view.Nodes.IndexLimit];

    // The counter in the low bits of the greatest token that this node has issued or seen.
    private ulong _tokenCounter;

    /// <summary>Whether this master knows all existing locks, and so grants requests.</summary>
    public bool IsOpen { get; private set; }

    public int NameCount => _names.Count;

    /// <summary>The greatest token that this node has issued or seen.</summary>
    public ulong LastToken => (view.Id.Epoch << CounterBits) + _tokenCounter;

    /// <summary>The lock values to pass on to the masters of the next view.</summary>
    public IEnumerable<BroughtValue> ValuesForNextView =>
        _names.Values.Select(each => each.GetValueForNextView(MayGrant(each.Name))).OfType<BroughtValue>()
            .Concat(_delegatedToOthers.ValuesForNextView);

    /// <summary>The edges of the wait-for graph on all names that this node decides.</summary>
    public IEnumerable<LockWait> Waits => _names.Values.SelectMany(each => each.Queue.WaitForEdges);

    private ValueWitnesses Witnesses => field ??= new ValueWitnesses(view.Id, _notifier);

    /// <summary>
    /// Whether the token belongs to this view, and leaves room for later ones: the top bit of its counter is zero.
    /// </summary>
    /// <remarks>The shift keeps the epoch and that one bit, which gives twice the epoch if the bit is zero.</remarks>
    public bool IsValidToken(ulong token) => token >> (CounterBits - 1) == 2 * view.Id.Epoch;

    /// <summary>Whether a returned name matches this master's current delegation to the given node.</summary>
    public bool IsCurrentDelegation(NodeId to, NameReturned returned) =>
        IsOpen && _delegatedToOthers.IsCurrent(to, returned);

    /// <summary>Whether the reported locks were granted in earlier views, and have not been restored already.</summary>
    public bool CanRestore(NodeId from, LocksBrought report) => report.Locks.All(reported =>
    {
        var grantEpoch = reported.Token >> CounterBits;
        if (grantEpoch >= view.Id.Epoch) return false;
        var entry = _names.GetValueOrDefault(reported.Name);
        return entry is null || entry.Queue.Find(MakeLockId(from, reported.Number)) is null;
    });

    /// <summary>Restores the locks and values that a member has reported.</summary>
    public void Restore(NodeId from, LocksBrought report, Effects effects)
    {
        Invariant.That(!IsOpen && view.Contains(from));
        _lastUncleanNumbers[from.Index] = report.LastSpoilt;
        foreach (var inherited in report.Values)
            if (!Delegations.IsOutdated(inherited, view))
                GetOrAddEntry(inherited.Name).AcceptValue(inherited);
        foreach (var reported in report.Locks)
        {
            Invariant.That(LockMasterSelector.MasterOf(reported.Name, view) == outbox.Self);
            var claim = new LockClaim(MakeLockId(from, reported.Number), reported.Range);
            claim.Grant(reported.Mode, reported.Token);
            claim.IsWitness = reported.IsWitness;
            claim.Flags = (LockFlags)reported.Flags & LockFlags.NotifyOfEach;
            var lostClaims = GetOrAddEntry(reported.Name).Restore(claim, reported.Value);
            foreach (var lost in lostClaims) _notifier.ReportOutcome(lost, LockOutcome.Lost, effects);
        }
    }

    /// <summary>Starts granting. All members have reported by now, and no other node holds a lock.</summary>
    /// <returns>
    /// The number of values that may be stale, and the number that would be stale without their witnesses.
    /// </returns>
    public (int Stale, int Witnessed) Open(Effects effects)
    {
        Invariant.That(!IsOpen && view.Id.Epoch < 1UL << (64 - CounterBits));
        IsOpen = true;
        var masteredEntries = _names.Values.Where(entry => !delegatedToThisNode.Contains(entry.Name)).ToArray();
        var savedByWitnessCount = 0;
        foreach (var entry in masteredEntries)
        {
            var isValidOnlyByWitness = entry.FinishRecovery(WasReleasedCleanly);
            if (isValidOnlyByWitness) savedByWitnessCount++;
            Witnesses.ScheduleAppointment(entry, effects);
        }

        return (masteredEntries.Count(entry => entry.Value.IsStale), savedByWitnessCount);
    }

    /// <summary>Handles a request, cancellation or release from a client on the given node.</summary>
    public void OnOrder(NodeId from, LockOrder order, Effects effects)
    {
        Invariant.That(view.Contains(from));

        // If the name is delegated, the order waits until the delegate has returned it.
        if (_delegatedToOthers.TryDefer(from, order, outbox, effects)) return;
        var mayGrant = MayGrant(order.Name);

        // A lock that is released before this master opens sends its value along, which would otherwise be lost.
        if (!mayGrant && order.Newest is { } newest)
            GetOrAddEntry(order.Name).AcceptValue(new BroughtValue(order.Name, newest, Writer: default));
        var isModeRequest = order.Kind == LockOrderKind.Ask;
        Invariant.That(mayGrant || !isModeRequest);
        var entry = isModeRequest ? GetOrAddEntry(order.Name) : _names.GetValueOrDefault(order.Name);

        // A writer's request, and the requests behind it, wait until the name's witnesses have resigned.
        if (entry is null || Witnesses.TryDefer(entry, from, order, effects)) return;
        var id = MakeLockId(from, order.Number);
        var claim = entry.Queue.Find(id);
        if (isModeRequest && claim is not null && !claim.IsValidRequest(order))
        {
            // The request contradicts the lock's state here, so report the sender's message as inconsistent.
            outbox.ReportInconsistentMessage(from, new LocksOrdered(view.Id, [order], LastToken), effects);
            return;
        }

        if (isModeRequest) HandleModeRequest(entry, claim ?? new LockClaim(id, order.Range), order, effects);
        else if (claim is not null) HandleEndingOrder(entry, claim, order.Kind, effects);

        // The entry is gone if the request has caused the name to be delegated.
        if (mayGrant && _names.ContainsKey(order.Name)) GrantWaiters(entry, effects);
    }

    /// <summary>Accepts a name that its master has delegated with a grant, because no other node uses it.</summary>
    /// <param name="ownLock">The lock that was granted; null if its client has released it since.</param>
    public void AcceptDelegation(LockNews grant, OwnLock? ownLock, Effects effects)
    {
        Invariant.That(!_names.ContainsKey(grant.Delegated));

        // Drop the unsent orders for the name, because this node now handles them itself. If they stayed queued and the
        // name were recalled, the master would get each request twice: as an order, and as part of the returned name.
        outbox.DropOrders(LockMasterSelector.MasterOf(grant.Delegated, view), grant.Delegated);
        Invariant.That(ownLock is null || ownLock.Key == grant.Delegated && ownLock.Pending is null);
        delegatedToThisNode.Add(grant.Delegated, grant.Token);

        // Move the granted lock and its value into this node's own table.
        if (ownLock is not null)
        {
            var entry = GetOrAddEntry(grant.Delegated);
            entry.AcceptValue(grant.Value);
            var grantedLock = new ReturnedLock(
                grant.Number, grant.Mode, grant.Token, ownLock.AcquireRequest.Range, Wanted: null,
                (uint)ownLock.LifetimeFlags);
            Restore(entry, outbox.Self, grantedLock with { IsWitness = grant.IsWitness });
            Witnesses.ScheduleAppointment(entry, effects);
        }

        // If this node has too many delegated names, return one that no lock uses.
        if (delegatedToThisNode.NextSurplusName is { } surplus && !_names.ContainsKey(surplus))
            ReturnDelegatedName(surplus, effects);
    }

    /// <summary>Returns a delegated name, with its locks and value, to its master.</summary>
    public void ReturnDelegatedName(string name, Effects effects)
    {
        var token = delegatedToThisNode.Remove(name);
        _names.Remove(name, out var entry);
        var master = LockMasterSelector.MasterOf(name, view);
        Invariant.That(entry is null
            || (entry.DeferredOrders is null && entry.Queue.All.All(each => each.Id.Node == outbox.Self)));
        ReturnedLock[][] parts =
            [.. (entry?.Queue.All ?? []).Select(each => each.ToReturnedLock()).Chunk(LockLimits.Parts)];
        var value = entry?.Value ?? LockValue.None;

        // A name without locks still needs one message.
        for (var i = 0; i < Math.Max(1, parts.Length); i++)
        {
            var isLast = i >= parts.Length - 1;
            var part = i < parts.Length ? parts[i] : [];
            outbox.Add(master, new NameReturned(view.Id, name, token, LastToken, isLast, value, part), effects);
        }
    }

    /// <summary>
    /// Takes back a delegated name from its delegate, and then handles the requests that were queued meanwhile.
    /// </summary>
    public void OnReturned(NodeId from, NameReturned returned, Effects effects)
    {
        Invariant.That(IsOpen && _delegatedToOthers.IsCurrent(from, returned));
        Invariant.That(returned.Locks.All(returnedLock => returnedLock.Token <= returned.Last));
        var entry = GetOrAddEntry(returned.Name);
        foreach (var returnedLock in returned.Locks)
        {
            var claim = LockClaim.FromReturnedLock(MakeLockId(from, returnedLock.Number), returnedLock);
            if (!entry.Queue.CanRestore(claim))
            {
                // The returned lock contradicts the locks known here, so report the message as inconsistent.
                outbox.ReportInconsistentMessage(from, returned, effects);
                return;
            }

            Restore(entry, from, returnedLock);
        }

        // A name with many locks is returned in several messages, and the return takes effect with the last.
        if (!returned.IsLast) return;
        entry.AcceptValue(returned.Value);
        // Last is the greatest token that the delegate has issued or seen.
        AdvanceTokenCounter(token: returned.Last);
        var deferredOrders = _delegatedToOthers.Remove(returned.Name, effects);
        GrantWaiters(entry, effects);
        foreach (var (node, order) in deferredOrders) OnOrder(node, order, effects);
    }

    public void OnTimer(MasterAlarm timer, Effects effects)
    {
        Invariant.That(timer.View == view.Id);

        // The master's only other timer is the one that checks which names are still shared.
        if (timer is not WitnessesDue witnessTimer)
        {
            _delegatedToOthers.OnSharingTimer(effects);
            return;
        }

        // Turn identifies the timer. Only the one that was set last for the name counts.
        if (_names.TryGetValue(witnessTimer.Name, out var entry) && entry.WitnessTimerId == witnessTimer.Turn)
            Witnesses.OnTimer(entry, effects);
    }

    /// <summary>
    /// Advances the counter past a token that another node has issued, so that this node's later tokens are greater.
    /// </summary>
    public void AdvanceTokenCounter(ulong token)
    {
        Invariant.That(token >> CounterBits == view.Id.Epoch);
        _tokenCounter = Math.Max(_tokenCounter, token & ((1UL << CounterBits) - 1));
    }

    /// <summary>Handles a request to acquire a new lock, or to convert a granted one to another mode.</summary>
    private void HandleModeRequest(MasteredName entry, LockClaim claim, LockOrder order, Effects effects)
    {
        Invariant.That(claim.RequestedMode is null && entry.DeferredOrders is null);
        claim.Flags = (LockFlags)order.Flags;
        claim.Signal = order.Signal;
        // A request needs a growing number, so it draws one from the token counter although it is no grant.
        claim.RequestNumber = IssueToken();

        // The name may represent a lockspace, whose rules can refuse the client.
        if (LockKey.IsLockspace(entry.Name) && entry.AdmitToLockspace(order, claim.RequestNumber) is { } refusal)
        {
            _notifier.ReportOutcome(claim, refusal, effects);
            return;
        }

        // A conversion can carry the value that the holder has written.
        if (claim.Mode is not null) entry.WriteValue(claim, order.Value);
        switch (entry.Queue.Request(claim, order.Mode, order.IsTry, IssueToken()))
        {
            case LockRequestResult.Granted when CanDelegate(entry, claim):
                _names.Remove(entry.Name);
                _delegatedToOthers.Add(entry.Name, claim.Id.Node, claim.Token);
                _notifier.ReportGranted(entry, claim, effects, isDelegated: true);
                break;
            case LockRequestResult.Granted:
                _notifier.ReportGranted(entry, claim, effects);
                break;
            case LockRequestResult.Demoted:
                _notifier.ReportOutcome(claim, LockOutcome.Demoted, effects);
                break;
            case LockRequestResult.Busy:
                if (claim.Flags.HasAny(LockFlags.NotifyHolders))
                    _notifier.NotifyOfTryLock(entry.Queue, claim, order.Mode, effects);
                _notifier.ReportOutcome(claim, LockOutcome.Busy, effects);
                break;
            case LockRequestResult.Deadlock:
                _notifier.ReportOutcome(claim, LockOutcome.Deadlock, effects);
                break;
        }
    }

    /// <summary>Handles an order that ends a lock, its role as a witness, or its wait.</summary>
    private void HandleEndingOrder(MasteredName entry, LockClaim claim, LockOrderKind kind, Effects effects)
    {
        Invariant.That(kind != LockOrderKind.Ask);
        switch (kind)
        {
            case LockOrderKind.Abandon:
                entry.Abandon(claim);
                break;
            case LockOrderKind.Release:
                entry.Queue.Release(claim);
                break;
            case LockOrderKind.Resign:
                claim.IsWitness = false;
                break;
            default:
                // The order is a cancellation. It needs no answer if the request has been granted meanwhile.
                var wasWaiting = entry.Queue.Cancel(claim);
                if (wasWaiting) _notifier.ReportOutcome(claim, LockOutcome.Cancelled, effects);
                break;
        }
    }

    /// <summary>
    /// Grants every waiting request that can now be granted, and notifies the holders that block the rest.
    /// </summary>
    private void GrantWaiters(MasteredName entry, Effects effects)
    {
        Invariant.That(MayGrant(entry.Name));
        while (entry.Queue.GrantNext(IssueToken()) is { } granted) _notifier.ReportGranted(entry, granted, effects);
        Invariant.That(!entry.Queue.HasWaiter || entry.Queue.Granted.Count > 0);
        _notifier.NotifyOfWaiters(entry.Queue, effects);

        // Orders that have waited for the witnesses to resign are handled last.
        var deferredOrders = entry.DequeueDeferredOrders();
        if (entry.Queue.IsEmpty) _names.Remove(entry.Name);
        else if (deferredOrders.Count == 0) Witnesses.ScheduleAppointment(entry, effects);
        foreach (var (node, order) in deferredOrders) OnOrder(node, order, effects);
    }

    /// <summary>
    /// Whether the name can be delegated to the claim's node, until a client on another node wants it. That node must
    /// be the name's only user, and the name must not be in a lockspace that lists the nodes that may be its masters.
    /// </summary>
    private bool CanDelegate(MasteredName entry, LockClaim claim) =>
        claim.Id.Node != outbox.Self && entry.Queue.HasSingleClaim && _delegatedToOthers.MayDelegate(entry.Name)
        && LockKey.GetMasters(entry.Name).IsEmpty;

    /// <summary>
    /// Whether a writer's lock that no member has reported was released cleanly, so that no change of the value is
    /// lost. The writer's node must still be a member in the same incarnation (<c>Life</c>), or the writer may have
    /// crashed. The lock's number must also be above that of every lock that has ended uncleanly on that node.
    /// </summary>
    private bool WasReleasedCleanly(ProgramCall writer) =>
        view.Contains(writer.Node) && view.IncarnationOf(writer.Node) == writer.Life
        && writer.Number > _lastUncleanNumbers[writer.Node.Index];

    /// <summary>Adds a lock that arrives with a name when the name is delegated or returned.</summary>
    private void Restore(MasteredName entry, NodeId node, ReturnedLock reported)
    {
        Invariant.That(MayGrant(entry.Name));
        Invariant.That((reported.Mode is null) == (reported.Token == 0));
        entry.Add(LockClaim.FromReturnedLock(MakeLockId(node, reported.Number), reported));
    }

    /// <summary>Whether this node may grant locks of the name now.</summary>
    private bool MayGrant(string name) => IsOpen || delegatedToThisNode.Contains(name);

    private MasteredName GetOrAddEntry(string name)
    {
        Invariant.That(name != "");
        if (_names.TryGetValue(name, out var existing)) return existing;
        var added = new MasteredName(name);
        _names.Add(name, added);
        return added;
    }

    /// <summary>
    /// Returns the cluster-wide id of a lock: its node, that node's incarnation, and its number there.
    /// </summary>
    private ProgramCall MakeLockId(NodeId node, ulong number) => new(node, view.IncarnationOf(node), number);

    private ulong IssueToken()
    {
        Invariant.That(_tokenCounter < (1UL << CounterBits) - 1);
        _tokenCounter++;
        return LastToken;
    }
}
