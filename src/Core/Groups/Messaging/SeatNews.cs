using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>When the clients on this node are told what they have received.</summary>
/// <remarks>
/// The last items of a view are delivered in one step, and the quorum that they and the lost nodes leave is decided
/// after that step. So the news of groups with quorum wait for the decision, and a loss passes the messages.
/// </remarks>
internal sealed class SeatNews(SeatList seats, QuorumRules quorum)
{
    private readonly List<GroupSeat> _hearing = [];
    private readonly List<GroupSeat> _held = [];

    public bool IsAllTold => _hearing.Count == 0;

    /// <param name="only">The only client that receives the message; null for all of the group.</param>
    public void Receive(string group, MessageTold message, ProgramCall? only)
    {
        Invariant.That((only is null) == (message.About == 0));
        foreach (var seat in seats.Of(group))
            if ((only is null || seat.Id == only) && seat.Receive(message))
                _hearing.Add(seat);
    }

    /// <summary>Tells clients in one answer what they have received in this moment.</summary>
    public void DeliverReceived(Effects effects)
    {
        foreach (var seat in _hearing) seat.DeliverReceived(effects);
        _hearing.Clear();
    }

    /// <summary>The last items of a view are about to be delivered.</summary>
    public void Hold()
    {
        Invariant.That(IsAllTold);
        foreach (var seat in seats.All)
            if (quorum.IsQuorate(seat.Group) == true && seat.TryHold())
                _held.Add(seat);
    }

    /// <summary>Every decision that was on its way within this node has come.</summary>
    public void Release(Effects effects)
    {
        Invariant.That(IsAllTold); // Else a message would pass the loss.
        foreach (var seat in _held) seat.Release(quorum.IsQuorate(seat.Group) == true, effects);
        _held.Clear();
    }
}
