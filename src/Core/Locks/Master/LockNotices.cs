using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// Sends a master's notifications to the clients' nodes (paper 4.5): its decisions, and notices that a lock blocks
/// others.
/// </summary>
internal sealed class LockNotices(LockPost post)
{
    public void Send(LockClaim claim, LockOutcome outcome, Effects effects, LockValue value = default)
    {
        Invariant.That(outcome is not (LockOutcome.Granted or LockOutcome.Wanted));
        post.Add(claim.Id.Node, new LockNews(claim.Id.Number, outcome, LockMode.Null, claim.Token, value), effects);
    }

    /// <summary>
    /// Reports a grant to the claim's node. The claim becomes a witness of the value if its mode allows that and the
    /// name has had no recent writer. With <paramref name="isDelegated"/>, the grant also delegates the name.
    /// </summary>
    public void ReportGranted(MasteredLock name, LockClaim claim, Effects effects, bool isDelegated = false)
    {
        Invariant.That(claim is { Mode: not null, Wanted: null });
        var isWitness = claim.IsBystander && name.Rest == NameRest.Calm;
        Invariant.That(!isWitness || !name.Queue.HasWriter);
        // A witness that is being dismissed counts until it has resigned.
        claim.IsWitness = isWitness || (claim.IsWitness && claim.IsBystander);
        var update = new LockNews(
            claim.Id.Number, LockOutcome.Granted, claim.Mode.Value, claim.Token, name.Value,
            isDelegated ? name.Name : "", isWitness);
        post.Add(claim.Id.Node, update, effects);
    }

    /// <summary>Notifies the holders that block a try-lock.</summary>
    public void NotifyOfTry(LockQueue queue, LockClaim claim, LockMode wanted, Effects effects)
    {
        Invariant.That(claim.Wanted is null);
        foreach (var holder in queue.Granted)
        {
            if (!holder.Blocks(claim, wanted)) continue;
            var mustNotify = holder.HearsEach || holder.TryNotify(wanted);
            if (mustNotify) Notify(holder, claim, wanted, effects);
        }
    }

    /// <summary>Notifies the holders that block waiting requests, unless they have been notified already.</summary>
    public void NotifyOfWaiters(LockQueue queue, Effects effects)
    {
        if (!queue.HasWaiter) return;
        NotifyOncePerMode(queue, effects);
        NotifyOfEachRequest(queue, effects);
    }

    /// <summary>
    /// Notifies the ordinary holders, each only of modes that it has not been notified of since its grant.
    /// </summary>
    private void NotifyOncePerMode(LockQueue queue, Effects effects)
    {
        foreach (var claim in queue.Blocked())
        {
            foreach (var holder in queue.Granted)
            {
                if (claim.Wanted is not { } mode || holder.HearsEach || !holder.Blocks(claim, mode)) continue;
                var isNewMode = holder.TryNotify(mode);
                if (isNewMode) Notify(holder, claim, mode, effects);
            }
        }
    }

    /// <summary>
    /// Notifies the holders with the flag <c>NotifyOfEach</c> of every new request that they block, oldest first.
    /// </summary>
    private void NotifyOfEachRequest(LockQueue queue, Effects effects)
    {
        LockClaim[]? newestFirst = null;
        foreach (var holder in queue.Granted)
        {
            if (!holder.HearsEach) continue;
            newestFirst ??= [.. queue.Waiters.OrderByDescending(each => each.Asked)];
            Invariant.That(newestFirst[^1].Asked > 0);
            foreach (var claim in newestFirst.TakeWhile(each => each.Asked > holder.HeardUpTo).Reverse())
                if (claim.Wanted is { } mode && holder.Blocks(claim, mode))
                    Notify(holder, claim, mode, effects);
            holder.HeardUpTo = Math.Max(holder.HeardUpTo, newestFirst[0].Asked);
        }
    }

    private void Notify(LockClaim holder, LockClaim waiter, LockMode wanted, Effects effects)
    {
        Invariant.That(holder.Mode > LockMode.Null && wanted > LockMode.Null);
        var update = new LockNews(holder.Id.Number, LockOutcome.Wanted, wanted, holder.Token, LockValue.None);
        post.Add(holder.Id.Node, update with { Signal = waiter.Signal }, effects);
    }
}
