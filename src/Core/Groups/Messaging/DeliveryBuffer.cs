using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Batches the delivery of messages to this node's clients, and holds it back at the end of a view.</summary>
/// <remarks>
/// The last items of a view are delivered in one step, and the quorum that remains after them and after the loss of
/// nodes is decided only after that step. So answers for groups with quorum wait for the decision, and a loss of quorum
/// is reported before the messages.
/// </remarks>
internal sealed class DeliveryBuffer(SubscriptionList subscriptions, QuorumRules quorum)
{
    // The subscriptions that have buffered messages, and those whose answers wait for a quorum decision.
    private readonly List<GroupSubscription> _hearing = [];
    private readonly List<GroupSubscription> _held = [];

    public bool IsAllDelivered => _hearing.Count == 0;

    /// <summary>Buffers a message for this node's clients in the group.</summary>
    /// <param name="only">The only client that receives the message; null for all of the group.</param>
    public void Receive(string group, MessageTold message, ProgramCall? only)
    {
        // Only a reply has a single recipient, and About is the number of the message that it answers.
        Invariant.That((only is null) == (message.About == 0));
        foreach (var subscription in subscriptions.Of(group))
        {
            if (only is not null && subscription.Id != only) continue;
            var beginsBatch = subscription.Receive(message);
            if (beginsBatch) _hearing.Add(subscription);
        }
    }

    /// <summary>Sends each client its buffered messages as one batch.</summary>
    public void DeliverReceived(Effects effects)
    {
        foreach (var subscription in _hearing) subscription.DeliverReceived(effects);
        _hearing.Clear();
    }

    /// <summary>Holds back the answers of groups with quorum, before the last items of a view are delivered.</summary>
    public void Hold()
    {
        Invariant.That(IsAllDelivered);
        foreach (var subscription in subscriptions.All)
            if (quorum.IsQuorate(subscription.Group) == true && subscription.TryHold())
                _held.Add(subscription);
    }

    /// <summary>Sends the held answers, once all pending quorum decisions have arrived.</summary>
    public void Release(Effects effects)
    {
        Invariant.That(IsAllDelivered); // Otherwise a message would overtake the loss of quorum.
        foreach (var subscription in _held) subscription.Release(quorum.IsQuorate(subscription.Group) == true, effects);
        _held.Clear();
    }
}
