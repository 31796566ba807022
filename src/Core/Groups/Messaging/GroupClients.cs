using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Connects this node's clients to process groups. It turns their requests into items of the total order, and reports
/// the delivered items of their groups to them.
/// </summary>
/// <remarks>
/// Here a member is a client that has joined a group, and a listener is one that only receives. An item is a message or
/// a change in a group, and all nodes deliver the items of a view in the same total order.
/// <para>
/// A long message is sent in several items: <c>IsPart</c> means that more follow, and <c>IsRest</c> that an earlier one
/// has come. When partitions merge, the nodes first announce their groups' members to each other in the new order.
/// </para>
/// <para>
/// A view change calls <see cref="EndView"/>, then <see cref="Deliver"/> for the old view's remaining items, and then
/// <see cref="BeginView"/>.
/// </para>
/// </remarks>
internal sealed class GroupClients
{
    private readonly ComponentContext _context;
    private readonly GroupTable _table;
    private readonly OutgoingItemQueue _outgoing;
    private readonly SubscriptionList _subscriptions = new();
    private readonly LongMessageTracker _longMessages;
    private readonly StateTransfers _stateTransfers;
    private readonly MergeAnnouncements _mergeAnnouncements;
    private readonly MemberChangeHandler _memberChanges;

    // The view whose items are being delivered, and its id packed into one number, as clients receive it.
    private View? _currentView;
    private ulong _packedViewId;

    // The notice that the view ends with a loss of nodes. Set only while the remaining items of such a view are
    // delivered.
    private GroupViewEnds? _viewEndNotice;

    public GroupClients(ComponentContext node, GroupTable table, OutgoingItemQueue outgoing)
    {
        _context = node;
        _table = table;
        _outgoing = outgoing;
        Quorum = new GroupQuorumTracker(table, _subscriptions);
        Deliveries = new DeliveryBuffer(_subscriptions, Quorum);
        _longMessages = new LongMessageTracker(_subscriptions);
        _stateTransfers = new StateTransfers(table, _subscriptions, outgoing, _longMessages);
        _mergeAnnouncements = new MergeAnnouncements(table, outgoing, _longMessages);
        Senders = new GroupSenders(table, _subscriptions, outgoing, Quorum);
        _memberChanges =
            new MemberChangeHandler(table, _subscriptions, outgoing, _longMessages, _stateTransfers, Quorum, Senders);
    }

    public GroupSenders Senders { get; }

    /// <summary>The number of this node's clients that are in a group, as members or listeners.</summary>
    public int Count => _subscriptions.Count;

    public GroupQuorumTracker Quorum { get; }

    public DeliveryBuffer Deliveries { get; }

    /// <summary>Handles a client's request to join a group as a member, or to listen to it.</summary>
    /// <param name="view">
    /// Null between two views. A listener then receives the member list when the next view begins.
    /// </param>
    public void Join(JoinGroup request, View? view, Effects effects)
    {
        Invariant.That(_subscriptions.Find(request.Call) is null);
        if (GroupRequestValidator.ResolveJoin(request, _context.Configuration) is not { } join)
        {
            effects.Answer(request.Call, new SaidInGroup(GroupOutcome.Invalid));
            return;
        }

        var subscription = new GroupSubscription(join.Call, _outgoing.CreateClientId(), join, _context);
        _subscriptions.Add(subscription);
        if (join.IsMember) _outgoing.Add(subscription.CreateJoinItem(GroupItemKind.Joined));
        else if (view is not null) subscription.ReportMemberList(view, _table.MembersOf(join.Group), effects);
    }

    /// <summary>
    /// Removes the subscription of a client that has ended its call or died. The group is told if the client was a
    /// member, or had begun a long message.
    /// </summary>
    public void OnCallEnded(CallEnded ended)
    {
        if (_subscriptions.Find(ended.Call) is not { } subscription) return;
        _subscriptions.Remove(subscription);
        var kind = ended.HasDied ? GroupItemKind.Died : GroupItemKind.Left;
        if (subscription.IsMember || subscription.IsSendingLongMessage)
            _outgoing.Add(new GroupItem(kind, subscription.Group, subscription.Id, Number: 0, Content: default));
    }

    /// <summary>Prepares for the delivery of the view's remaining items.</summary>
    /// <param name="nodesFromSameView">
    /// The nodes that move from the old view to the new one together with this node.
    /// </param>
    public void EndView(NodeSet nodesFromSameView)
    {
        var oldNodes = _currentView?.Nodes ?? NodeSet.Empty;
        var haveAllNodesStayed = nodesFromSameView.Contains(oldNodes);
        _viewEndNotice = haveAllNodesStayed ? null : new GroupViewEnds(_packedViewId, nodesFromSameView);
    }

    /// <summary>
    /// Begins a new view. Members are removed if their nodes are not in it, or come from a different previous view.
    /// </summary>
    public void BeginView(View view, NodeSet nodesFromSameView, Effects effects)
    {
        Invariant.That(Deliveries.IsAllDelivered); // No client may receive an item of the old view after the new view.
        Invariant.That(view.Nodes.Contains(nodesFromSameView) && view.Id.Packed > _packedViewId);

        // Remove the members on lost nodes. Report the end of the old view to their groups, and then the new view.
        var lostMembers = _table.RemoveMembersOutside(nodesFromSameView);
        foreach (var (group, _) in lostMembers) ReportViewEnd(group, effects);
        _packedViewId = view.Id.Packed;
        _currentView = view;
        _viewEndNotice = null;
        foreach (var subscription in _subscriptions.All) subscription.ReportView(view, effects);

        // Close what remains of the old view, and start the announcements if partitions have merged.
        _outgoing.EndView(effects);
        _mergeAnnouncements.BeginView(view.Nodes, nodesFromSameView);
        AbandonMessagesOfLostSenders(nodesFromSameView, effects);
        foreach (var (group, gone) in lostMembers)
            _memberChanges.ReportGone(
                group, [.. gone.Select(id => new MemberGone(id, GoneReason.NodeGone))], _packedViewId, effects);
        if (_mergeAnnouncements.TryFinishMerge()) CompleteMerge(effects);

        // Have every group's quorum decided anew, at the very start (position 0) of the new view's total order.
        Quorum.RequestAllDecisions(_packedViewId, position: 0, effects);
        ResumeInterruptedJoins(view, nodesFromSameView, effects);
    }

    /// <summary>Abandons the unfinished long messages of senders whose nodes were lost in the view change.</summary>
    private void AbandonMessagesOfLostSenders(NodeSet nodesFromSameView, Effects effects)
    {
        foreach (var (group, from) in _longMessages.Unfinished.ToArray())
            if (!nodesFromSameView.Contains(from.Node))
                AbandonLongMessage(group, from, effects);
    }

    private void AbandonLongMessage(string group, ProgramCall sender, Effects effects)
    {
        var hadUnfinishedMessage = _longMessages.Abandon(group, sender, effects);
        // A request for the group's state may have been waiting for the end of this long message.
        if (hadUnfinishedMessage) _stateTransfers.RequestMissingStates(group);
    }

    /// <summary>Continues the joins of this node's clients that a view change has held up.</summary>
    private void ResumeInterruptedJoins(View view, NodeSet nodesFromSameView, Effects effects)
    {
        var hasGainedNodes = nodesFromSameView != view.Nodes;
        foreach (var subscription in _subscriptions.All)
        {
            if (subscription is { IsMember: false, HasMemberList: false })
            {
                // A listener (a client that is not a member) that joined between two views has no member list yet.
                subscription.ReportMemberList(view, _table.MembersOf(subscription.Group), effects);
            }
            else if (subscription.MembersAskedToAdmit is not null && hasGainedNodes)
            {
                // The client still waits to be admitted. Ask again, because the members on the new nodes may admit it.
                _memberChanges.RepeatJoinRequest(subscription);
            }
        }
    }

    /// <summary>Delivers the next item of the total order.</summary>
    public void Deliver(GroupItem item, ulong position, Effects effects)
    {
        Invariant.That(position > 0 && _currentView is not null);
        if (!_currentView.Contains(item.From.Node) || !_mergeAnnouncements.IsExpected(item))
        {
            // The item is from a node outside the view, or does not fit the progress of the merge, so report its sender
            // and skip it. Every node that has the same order skips this item too.
            _outgoing.OnDelivered(item, GroupOutcome.Unknown, isTransitional: false, effects);
            effects.ReportInconsistent(item.From.Node, new ItemsAgain(_currentView.Id, position, [item]));
            return;
        }

        var refusal = item.IsMessage ? Senders.FindDeliveryRefusal(item) : null;
        _outgoing.OnDelivered(item, refusal, isTransitional: _viewEndNotice is not null, effects);
        _mergeAnnouncements.OnDelivered(item);
        if (item.Kind == GroupItemKind.Announced)
        {
            // A node has finished announcing its members. The merge is complete once all nodes have.
            if (!_mergeAnnouncements.TryFinishMerge()) return;
            CompleteMerge(effects);
            Quorum.RequestAllDecisions(_packedViewId, position, effects);
            return;
        }

        ReportViewEnd(item.Group, effects);
        // If a later part of a long message is refused, the receivers must discard the parts that they already have.
        if (refusal is null) Dispatch(item, effects);
        else if (item.IsRest) AbandonLongMessage(item.Group, item.From, effects);
        // Any item other than a message may have changed which nodes have members, and so the group's quorum.
        if (!item.IsMessage) Quorum.UpdateGroupNodes(item.Group, _packedViewId, position, effects);
    }

    /// <summary>
    /// Completes the merge of partitions, once all nodes know the same members. Each group keeps one set of rules.
    /// </summary>
    private void CompleteMerge(Effects effects)
    {
        Invariant.That(_currentView is not null);
        foreach (var (group, gone) in _table.ResolveConflictingRules())
        {
            ReportViewEnd(group, effects);
            _memberChanges.ExpelAfterMerge(group, gone, _packedViewId, effects);
        }
    }

    /// <summary>
    /// If the view is ending with a loss of nodes, reports that to a group's clients before they receive anything else.
    /// </summary>
    private void ReportViewEnd(string group, Effects effects)
    {
        if (_viewEndNotice is null) return;
        Invariant.That(_viewEndNotice.View == _packedViewId);
        foreach (var subscription in _subscriptions.GetByGroup(group))
            subscription.ReportViewEnd(_viewEndNotice, effects);
    }

    /// <summary>Dispatches a delivered item by its kind, and notifies the clients that it concerns.</summary>
    private void Dispatch(GroupItem item, Effects effects)
    {
        Invariant.That(_currentView is not null && item.Kind != GroupItemKind.Announced);
        switch (item.Kind)
        {
            case GroupItemKind.Said or GroupItemKind.Replied:
                // A message to the whole group, or a reply to one client.
                OnMessage(item);
                break;
            case GroupItemKind.Unfinished:
                // After a merge, a node announces a long message that one of its clients is still sending.
                _longMessages.OnUnfinishedAnnounced(item);
                break;
            case GroupItemKind.Joined or GroupItemKind.Admitted or GroupItemKind.Present:
                // A client joins directly, joins after being admitted, or is announced as a member after a merge.
                _memberChanges.OnJoined(item, _currentView, effects);
                break;
            case GroupItemKind.Changed:
                // A member has changed the text with which it describes itself to the group.
                var updatedMember =
                    _table.UpdateMember(item.Group, item.From, member => member with { Text = item.Content });
                if (updatedMember is null) break;
                foreach (var subscription in _subscriptions.GetByGroup(item.Group))
                    subscription.ReportJoined(_packedViewId, item.From, updatedMember, wasThere: true, effects);
                break;
            case GroupItemKind.Allowed or GroupItemKind.Refused:
                _memberChanges.OnAdmissionDecided(item, effects);
                break;
            case GroupItemKind.StateWanted:
                // This and the next two kinds transfer the group's application state to a client that needs it.
                _stateTransfers.OnStateRequested(item, effects);
                break;
            case GroupItemKind.StateGiven:
                _stateTransfers.OnStateReceived(item, effects);
                break;
            case GroupItemKind.StateLost:
                _stateTransfers.OnStateLost(item, effects);
                break;
            default:
                // The remaining kinds are Left, Died, Expelled and Abandoned.
                _memberChanges.OnMemberGone(item, _packedViewId, effects);
                break;
        }
    }

    private void OnMessage(GroupItem item)
    {
        // About is the number of the message that a reply answers, and zero in any other message.
        Invariant.That((item.Kind == GroupItemKind.Replied) == (item.About > 0));
        // A part of a long message is withheld if this node lacks an earlier part.
        var belongsToLongMessage = item.IsPart || item.IsRest;
        var isDeliverable = !belongsToLongMessage || _longMessages.RecordPart(item);
        // A request for the group's state may have been waiting for the last part.
        var isLastPart = item.IsRest && !item.IsPart;
        if (isLastPart) _stateTransfers.RequestMissingStates(item.Group);
        if (!isDeliverable) return;
        // An item carries the sender's process only if the sender is not a member. That of a member is already known.
        Outsider? outsider =
            item.Process is { } process ? new(_context.Configuration.NameOf(item.From.Node), process) : null;
        var message = new MessageTold(
            item.From, item.Content, item.IsPart, item.IsRest, item.Number, _packedViewId, item.IsSafe, item.About,
            outsider);
        // A reply goes to one client. Null stands for all clients of the group.
        ProgramCall? recipient = item.Kind == GroupItemKind.Said ? null : item.To;
        Deliveries.BufferMessage(item.Group, message, recipient);
    }
}
