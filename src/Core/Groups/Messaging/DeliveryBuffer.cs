using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Batches the delivery of process group messages to this node's clients, and holds it back at the end of a view.
/// </summary>
/// <remarks>
/// A client receives its messages and all other notifications as "answers" to its request to join. When a view ends,
/// its remaining messages are delivered in one step. Whether a group still has quorum is decided only after that step,
/// but a client must learn of a loss of quorum before it gets those messages. So the answers for each group that had
/// quorum are held until the decision has arrived.
/// </remarks>
internal sealed class DeliveryBuffer(SubscriptionList subscriptions, GroupQuorumTracker quorum)
{
    // The subscriptions that have buffered messages, and those whose answers wait for a quorum decision.
    private readonly List<GroupSubscription> _withBufferedMessages = [];
    private readonly List<GroupSubscription> _withHeldAnswers = [];

    public bool IsAllDelivered => _withBufferedMessages.Count == 0;

    /// <summary>Buffers a message for this node's clients in the group.</summary>
    /// <param name="recipient">The only client that receives the message; null for all of the group.</param>
    public void BufferMessage(string group, MessageTold message, ProgramCall? recipient)
    {
        // Only a reply has a single recipient, and About is the number of the message that it answers.
        Invariant.That((recipient is null) == (message.About == 0));
        foreach (var subscription in subscriptions.GetByGroup(group))
        {
            if (recipient is not null && subscription.Id != recipient) continue;
            var beginsBatch = subscription.BufferMessage(message);
            if (beginsBatch) _withBufferedMessages.Add(subscription);
        }
    }

    /// <summary>Sends each client its buffered messages as one batch.</summary>
    public void FlushMessages(Effects effects)
    {
        foreach (var subscription in _withBufferedMessages) subscription.FlushMessages(effects);
        _withBufferedMessages.Clear();
    }

    /// <summary>Holds back the answers of groups with quorum, before the last items of a view are delivered.</summary>
    public void HoldAnswers()
    {
        Invariant.That(IsAllDelivered);
        foreach (var subscription in subscriptions.All)
            if (quorum.IsQuorate(subscription.Group) == true && subscription.TryHoldAnswers())
                _withHeldAnswers.Add(subscription);
    }

    /// <summary>Sends the held answers, once all pending quorum decisions have arrived.</summary>
    public void ReleaseAnswers(Effects effects)
    {
        Invariant.That(IsAllDelivered); // Otherwise a message would overtake the loss of quorum.
        foreach (var subscription in _withHeldAnswers)
            subscription.ReleaseAnswers(quorum.IsQuorate(subscription.Group) == true, effects);
        _withHeldAnswers.Clear();
    }
}
