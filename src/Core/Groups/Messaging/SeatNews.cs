using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Batches the delivery of messages to this node's clients, and holds it back at the end of a view.</summary>
/// <remarks>
/// The last items of a view are delivered in one step, and the quorum that remains after them and after the loss of
/// nodes is decided only after that step. So answers for groups with quorum wait for the decision, and a loss of quorum
/// is reported before the messages.
/// </remarks>
internal sealed class SeatNews(SeatList seats, QuorumRules quorum)
{
    private readonly List<GroupSeat> _hearing = [];
    private readonly List<GroupSeat> _held = [];

    public bool IsAllDelivered => _hearing.Count == 0;

    /// <param name="only">The only client that receives the message; null for all of the group.</param>
    public void Receive(string group, MessageTold message, ProgramCall? only)
    {
        Invariant.That((only is null) == (message.About == 0));
        foreach (var seat in seats.Of(group))
            if ((only is null || seat.Id == only) && seat.Receive(message))
                _hearing.Add(seat);
    }

    /// <summary>Sends each client its buffered messages as one batch.</summary>
    public void DeliverReceived(Effects effects)
    {
        foreach (var seat in _hearing) seat.DeliverReceived(effects);
        _hearing.Clear();
    }

    /// <summary>Holds back the answers of groups with quorum, before the last items of a view are delivered.</summary>
    public void Hold()
    {
        Invariant.That(IsAllDelivered);
        foreach (var seat in seats.All)
            if (quorum.IsQuorate(seat.Group) == true && seat.TryHold())
                _held.Add(seat);
    }

    /// <summary>Sends the held answers, once all pending quorum decisions have arrived.</summary>
    public void Release(Effects effects)
    {
        Invariant.That(IsAllDelivered); // Otherwise a message would overtake the loss of quorum.
        foreach (var seat in _held) seat.Release(quorum.IsQuorate(seat.Group) == true, effects);
        _held.Clear();
    }
}
