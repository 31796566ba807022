using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Decides in one view about the names that fall to this node (paper 4.5). It keeps everything in memory: what was
/// granted is known to the nodes of the programs, and the next master learns it from them.
/// </summary>
/// <param name="delegated">The names that other masters have left to this node.</param>
internal sealed class LockMaster(View view, LockPost post, DelegatedNames delegated)
{
    /// <summary>A token is the epoch of the view and, in so many bits, a number that grows in it.</summary>
    private const int NumberBits = 40;

    private readonly SortedDictionary<string, MasteredLock> _names = new(StringComparer.Ordinal);
    private readonly Delegations _delegations = new(view);
    private ulong _decisions;

    /// <summary>It knows all locks that there are, and grants.</summary>
    public bool IsOpen { get; private set; }

    public int Names => _names.Count;

    /// <summary>No token is greater that this node has given out or seen.</summary>
    public ulong LastToken => (view.Id.Epoch << NumberBits) + _decisions;

    /// <summary>What the next masters should know of the names.</summary>
    public IEnumerable<BroughtValue> Legacy =>
        _names.Values.Select(each => each.Legacy(Decides(each.Name))).OfType<BroughtValue>()
            .Concat(_delegations.Legacy);

    /// <summary>Which lock waits for which.</summary>
    public IEnumerable<LockWait> Waits => _names.Values.SelectMany(each => each.Queue.Waits);

    /// <summary>Takes over what a member knows.</summary>
    public void Restore(NodeId from, LocksBrought brought, Effects effects)
    {
        Invariant.That(!IsOpen && view.Contains(from));
        foreach (var former in brought.Values)
            if (!Delegations.IsOutdated(former, view))
                NameOf(former.Name).Learn(former);
        foreach (var known in brought.Locks)
        {
            var claim = new LockClaim(IdOf(from, known.Number), known.Range);
            claim.Grant(known.Mode, known.Token);
            foreach (var lost in NameOf(known.Name).Restore(claim, known.Value))
                Tell(lost, LockOutcome.Lost, LockMode.Null, LockValue.None, effects);
        }
    }

    /// <summary>All members have said what they know, and no other node has a lock.</summary>
    /// <returns>How many values may be stale.</returns>
    public int Open()
    {
        Invariant.That(!IsOpen && view.Id.Epoch < 1UL << (64 - NumberBits));
        IsOpen = true;
        var own = _names.Values.Where(name => !delegated.Contains(name.Name)).ToArray();
        foreach (var name in own) name.Settle();
        return own.Count(name => name.Value.IsStale);
    }

    /// <summary>A program on that node wants something.</summary>
    public void OnOrder(NodeId from, LockOrder order, Effects effects)
    {
        Invariant.That(view.Contains(from));
        if (_delegations.TryHold(from, order, post, effects)) return;
        var id = IdOf(from, order.Number);
        var name = _names.GetValueOrDefault(order.Name);
        var claim = name?.Queue.Find(id);
        if (order.Kind == LockOrderKind.Ask && Decides(order.Name))
        {
            name ??= NameOf(order.Name);
            Ask(name, claim ?? new LockClaim(id, order.Range), order, effects);
        }

        if (name is null) return;
        if (claim is not null && order.Kind != LockOrderKind.Ask) End(name, claim, order.Kind, effects);
        if (Decides(order.Name)) GoOn(name, effects);
    }

    /// <summary>The master of a name leaves it to this node with a grant, since no other node uses it.</summary>
    /// <param name="own">The lock that was granted; null if its program has released it since.</param>
    public void Take(LockNews news, OwnLock? own, Effects effects)
    {
        Invariant.That(!_names.ContainsKey(news.Delegated));
        // The name may be called back before that is sent, and the master would hear of each wish twice.
        post.Forget(LockPlace.MasterOf(news.Delegated, view), news.Delegated);
        delegated.Add(news.Delegated, news.Token);
        if (own is not null)
        {
            var name = NameOf(news.Delegated);
            name.Learn(news.Value);
            Restore(name, post.Self, new ReturnedLock(news.Number, news.Mode, news.Token, own.Taken.Range));
        }

        if (delegated.Surplus is { } surplus && !_names.ContainsKey(surplus)) GiveBack(surplus, effects);
    }

    /// <summary>Its master decides about that name again.</summary>
    public void GiveBack(string name, Effects effects)
    {
        var token = delegated.Remove(name);
        _names.Remove(name, out var known);
        var master = LockPlace.MasterOf(name, view);
        ReturnedLock[][] parts = [.. (known?.Queue.All ?? []).Select(each => each.Return()).Chunk(LockLimits.Parts)];
        for (var i = 0; i < Math.Max(1, parts.Length); i++)
            post.Add(
                master,
                new NameReturned(
                    view.Id, name, token, LastToken, i >= parts.Length - 1, known?.Value ?? LockValue.None,
                    i < parts.Length ? parts[i] : []),
                effects);
    }

    /// <summary>A node gives back what was left to it.</summary>
    public void OnReturned(NodeId from, NameReturned returned, Effects effects)
    {
        Invariant.That(IsOpen && _delegations.IsCurrent(from, returned));
        var name = NameOf(returned.Name);
        foreach (var known in returned.Locks) Restore(name, from, known);
        if (!returned.IsLast) return;
        name.Learn(returned.Value);
        Follow(returned.Last);
        var held = _delegations.End(returned.Name);
        GoOn(name, effects);
        foreach (var (node, order) in held) OnOrder(node, order, effects);
    }

    /// <summary>Another node has given out that token: those of this node are greater from now on.</summary>
    public void Follow(ulong token)
    {
        Invariant.That(token >> NumberBits == view.Id.Epoch);
        _decisions = Math.Max(_decisions, token & ((1UL << NumberBits) - 1));
    }

    private void Ask(MasteredLock name, LockClaim claim, LockOrder order, Effects effects)
    {
        Invariant.That(claim.Wanted is null);
        var isNew = claim.Mode is null;
        claim.Flags = (LockFlags)order.Flags;
        if (LockKey.IsSpace(name.Name) && name.Admit(order, NextToken()) is { } refusal)
        {
            Tell(claim, refusal, LockMode.Null, LockValue.None, effects);
            return;
        }

        if (!isNew) name.Write(claim, order.Value);
        switch (name.Queue.Ask(claim, order.Mode, order.IsTry, NextToken()))
        {
            // Of an older lock the program may be saying something by now that only this master understands.
            case LockVerdict.Granted when isNew && IsForOneNode(name, claim):
                _names.Remove(name.Name);
                _delegations.Begin(name.Name, claim.Id.Node, claim.Token);
                TellGranted(name, claim, effects, name.Name);
                break;
            case LockVerdict.Granted:
                TellGranted(name, claim, effects);
                break;
            case LockVerdict.Demoted:
                Tell(claim, LockOutcome.Demoted, LockMode.Null, LockValue.None, effects);
                break;
            case LockVerdict.Busy:
                if (claim.Flags.HasAny(LockFlags.NotifyHolders)) Notify(name, claim, order.Mode, effects);
                Tell(claim, LockOutcome.Busy, LockMode.Null, LockValue.None, effects);
                break;
            case LockVerdict.Deadlock:
                Tell(claim, LockOutcome.Deadlock, LockMode.Null, LockValue.None, effects);
                break;
        }
    }

    private void End(MasteredLock name, LockClaim claim, LockOrderKind kind, Effects effects)
    {
        Invariant.That(kind != LockOrderKind.Ask);
        if (kind == LockOrderKind.Abandon) name.Abandon(claim);
        else if (kind == LockOrderKind.Release) name.Queue.Release(claim);
        else if (name.Queue.Cancel(claim)) Tell(claim, LockOutcome.Cancelled, LockMode.Null, LockValue.None, effects);
    }

    /// <summary>Grants what can be granted by now, and tells those in the way of the rest.</summary>
    private void GoOn(MasteredLock name, Effects effects)
    {
        Invariant.That(Decides(name.Name));
        while (name.Queue.GrantNext(NextToken()) is { } granted) TellGranted(name, granted, effects);
        foreach (var claim in name.Queue.Blocked()) Notify(name, claim, claim.Wanted ?? LockMode.Null, effects);
        if (name.Queue.IsEmpty) _names.Remove(name.Name);
    }

    private void Notify(MasteredLock name, LockClaim claim, LockMode wanted, Effects effects)
    {
        foreach (var holder in name.Queue.Granted)
            if (holder.Blocks(claim, wanted) && holder.TryNotify(wanted))
                Tell(holder, LockOutcome.Wanted, wanted, LockValue.None, effects);
    }

    /// <summary>Whether its node may decide about the name itself, until a program elsewhere wants it.</summary>
    private bool IsForOneNode(MasteredLock name, LockClaim claim) =>
        claim.Id.Node != post.Self && name.Queue.HasOnlyOne && _delegations.MayDelegate(name.Name)
        && LockKey.MastersOf(name.Name).IsEmpty;

    private void TellGranted(MasteredLock name, LockClaim claim, Effects effects, string delegatedName = "")
    {
        Invariant.That(claim.Mode is not null);
        Tell(claim, LockOutcome.Granted, claim.Mode.Value, name.Value, effects, delegatedName);
    }

    private void Tell(
        LockClaim claim, LockOutcome outcome, LockMode mode, LockValue value, Effects effects, string name = "") =>
        post.Add(claim.Id.Node, new LockNews(claim.Id.Number, outcome, mode, claim.Token, value, name), effects);

    private void Restore(MasteredLock name, NodeId node, ReturnedLock known)
    {
        Invariant.That(Decides(name.Name));
        name.Queue.Restore(LockClaim.Of(IdOf(node, known.Number), known));
    }

    private bool Decides(string name) => IsOpen || delegated.Contains(name);

    private MasteredLock NameOf(string name)
    {
        if (!_names.TryGetValue(name, out var known)) _names.Add(name, known = new MasteredLock(name));
        return known;
    }

    private ProgramCall IdOf(NodeId node, ulong number) => new(node, view.IncarnationOf(node), number);

    private ulong NextToken()
    {
        Invariant.That(_decisions < (1UL << NumberBits) - 1);
        _decisions++;
        return LastToken;
    }
}
