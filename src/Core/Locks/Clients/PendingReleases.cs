using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// Holds back the answers to releases and purges until the masters have received all releases of this node (paper 4.5).
/// Otherwise a client could report its release to a client on another node, whose request would reach the master first
/// and find the lock busy.
/// </summary>
internal sealed class PendingReleases(LockOutbox outbox)
{
    // Replies whose releases have not been put into numbered messages yet.
    private readonly List<Reply> _unsentReplies = [];

    // Batches of replies, each of which waits for the masters to confirm the messages up to its marks.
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
    /// Sends the waiting replies, because the masters of a new view learn only of the locks that still exist.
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
