using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// A member's side of the total order protocol within one view (paper 4.3.3). The member asks the sequencer for a turn,
/// waits until it has received all earlier turns, and then sends its items to the others, each with its position.
/// </summary>
/// <remarks>
/// The sequencer runs on the view's coordinator, and only decides the order of the turns. An item is a message or a
/// change in a process group, and a batch is one network message with items. One turn goes as follows:
/// <list type="number">
/// <item>The member confirms how far it has received, and asks for a turn (<c>OrderConfirmed</c>).</item>
/// <item>The sequencer grants it a numbered turn (<c>TurnGiven</c>).</item>
/// <item>Once all earlier turns have arrived, the member sends its batches (<c>ItemsOrdered</c>). The last one ends the
/// turn.</item>
/// </list>
/// A position is stable once all members have confirmed it. A safe item is delivered only when it is stable.
/// <para>
/// The senders assign the positions, and not the sequencer. If the sequencer assigned them, it could be cut off before
/// the senders learn the positions of their own items (scenario
/// <c>groups-registers-and-events-survive-dense-faults</c>). Here a sender always has the whole order up to its own
/// last item. So all partitions that deliver an item do so in the same view and at the same position.
/// </para>
/// </remarks>
internal sealed class TurnProtocol(NodeId self, View view, ItemStream stream, OutgoingItemQueue ownItems)
{
    /// <summary>The most batches in one turn. It equals the most messages that a link has in flight.</summary>
    public const int MaxBatchesPerTurn = 32;

    /// <summary>A member confirms after receiving this many batches, even if it has nothing to send.</summary>
    private const int MaxUnconfirmedBatches = 16;

    // Null unless this node is the coordinator of the view.
    private readonly Sequencer? _sequencer = view.Coordinator == self ? new Sequencer(view) : null;

    // Batches that have overtaken an earlier turn, by their first position.
    private readonly SortedDictionary<ulong, ItemsOrdered> _earlyBatches = [];

    // Turns are numbered from one. This is the turn whose batches come next.
    private ulong _currentTurn = 1;

    // The last turn that was granted to this member. It may send while that is the current turn.
    private ulong _lastGrantedTurn;

    // True from the request for a turn until this member has used that turn.
    private bool _hasRequestedTurn;

    // The batches received since the last confirmation. A batch with a safe item counts as the maximum.
    private int _unconfirmedBatches;

    // The batches of the current turn that have been appended so far.
    private int _batchesInTurn;

    public View View => view;

    /// <summary>Whether <see cref="Send"/> has a confirmation, a batch or a sequencer's message to send.</summary>
    public bool HasMessagesToSend => MustConfirm || IsOwnTurn
        || _sequencer is { ShouldAnnounceStable: true } or { CanGrantTurn: true };

    private bool IsOwnTurn => _lastGrantedTurn == _currentTurn;

    private bool WantsTurn => ownItems.HasUnsent && !_hasRequestedTurn;

    private bool MustConfirm => WantsTurn || _unconfirmedBatches >= MaxUnconfirmedBatches;

    /// <summary>Whether a message of this view is consistent with this member's state.</summary>
    public bool IsConsistent(NodeId from, Message message) => message switch
    {
        // Only the sequencer receives requests for a turn, and a member has at most one request outstanding.
        OrderConfirmed { WantsTurn: true } => _sequencer is not null && !_sequencer.IsWaiting(from),
        // A grant must answer a request, and must not be for a past turn. The stable position, which every member has
        // confirmed, cannot be beyond what this member has received.
        TurnGiven grant => _hasRequestedTurn && _lastGrantedTurn < _currentTurn && grant.Turn >= _currentTurn
            && grant.Stable <= stream.Received,
        OrderStable stable => stable.Stable <= stream.Received,
        _ => true,
    };

    public void OnConfirmed(NodeId from, OrderConfirmed confirmed)
    {
        Invariant.That(_sequencer is not null);
        _sequencer.OnConfirmed(from, confirmed);
    }

    public void OnTurnGranted(TurnGiven grant)
    {
        Invariant.That(_hasRequestedTurn && _lastGrantedTurn < _currentTurn && grant.Turn >= _currentTurn);
        _lastGrantedTurn = grant.Turn;
        stream.AdvanceStable(grant.Stable);
    }

    /// <summary>
    /// Appends a received batch, or buffers it if it is early. A gap left by a loss of contact is not repaired, because
    /// a new view follows in that case.
    /// </summary>
    public void OnBatchReceived(ItemsOrdered batch, Effects effects)
    {
        var isDuplicate = batch.First <= stream.Received || _earlyBatches.ContainsKey(batch.First);
        var isTooFarAhead = batch.First > stream.Received + 1 && _earlyBatches.Count == Sequencer.MaxBatchesAhead;
        if (isDuplicate || IsOwnTurn || isTooFarAhead)
        {
            ReportInconsistentBatch(batch, effects);
            return;
        }

        if (batch.First > stream.Received + 1)
        {
            _earlyBatches.Add(batch.First, batch);
            Invariant.That(_earlyBatches.Count <= Sequencer.MaxBatchesAhead);
            return;
        }

        AppendIfInTurn(batch, effects);
        while (_earlyBatches.Remove(stream.Received + 1, out var next)) AppendIfInTurn(next, effects);
    }

    /// <summary>Sends whatever is ready: a confirmation, the sequencer's messages, and this member's turn.</summary>
    public void Send(Effects effects)
    {
        if (MustConfirm) SendConfirmation(effects);
        if (_sequencer is not null) RunSequencer(_sequencer, effects);
        if (IsOwnTurn) SendOwnTurn(effects);
        Invariant.That(_lastGrantedTurn != _currentTurn); // Keeping a turn would block all members.
    }

    /// <summary>Reports the last received position to the sequencer, and requests a turn if one is needed.</summary>
    private void SendConfirmation(Effects effects)
    {
        Invariant.That(MustConfirm);
        var confirmed = new OrderConfirmed(view.Id, stream.Received, WantsTurn);
        _hasRequestedTurn = _hasRequestedTurn || WantsTurn;
        _unconfirmedBatches = 0;
        if (_sequencer is null) effects.Send(view.Coordinator, confirmed);
        else _sequencer.OnConfirmed(self, confirmed);
    }

    /// <summary>On the coordinator: grants the turns that are ready, and announces a new stable position.</summary>
    private void RunSequencer(Sequencer sequencer, Effects effects)
    {
        Invariant.That(view.Coordinator == self);
        while (sequencer.CanGrantTurn)
        {
            var (recipient, turn) = sequencer.GrantNextTurn();
            if (recipient == self) OnTurnGranted(turn);
            else effects.Send(recipient, turn);
        }

        if (!sequencer.ShouldAnnounceStable) return;
        var update = sequencer.CreateStableNotice();
        effects.Send(view.Nodes - self, update);
        stream.AdvanceStable(update.Stable);
    }

    /// <summary>
    /// Sends this node's items in its turn. It appends them to its own order in the same step, because the view may end
    /// before the next step.
    /// </summary>
    private void SendOwnTurn(Effects effects)
    {
        Invariant.That(_hasRequestedTurn);
        // No later turn can begin before this one ends, so any buffered batch was sent out of turn.
        foreach (var early in _earlyBatches.Values) ReportInconsistentBatch(early, effects);
        _earlyBatches.Clear();
        _hasRequestedTurn = false;
        // Appending the last batch advances _currentTurn, which ends this loop.
        for (var batchCount = 1; IsOwnTurn; batchCount++)
        {
            var items = ownItems.DequeueBatch();
            var isLast = batchCount == MaxBatchesPerTurn || !ownItems.HasUnsent;
            var batch = new ItemsOrdered(view.Id, stream.Received + 1, stream.Stable, items, isLast);
            effects.Send(view.Nodes - self, batch);
            effects.Raise(new ItemsSent(items));
            Append(batch);
        }
    }

    /// <summary>Appends another member's batch, unless it is out of turn or makes that turn too long.</summary>
    private void AppendIfInTurn(ItemsOrdered batch, Effects effects)
    {
        // No other member may send during this member's turn. The sequencer also knows if no turn is granted at all.
        var isNoTurnGranted = _sequencer is { HasOpenTurn: false };
        var isInTurn = !IsOwnTurn && !isNoTurnGranted;
        var fitsTurnLimit = batch.EndsTurn || _batchesInTurn + 1 < MaxBatchesPerTurn;
        if (isInTurn && fitsTurnLimit) Append(batch);
        else ReportInconsistentBatch(batch, effects);
    }

    /// <summary>
    /// Reports that the batch contradicts this member's state, so that its sender or this node is at fault.
    /// </summary>
    private static void ReportInconsistentBatch(ItemsOrdered batch, Effects effects) =>
        effects.ReportInconsistent(batch.Items[0].From.Node, batch);

    private void Append(ItemsOrdered batch)
    {
        Invariant.That(batch.Items.Count > 0);
        stream.Append(batch.First, batch.Items);
        stream.AdvanceStable(batch.Stable);
        if (batch.EndsTurn) _currentTurn++;
        _batchesInTurn = batch.EndsTurn ? 0 : _batchesInTurn + 1;
        // The sequencer's own node records the batch directly. Any other member confirms later, except after a safe
        // item, whose delivery waits for every member's confirmation: adding the maximum makes it confirm at once.
        if (_sequencer is not null) _sequencer.RecordBatch(batch);
        else _unconfirmedBatches += batch.HasSafeItem() ? MaxUnconfirmedBatches : 1;
    }
}
