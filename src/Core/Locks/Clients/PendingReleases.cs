using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// Delays the answer to a client that releases a lock, until the lock's master has confirmed the release (paper 4.5).
/// A master is the member that grants the locks of a name. Without the delay, client A could release a lock and tell
/// client B on another node. B's request could then reach the master before A's release, and find the lock busy.
/// </summary>
/// <remarks>
/// Once the outbox has sent all queued releases, the masters are asked for receipts, and the replies go out when these
/// arrive. The reply to a purge, which releases the locks of dead clients, is delayed in the same way.
/// </remarks>
internal sealed class PendingReleases(LockOutbox outbox)
{
    // Replies whose releases may still be queued in the outbox, so that no receipt can be requested for them yet.
    private readonly List<Reply> _unsentReplies = [];

    // Batches of replies that wait for receipts. A mark says up to which message a master must confirm its receipt.
    private readonly Queue<(ReceiptMark[] Marks, Reply[] Replies)> _awaitingReceipts = [];

    public void QueueAnswer(ClientCall call, LockTold response) =>
        _unsentReplies.Add(new Reply(response, call, To: default));

    public void QueuePurgeReply(NodeId to, PurgeDone done) => _unsentReplies.Add(new Reply(done, Call: default, to));

    /// <summary>
    /// Requests receipts for the releases that have just been sent, and sends the replies whose receipts have arrived.
    /// The lock manager calls this at the end of each step.
    /// </summary>
    public void SendConfirmedReplies(Effects effects)
    {
        if (_unsentReplies.Count > 0 && outbox.IsFlushed)
        {
            _awaitingReceipts.Enqueue((outbox.RequestReceipts(effects), [.. _unsentReplies]));
            _unsentReplies.Clear();
        }

        while (_awaitingReceipts.TryPeek(out var batch) && outbox.HasReceipts(batch.Marks))
        {
            _awaitingReceipts.Dequeue();
            SendReplies(batch.Replies, effects);
        }
    }

    /// <summary>
    /// Sends the waiting replies without their receipts. The masters of a new view rebuild their tables from the locks
    /// that still exist, so they never see a released lock.
    /// </summary>
    public void OnNewView(Effects effects)
    {
        while (_awaitingReceipts.TryDequeue(out var batch)) SendReplies(batch.Replies, effects);
    }

    private static void SendReplies(Reply[] replies, Effects effects)
    {
        foreach (var (message, call, to) in replies)
            if (message is ClientAnswer answer) effects.Answer(call, answer);
            else effects.Send(to, message);
    }

    /// <summary>A held reply, either to a client's call or to the member that requested a purge.</summary>
    private readonly record struct Reply(Message Message, ClientCall Call, NodeId To);
}
