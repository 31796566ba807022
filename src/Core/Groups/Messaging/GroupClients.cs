using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Connects this node's clients to process groups. It turns their requests into items of the total order, and reports
/// the delivered items of their groups to them.
/// </summary>
internal sealed class GroupClients
{
    private readonly ComponentContext _node;
    private readonly GroupTable _table;
    private readonly OwnItems _own;
    private readonly SubscriptionList _subscriptions = new();
    private readonly LongMessages _long;
    private readonly StateTransfers _states;
    private readonly Introductions _introductions;
    private readonly MemberChanges _members;

    // The view whose items are being delivered, and its packed id.
    private View? _begun;
    private ulong _view;

    // The notice that the view ends with a loss of nodes. Set only while the remaining items of such a view are
    // delivered.
    private GroupViewEnds? _ends;

    public GroupClients(ComponentContext node, GroupTable table, OwnItems own)
    {
        _node = node;
        _table = table;
        _own = own;
        Quorum = new QuorumRules(table, _subscriptions);
        Deliveries = new DeliveryBuffer(_subscriptions, Quorum);
        _long = new LongMessages(_subscriptions);
        _states = new StateTransfers(table, _subscriptions, own, _long);
        _introductions = new Introductions(table, own, _long);
        Speakers = new GroupSenders(table, _subscriptions, own, Quorum);
        _members = new MemberChanges(table, _subscriptions, own, _long, _states, Quorum, Speakers);
    }

    public GroupSenders Speakers { get; }

    public int Count => _subscriptions.Count;

    public QuorumRules Quorum { get; }

    public DeliveryBuffer Deliveries { get; }

    /// <summary>Handles a client's request to join a group as a member, or to listen to it.</summary>
    /// <param name="view">
    /// Null between two views. A listener then receives the member list when the next view begins.
    /// </param>
    public void Join(JoinGroup asked, View? view, Effects effects)
    {
        Invariant.That(_subscriptions.Find(asked.Call) is null);
        if (GroupRequestRules.Resolve(asked, _node.Configuration) is not { } join)
        {
            effects.Answer(asked.Call, new SaidInGroup(GroupOutcome.Invalid));
            return;
        }

        var subscription = new GroupSubscription(join.Call, _own.NextCall(), join, _node);
        _subscriptions.Add(subscription);
        if (join.IsMember) _own.Add(subscription.Joins(GroupItemKind.Joined));
        else if (view is not null) subscription.ReportAll(view, _table.MembersOf(join.Group), effects);
    }

    /// <summary>
    /// Removes the subscription of a client that has ended its call or died. The group is told if the client was a
    /// member, or had begun a long message.
    /// </summary>
    public void End(CallEnded ended)
    {
        if (_subscriptions.Find(ended.Call) is not { } subscription) return;
        _subscriptions.Remove(subscription);
        var kind = ended.HasDied ? GroupItemKind.Died : GroupItemKind.Left;
        if (subscription.IsMember || subscription.IsWithinMessage)
            _own.Add(new GroupItem(kind, subscription.Group, subscription.Id, Number: 0, Content: default));
    }

    /// <summary>Prepares for the delivery of the view's remaining items.</summary>
    /// <param name="together">The nodes that move from the old view to the new one together with this node.</param>
    public void EndView(NodeSet together) =>
        _ends = together.Contains(_begun?.Nodes ?? NodeSet.Empty) ? null : new GroupViewEnds(_view, together);

    /// <summary>
    /// Begins a new view. Members are removed if their nodes are not in it, or come from a different previous view.
    /// </summary>
    public void Begin(View view, NodeSet together, Effects effects)
    {
        Invariant.That(Deliveries.IsAllDelivered); // No client may receive an item of the old view after the new view.
        Invariant.That(view.Nodes.Contains(together) && view.Id.Packed > _view);
        var lost = _table.Keep(together);
        foreach (var (group, _) in lost) ReportEnds(group, effects);
        _view = view.Id.Packed;
        _begun = view;
        _ends = null;
        foreach (var subscription in _subscriptions.All) subscription.ReportView(view, effects);
        _own.EndView(effects);
        _introductions.Begin(view.Nodes, together);
        foreach (var (group, from) in _long.Unfinished.ToArray())
        {
            if (together.Contains(from.Node)) continue;
            // A request for the group's state may have been waiting for the end of this long message.
            if (_long.Abandon(group, from, effects)) _states.Ask(group);
        }
        foreach (var (group, gone) in lost)
            _members.ReportGone(group, [.. gone.Select(id => new MemberGone(id, GoneReason.NodeGone))], _view, effects);
        if (_introductions.HaveEnded()) Unite(effects);
        Quorum.Renew(_view, place: 0, effects);
        foreach (var subscription in _subscriptions.All)
        {
            if (subscription is { IsMember: false, IsIn: false })
            {
                // A listener (a client that is not a member) that joined between two views has no member list yet.
                subscription.ReportAll(view, _table.MembersOf(subscription.Group), effects);
            }
            else if (subscription.Deciders is not null && together != view.Nodes)
            {
                // Ask again, because members that were not asked before may admit the client.
                _members.AskAgain(subscription);
            }
        }
    }

    /// <summary>Delivers the next item of the total order.</summary>
    public void Deliver(GroupItem item, ulong place, Effects effects)
    {
        Invariant.That(place > 0 && _begun is not null);
        if (!_begun.Contains(item.From.Node) || !_introductions.Expects(item))
        {
            // Every node that has the same order skips this item too.
            _own.Settle(item, GroupOutcome.Unknown, isTransitional: false, effects);
            effects.Dispute(item.From.Node, new ItemsAgain(_begun.Id, place, [item]));
            return;
        }

        var refusal = item.IsMessage ? Speakers.WhyNotDelivered(item) : null;
        _own.Settle(item, refusal, isTransitional: _ends is not null, effects);
        _introductions.OnDelivered(item);
        if (item.Kind == GroupItemKind.Announced)
        {
            if (!_introductions.HaveEnded()) return;
            Unite(effects);
            Quorum.Renew(_view, place, effects);
            return;
        }

        ReportEnds(item.Group, effects);
        if (refusal is null) Dispatch(item, effects);
        else if (item.IsRest && _long.Abandon(item.Group, item.From, effects)) _states.Ask(item.Group);
        if (!item.IsMessage) Quorum.Check(item.Group, _view, place, effects);
    }

    /// <summary>
    /// Completes the merge of partitions, once all nodes know the same members. Each group keeps one set of rules.
    /// </summary>
    private void Unite(Effects effects)
    {
        Invariant.That(_begun is not null);
        foreach (var (group, gone) in _table.Unite())
        {
            ReportEnds(group, effects);
            _members.PutOut(group, gone, _view, effects);
        }
    }

    private void ReportEnds(string group, Effects effects)
    {
        if (_ends is null) return;
        Invariant.That(_ends.View == _view);
        foreach (var subscription in _subscriptions.Of(group)) subscription.ReportEnds(_ends, effects);
    }

    /// <summary>Dispatches a delivered item by its kind, and notifies the clients that it concerns.</summary>
    private void Dispatch(GroupItem item, Effects effects)
    {
        Invariant.That(_begun is not null && item.Kind != GroupItemKind.Announced);
        switch (item.Kind)
        {
            case GroupItemKind.Said or GroupItemKind.Replied:
                OnMessage(item);
                break;
            case GroupItemKind.Unfinished:
                _long.OnUnfinished(item);
                break;
            case GroupItemKind.Joined or GroupItemKind.Admitted or GroupItemKind.Present:
                _members.OnJoined(item, _begun, effects);
                break;
            case GroupItemKind.Changed:
                var changed = _table.Change(item.Group, item.From, member => member with { Text = item.Content });
                if (changed is null) break;
                foreach (var subscription in _subscriptions.Of(item.Group))
                    subscription.ReportJoined(_view, item.From, changed, wasThere: true, effects);
                break;
            case GroupItemKind.Allowed or GroupItemKind.Refused:
                _members.OnAnswered(item, effects);
                break;
            case GroupItemKind.StateWanted:
                _states.OnWanted(item, effects);
                break;
            case GroupItemKind.StateGiven:
                _states.OnGiven(item, effects);
                break;
            case GroupItemKind.StateLost:
                _states.OnLost(item, effects);
                break;
            default:
                _members.OnGone(item, _view, effects);
                break;
        }
    }

    private void OnMessage(GroupItem item)
    {
        Invariant.That((item.Kind == GroupItemKind.Replied) == (item.About > 0));
        // A part of a long message is withheld if this node lacks an earlier part.
        var isReported = !(item.IsPart || item.IsRest) || _long.OnPart(item);
        // A request for the group's state may have been waiting for the last part.
        if (item is { IsRest: true, IsPart: false }) _states.Ask(item.Group);
        if (!isReported) return;
        Outsider? outsider = item.Process is { } its ? new(_node.Configuration.NameOf(item.From.Node), its) : null;
        var message = new MessageTold(
            item.From, item.Content, item.IsPart, item.IsRest, item.Number, _view, item.IsSafe, item.About, outsider);
        ProgramCall? recipient = item.Kind == GroupItemKind.Said ? null : item.To;
        Deliveries.Receive(item.Group, message, recipient);
    }
}
