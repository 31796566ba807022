using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// Sends a master's notifications to the clients' nodes (paper 4.5): its decisions, and notices that a lock blocks
/// others.
/// </summary>
/// <remarks>
/// A <see cref="LockClaim"/> is the master's record of one lock: the mode that it holds, the mode that it waits for, or
/// both. A notice that a lock blocks others has the outcome <c>Wanted</c>, and invites the holder to give way. Each
/// message is a <c>LockNews</c>, and is addressed by the node and number in the claim's id.
/// </remarks>
internal sealed class LockNotifier(LockOutbox outbox)
{
    /// <summary>
    /// Reports any outcome other than a grant or a blocking notice. Such an outcome names no mode, so it is sent with
    /// <c>LockMode.Null</c>.
    /// </summary>
    public void ReportOutcome(LockClaim claim, LockOutcome outcome, Effects effects, LockValue value = default)
    {
        Invariant.That(outcome is not (LockOutcome.Granted or LockOutcome.Wanted));
        outbox.Add(claim.Id.Node, new LockNews(claim.Id.Number, outcome, LockMode.Null, claim.Token, value), effects);
    }

    /// <summary>
    /// Reports a grant to the claim's node. With <paramref name="isDelegated"/>, the grant also delegates the lock's
    /// name, so that the claim's node grants locks on that name itself from now on.
    /// </summary>
    public void ReportGranted(MasteredName entry, LockClaim claim, Effects effects, bool isDelegated = false)
    {
        Invariant.That(claim is { Mode: not null, RequestedMode: null });

        // Clients can store a value with a name. A "witness" is a lock whose copy of that value is guaranteed to be the
        // newest (see ValueWitnesses). The grant appoints the claim as a witness if its mode allows that, and no lock
        // that may write the value has come recently.
        var hasNoRecentWriter = entry.WriterActivity == WriterActivity.Calm;
        var isAppointedWitness = claim.CanBeWitness && hasNoRecentWriter;
        Invariant.That(!isAppointedWitness || !entry.Queue.HasWriter);

        // A witness is dismissed when a writer arrives, and this grant does not appoint it again. But the master must
        // count it as a witness until its node confirms the dismissal, unless the new mode cannot be a witness.
        var remainsWitness = claim.IsWitness && claim.CanBeWitness;
        claim.IsWitness = isAppointedWitness || remainsWitness;
        var decision = new LockNews(
            claim.Id.Number, LockOutcome.Granted, claim.Mode.Value, claim.Token, entry.Value,
            isDelegated ? entry.Name : "", isAppointedWitness);
        outbox.Add(claim.Id.Node, decision, effects);
    }

    /// <summary>Notifies the holders that block a try-lock, which is a request that does not wait.</summary>
    public void NotifyOfTryLock(LockQueue queue, LockClaim claim, LockMode requestedMode, Effects effects)
    {
        Invariant.That(claim.RequestedMode is null);
        foreach (var holder in queue.Granted)
        {
            if (!holder.Blocks(claim, requestedMode)) continue;
            var mustNotify = holder.IsNotifiedOfEachRequest || holder.TryMarkNotified(requestedMode);
            if (mustNotify) NotifyHolder(holder, claim, requestedMode, effects);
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
    /// Notifies the holders without the flag <c>NotifyOfEach</c>. Such a holder is notified only once of each
    /// requested mode since its grant.
    /// </summary>
    private void NotifyOncePerMode(LockQueue queue, Effects effects)
    {
        foreach (var waiter in queue.GetDistinctWaiters())
        {
            foreach (var holder in queue.Granted)
            {
                if (holder.IsNotifiedOfEachRequest) continue;
                if (waiter.RequestedMode is not { } mode || !holder.Blocks(waiter, mode)) continue;
                var isNewMode = holder.TryMarkNotified(mode);
                if (isNewMode) NotifyHolder(holder, waiter, mode, effects);
            }
        }
    }

    /// <summary>
    /// Notifies the holders with the flag <c>NotifyOfEach</c> of every new request that they block, oldest first.
    /// </summary>
    private void NotifyOfEachRequest(LockQueue queue, Effects effects)
    {
        // The waiters are sorted only if there is such a holder, and then only once.
        LockClaim[]? newestFirst = null;
        foreach (var holder in queue.Granted)
        {
            if (!holder.IsNotifiedOfEachRequest) continue;
            newestFirst ??= [.. queue.Waiters.OrderByDescending(each => each.RequestNumber)];
            Invariant.That(newestFirst[^1].RequestNumber > 0);
            var newWaitersOldestFirst =
                newestFirst.TakeWhile(each => each.RequestNumber > holder.LastNotifiedRequest).Reverse();
            foreach (var waiter in newWaitersOldestFirst)
                if (waiter.RequestedMode is { } mode && holder.Blocks(waiter, mode))
                    NotifyHolder(holder, waiter, mode, effects);
            holder.LastNotifiedRequest = Math.Max(holder.LastNotifiedRequest, newestFirst[0].RequestNumber);
        }
    }

    private void NotifyHolder(LockClaim holder, LockClaim waiter, LockMode requestedMode, Effects effects)
    {
        Invariant.That(holder.Mode > LockMode.Null && requestedMode > LockMode.Null);
        var notice = new LockNews(holder.Id.Number, LockOutcome.Wanted, requestedMode, holder.Token, LockValue.None);
        outbox.Add(holder.Id.Node, notice with { Signal = waiter.Signal }, effects);
    }
}
