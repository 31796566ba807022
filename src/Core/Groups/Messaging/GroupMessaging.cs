using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Process groups with virtual synchrony (paper 4.3.1 and 4.3.3). Joins, leaves and messages are delivered to all
/// members of a group in one total order, and members that stay together receive the same items. It works in every
/// partition, with or without quorum, and writes nothing to disk.
/// </summary>
/// <remarks>
/// An item is one element of the total order: a message, or a change in a group. Each view has its own order:
/// <list type="number">
/// <item>Within a view, the nodes order their items by taking turns (<see cref="TurnProtocol"/>). Each node buffers the
/// items in an <c>ItemStream</c>, and delivers them to its clients through <c>GroupClients</c>.</item>
/// <item>When a new view is installed, a flush begins (<c>FlushProtocol</c>). The coordinator asks (<c>EndsWanted</c>)
/// how much of the previous order each node has received, and each node reports that (<c>OrderEnds</c>).</item>
/// <item>The coordinator announces which items each node must have (<c>EndsPlanned</c>). A node requests the items that
/// it lacks (<c>ItemsWanted</c>), receives them (<c>ItemsAgain</c>), and confirms (<c>OrderEnded</c>).</item>
/// <item>When all have confirmed, the coordinator sends <c>OrderBegins</c>. Each node delivers the remaining items of
/// the previous order, and starts the new order.</item>
/// </list>
/// <para>
/// The total order is also causal and FIFO, so weaker guarantees need no separate mechanism. A position in the order is
/// "stable" once all nodes have received it. A message that is marked as safe is delivered only when it is stable.
/// </para>
/// <para>
/// This folder implements process groups on that order. <c>Sequencer</c> grants the turns, <c>GroupTable</c> derives
/// the members of each group from the order, and a <c>GroupSubscription</c> connects one local client.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class GroupMessaging : IComponent, IDescribed, IReported, IBacklog
{
    /// <summary>The number of effects in one step at which delivery pauses (see <see cref="MustPause"/>).</summary>
    private const int MaxEffectsPerStep = 4096;

    internal static readonly Gauge MembersGauge = new("messaging", "members of groups");

    private readonly NodeId _self;
    private readonly ComponentContext _context;
    private readonly GroupTable _table = new();
    private readonly OutgoingItemQueue _outgoing;
    private readonly GroupClients _clients;
    private readonly IdempotencyKeys _idempotencyKeys;

    // The received items of the current order. During a flush this is still the order of the previous view.
    private ItemStream _stream = new(id: default);

    // _flush is set only between two views, and _turns only within a view. Both are null before the first view.
    private FlushProtocol? _flush;
    private TurnProtocol? _turns;

    // Whether the zero-delay timer for sending (ItemsDue) is pending.
    private bool _isSendScheduled;

    public GroupMessaging(ComponentContext node)
    {
        _self = node.Self;
        _context = node;
        _outgoing = new OutgoingItemQueue(_self);
        _idempotencyKeys = new IdempotencyKeys(node.Configuration.NameOf(_self));
        _clients = new GroupClients(_context, _table, _outgoing);
    }

    public static ComponentKind Kind { get; } = new("messaging", "sequencer", Family: 11)
    {
        Create = node => new GroupMessaging(node),
        Messages =
        [
            OrderConfirmed.Wire, TurnGiven.Wire, OrderStable.Wire, ItemsOrdered.Wire, OrderEnds.Wire, EndsWanted.Wire,
            EndsPlanned.Wire, ItemsWanted.Wire, ItemsAgain.Wire, OrderEnded.Wire, OrderBegins.Wire, JoinGroup.Wire,
            GroupChanged.Wire, GroupSaid.Wire, SayInGroup.Wire, SaidInGroup.Wire, ListGroups.Wire, GroupsTold.Wire,
            ActInGroup.Wire, GroupAsked.Wire, GroupStateTold.Wire, GroupQuorumTold.Wire, GroupViewEnds.Wire,
            AskGroupService.Wire, GroupServiceTold.Wire, MessageAbandoned.Wire, GroupViewBegins.Wire,
        ],
        Hears = [typeof(ViewInstalled), typeof(GroupQuorumDecided), typeof(CallEnded)],
        Raises = [typeof(GroupNodesChanged), typeof(GroupSizeChanged)],
        Tells = [typeof(OrderBegun), typeof(ItemsSent), typeof(ItemDelivered)],
        Commands =
        [
            typeof(JoinGroup), typeof(SayInGroup), typeof(ActInGroup), typeof(ListGroups), typeof(AskGroupService),
            typeof(CallEnded),
        ],
    };

    /// <summary>How many clients on this node are in groups.</summary>
    public int Programs => _clients.Count;

    /// <summary>Whether any client is in a group, or any item is waiting to be ordered.</summary>
    private bool HasWork => Programs > 0 || !_outgoing.IsEmpty;

    public IEnumerable<StatusValue> Status =>
    [
        MembersGauge.CreateValue(_table.MemberCount),
        new("programs in groups", _clients.Count),
    ];

    internal GroupTable Table => _table;

    public bool IsCongested => _outgoing.IsCongested;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case ItemsDue:
                OnSendTimer(effects);
                break;
            case JoinGroup join:
                OnJoinGroup(join, effects);
                break;
            case SayInGroup say:
                OnSayInGroup(say, effects);
                break;
            case RestDue due:
                OnLongMessageTimer(due, effects);
                break;
            case ActInGroup act:
                OnActInGroup(act, effects);
                break;
            case ListGroups list:
                effects.Answer(list.Call, new GroupsTold(_table.ListGroupsAfter(list.After)));
                break;
            case AskGroupService asked:
                effects.Answer(asked.Call, _outgoing.ServiceStatus);
                break;
            case CallEnded ended:
                OnCallEnded(ended, effects);
                break;
            case GroupQuorumDecided decided:
                _clients.Quorum.ApplyDecision(decided, effects);
                break;
            case Started started:
                _outgoing.Incarnation = started.Incarnation;
                break;
            case ViewInstalled { View: { Level: >= FeatureLevel.ProcessGroups } view }:
                OnViewInstalled(view, effects);
                break;
            case Message message when !ValidateMessage(input.From, message, effects):
                // The message is invalid, and has been reported.
                break;
            default:
                ForwardToProtocol(input, effects);
                break;
        }

        Invariant.That(_turns is null || _flush is null);
    }

    private void OnJoinGroup(JoinGroup join, Effects effects)
    {
        _clients.Join(join, _turns?.View, effects);
        ScheduleSend(effects);
    }

    private void OnSayInGroup(SayInGroup request, Effects effects)
    {
        // Admit returns null if it has dealt with the request itself, as for a repeated idempotency key.
        if (_idempotencyKeys.Admit(request, _outgoing.Incarnation, effects) is { } pendingSend)
            _clients.Senders.Send(request, pendingSend, effects);
        ScheduleSend(effects);
    }

    /// <summary>Handles the timer that checks whether a client still sends the rest of its long message.</summary>
    private void OnLongMessageTimer(RestDue due, Effects effects)
    {
        _clients.Senders.OnLongMessageTimer(due, effects);
        if (_outgoing.HasUnsent) ScheduleSend(effects);
    }

    private void OnActInGroup(ActInGroup act, Effects effects)
    {
        _clients.Senders.SubmitAction(act, effects);
        ScheduleSend(effects);
    }

    private void OnCallEnded(CallEnded ended, Effects effects)
    {
        _clients.OnCallEnded(ended);
        ScheduleSend(effects);
    }

    private void ForwardToProtocol(in Input input, Effects effects)
    {
        // These are not alternatives: a batch that ends the flush also belongs to the new order, and goes to both.
        if (_flush is not null) HandleFlushInput(_flush, input, effects);
        if (_turns is not null) HandleOrderInput(_turns, input, effects);
    }

    public void Describe(StateText state)
    {
        state.Add("order of", _turns?.View.Id.ToString() ?? "none");
        state.Add("items", $"{_stream.Received} received, {_stream.Delivered} told, {_stream.Stable} at all members");
        state.Add("members of groups", _table.MemberCount);
        state.Add("programs in groups", Programs);
    }

    /// <summary>Handles the timer of <see cref="ScheduleSend"/>: sends what is ready, and resumes delivery.</summary>
    private void OnSendTimer(Effects effects)
    {
        Invariant.That(_isSendScheduled);
        _isSendScheduled = false;
        // If a delivery changed a group in an earlier step, it asked for a new decision on the group's quorum. That
        // decision arrives before this timer fires, so delivery can resume.
        _clients.Quorum.IsDecisionPending = false;
        _clients.Deliveries.ReleaseAnswers(effects);
        _turns?.Send(effects);
        if (_turns is not null) DeliverItems(isViewEnding: false, effects);
    }

    private void OnViewInstalled(View view, Effects effects)
    {
        Invariant.That(view.Contains(_self) && view.Id.CompareTo(_stream.Id.View) > 0);
        _turns = null;
        _flush = new FlushProtocol(_self, _context.Configuration, view, _stream);
        // A node that has nothing to do with groups starts the flush only if a peer or a client needs it later.
        if (_table.MemberCount > 0 || HasWork) _flush.Start(effects);
    }

    /// <summary>
    /// Checks each message of the present view before its handler runs. Returns false, and reports the message, if its
    /// sender may not send it or it contradicts this node's state.
    /// </summary>
    private bool ValidateMessage(NodeId from, Message message, Effects effects)
    {
        var view = _flush?.View ?? _turns?.View;
        // A message of another view needs no check, because the handlers ignore it.
        if (view is null || OrderMessageValidator.ViewOf(message) != view.Id) return true;
        if (!OrderMessageValidator.IsSenderAllowed(from, message, _self, view))
        {
            effects.ReportInvalid(from, message);
            return false;
        }

        var fitsState = _flush?.IsConsistent(from, message) ?? _turns?.IsConsistent(from, message) ?? true;
        if (!fitsState) effects.ReportInconsistent(from, message);
        return fitsState;
    }

    /// <summary>Handles an input during a view change.</summary>
    private void HandleFlushInput(FlushProtocol flush, in Input input, Effects effects)
    {
        Invariant.That(_turns is null);
        var viewId = flush.View.Id;
        switch (input.Event)
        {
            case EndsDue due when due.View == viewId:
                flush.OnResendDue(due, effects);
                break;
            case EndsWanted wanted when wanted.View == viewId:
                flush.OnReportRequested(effects);
                break;
            case OrderEnds ends when ends.View == viewId:
                flush.OnReport(input.From, ends, effects);
                break;
            case EndsPlanned planned when planned.View == viewId:
                Invariant.That(input.From == flush.View.Coordinator);
                flush.OnPlan(planned, effects);
                break;
            case ItemsWanted wanted when wanted.View == viewId:
                flush.OnItemsRequested(input.From, wanted, effects);
                break;
            case ItemsAgain resent when resent.View == viewId:
                flush.OnItemsResent(resent, effects);
                break;
            case OrderEnded ended when ended.View == viewId:
                var haveAllFlushed = flush.RecordFlushed(input.From);
                if (haveAllFlushed) effects.Send(flush.View.Nodes, new OrderBegins(viewId));
                break;
            case OrderBegins begins when begins.View == viewId:
            // Another member's first batch can overtake the coordinator's OrderBegins.
            case ItemsOrdered batch when batch.View == viewId:
                BeginNewOrder(flush, effects);
                break;
        }
    }

    /// <summary>Delivers the remaining items of the previous view, and starts the order of the new one.</summary>
    private void BeginNewOrder(FlushProtocol flush, Effects effects)
    {
        var view = flush.View;
        var previousStream = _stream;
        var nodesFromSameView = flush.NodesFromSameView;
        Invariant.That(view.Id.CompareTo(previousStream.Id.View) > 0 && nodesFromSameView.Contains(_self));
        Invariant.That(flush.IsFlushed);
        _clients.EndView(nodesFromSameView);
        // The group may have lost its quorum with this view. Hold back the clients' answers until that is decided, so
        // that they learn of the loss before they receive the remaining messages.
        if (_stream.Delivered < _stream.Received) _clients.Deliveries.HoldAnswers();
        DeliverItems(isViewEnding: true, effects);
        _flush = null;
        _stream = new ItemStream(OrderId.Of(view));
        _turns = new TurnProtocol(_self, view, _stream, _outgoing);
        effects.Raise(new OrderBegun(view, previousStream.Id, previousStream.Delivered, nodesFromSameView));
        _clients.BeginView(view, nodesFromSameView, effects);
        ScheduleSend(effects);
    }

    /// <summary>Handles an input while a view's order is running.</summary>
    private void HandleOrderInput(TurnProtocol turns, in Input input, Effects effects)
    {
        var viewId = turns.View.Id;
        Invariant.That(viewId == _stream.Id.View);
        switch (input.Event)
        {
            case ItemsOrdered batch when batch.View == viewId:
                turns.OnBatchReceived(batch, effects);
                break;
            case OrderConfirmed confirmed when confirmed.View == viewId:
                turns.OnConfirmed(input.From, confirmed);
                break;
            case TurnGiven given when given.View == viewId:
                turns.OnTurnGranted(given);
                break;
            case OrderStable stable when stable.View == viewId:
                _stream.AdvanceStable(stable.Stable);
                break;
            default:
                return;
        }

        DeliverItems(isViewEnding: false, effects);
    }

    /// <summary>Delivers the items that are ready. While a view is ending, it delivers all without pausing.</summary>
    private void DeliverItems(bool isViewEnding, Effects effects)
    {
        while ((isViewEnding || !MustPause(effects)) && _stream.DeliverNext(isViewEnding) is { } item)
        {
            _clients.Deliver(item, _stream.Delivered, effects);
            effects.Raise(new ItemDelivered(_stream.Id, _stream.Delivered, item, isViewEnding));
        }

        Invariant.That(!isViewEnding || _stream.Delivered == _stream.Received);
        _clients.Deliveries.FlushMessages(effects);
        if (_turns is { HasMessagesToSend: true } || MustPause(effects)) ScheduleSend(effects);
    }

    /// <summary>
    /// Whether delivery must pause until the next step. After a group changes, its quorum is decided first, so that
    /// members learn of a loss before the next message. Delivery also pauses after many effects: each member is
    /// notified of each change, so a batch of joins could delay the heartbeats.
    /// </summary>
    private bool MustPause(Effects effects) => _clients.Quorum.IsDecisionPending || effects.Count >= MaxEffectsPerStep;

    /// <summary>
    /// Schedules a send with a zero-delay timer. It fires after all inputs that are waiting now, so their items go out
    /// in one batch. Between views nothing can be sent, so this only makes sure that the flush has started.
    /// </summary>
    private void ScheduleSend(Effects effects)
    {
        if (HasWork) _flush?.Start(effects);
        if (_isSendScheduled || _turns is null) return;
        _isSendScheduled = true;
        effects.After(TimeSpan.Zero, ItemsDue.Instance);
    }
}
