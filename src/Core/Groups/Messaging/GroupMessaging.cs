using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Groups of programs and their messages (paper 4.3.1 and 4.3.3): joins, leaves and messages come to all members of
/// a group in one order, and members that stay together hear the same (virtual synchrony). It works in every partition,
/// with quorum or without, and writes nothing.
/// </summary>
/// <remarks>
/// One member, the sequencer, puts everything in order. This order is also causal and that of each sender, so weaker
/// guarantees need nothing of their own. What must not be heard before all nodes have it is sent as safe.
/// </remarks>
public sealed class GroupMessaging : IComponent, IDescribed, IReported, IBacklog
{
    private const int Level = 2;

    /// <summary>After so many messages a member confirms what it has, also if it has nothing to give.</summary>
    private const int Unconfirmed = 16;

    private const int MaxEffects = 4096;

    private readonly NodeId _self;
    private readonly ComponentContext _node;
    private readonly GroupTable _table = new();
    private readonly OwnItems _own;
    private readonly GroupPrograms _programs;
    private readonly SpeechKeys _keys;
    private ItemStream _stream = new(default);
    private OrderChange? _change;
    private View? _view;
    private Sequencer? _sequencer;
    private ulong _turn;
    private int _unconfirmed;
    private bool _isDue;

    public GroupMessaging(ComponentContext node)
    {
        (_self, _node) = (node.Self, node);
        _own = new OwnItems(_self);
        _keys = new SpeechKeys(node.Configuration.NameOf(_self));
        _programs = new GroupPrograms(_node, _table, _own);
    }

    public static ComponentKind Kind { get; } = new("messaging", "sequencer", 11)
    {
        Create = node => new GroupMessaging(node),
        Messages =
        [
            ItemsGiven.Wire, ItemsOrdered.Wire, OrderEnds.Wire, EndsWanted.Wire, EndsPlanned.Wire, ItemsWanted.Wire,
            ItemsAgain.Wire, OrderEnded.Wire, OrderBegins.Wire, JoinGroup.Wire, GroupChanged.Wire, GroupSaid.Wire,
            SayInGroup.Wire, SaidInGroup.Wire, ListGroups.Wire, GroupsTold.Wire, ActInGroup.Wire, GroupAsked.Wire,
            GroupStateTold.Wire, GroupQuorumTold.Wire, GroupViewEnds.Wire, AskGroupService.Wire, GroupServiceTold.Wire,
            MessageAbandoned.Wire, GroupViewBegins.Wire,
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

    /// <summary>How many programs on this node are in groups.</summary>
    public int Programs => _programs.Count;

    /// <summary>Programs are in groups, or something waits for its place in the order.</summary>
    private bool HasWork => Programs > 0 || !_own.IsEmpty;

    public IEnumerable<StatusValue> Status =>
    [
        new("members of groups", _table.Count),
        new("programs in groups", _programs.Count),
    ];

    public bool IsCongested => _own.IsCongested;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case ItemsOrdered ordered when ordered.View == _view?.Id:
                OnOrdered(input.From, ordered, effects);
                break;
            case ItemsGiven given when given.View == _view?.Id && _sequencer is not null:
                _sequencer.Take(input.From, given);
                if (_sequencer.CanGoOn) SendSoon(effects);
                break;
            case ItemsDue:
                Invariant.That(_isDue);
                _isDue = _programs.Quorum.HasAsked = false;
                _programs.News.Release(effects);
                if (_view is not null && _stream.Delivered < _stream.Received) Deliver(isEnding: false, effects);
                Send(effects);
                break;
            case JoinGroup join:
                _programs.Join(join, _view, effects);
                SendSoon(effects);
                break;
            case SayInGroup say:
                if (_keys.Admit(say, _own.Life, effects) is { } speech) _programs.Speakers.Say(say, speech, effects);
                SendSoon(effects);
                break;
            case RestDue due:
                _programs.Speakers.OnRestDue(due, effects);
                if (_own.HasNew) SendSoon(effects);
                break;
            case ActInGroup act:
                _programs.Speakers.Act(act, effects);
                SendSoon(effects);
                break;
            case ListGroups list:
                effects.Answer(list.Call, new GroupsTold(_table.After(list.After)));
                break;
            case AskGroupService asked:
                effects.Answer(asked.Call, _own.Service);
                break;
            case CallEnded ended:
                _programs.End(ended);
                SendSoon(effects);
                break;
            case GroupQuorumDecided decided:
                _programs.Decide(decided, effects);
                break;
            case Started started:
                _own.Life = started.Incarnation;
                break;
            case ViewInstalled { View: { Level: >= Level } view }:
                OnViewInstalled(view, effects);
                break;
            default:
                OnChange(input, effects);
                break;
        }

        Invariant.That(_view is null || _change is null);
    }

    public void Describe(StateText state)
    {
        state.Add("order of", _view?.Id.ToString() ?? "none");
        state.Add("items", $"{_stream.Received} received, {_stream.Delivered} told, {_stream.Stable} at all members");
        state.Add("members of groups", _table.Count);
        state.Add("programs in groups", Programs);
    }

    private void OnViewInstalled(View view, Effects effects)
    {
        Invariant.That(view.Contains(_self) && view.Id.CompareTo(_stream.Id.View) > 0);
        (_view, _sequencer) = (null, null);
        _change = new OrderChange(_self, _node.Configuration, view, _stream);
        if (_table.Count > 0 || HasWork) _change.Begin(effects);
    }

    /// <summary>Between two views.</summary>
    private void OnChange(in Input input, Effects effects)
    {
        if (_change is null) return;
        Invariant.That(_view is null && _sequencer is null);
        var view = _change.View.Id;
        switch (input.Event)
        {
            case EndsDue due when due.View == view:
                _change.OnDue(due, effects);
                break;
            case EndsWanted wanted when wanted.View == view:
                _change.OnEndsWanted(effects);
                break;
            case OrderEnds ends when ends.View == view:
                _change.OnEnds(input.From, ends, effects);
                break;
            case EndsPlanned planned when planned.View == view:
                Invariant.That(input.From == _change.View.Coordinator);
                _change.OnPlanned(planned, effects);
                break;
            case ItemsWanted wanted when wanted.View == view:
                _change.OnWanted(input.From, wanted, effects);
                break;
            case ItemsAgain again when again.View == view:
                _change.OnAgain(again, effects);
                break;
            case OrderEnded ended when ended.View == view:
                if (_change.OnEnded(input.From)) effects.Send(_change.View.Nodes, new OrderBegins(view));
                break;
            case OrderBegins begins when begins.View == view:
                Invariant.That(input.From == _change.View.Coordinator);
                Begin(_change, effects);
                break;
        }
    }

    private void Begin(OrderChange change, Effects effects)
    {
        Invariant.That(_view is null);
        Invariant.That(change.View.Id.CompareTo(_stream.Id.View) > 0);
        _programs.EndView(change.Together);
        if (_stream.Delivered < _stream.Received) _programs.News.Hold();
        Deliver(isEnding: true, effects);
        var (last, together) = (_stream, change.Together);
        Invariant.That(together.Contains(_self));
        (_view, _change, _stream) = (change.View, null, new ItemStream(OrderId.Of(change.View)));
        (_turn, _unconfirmed) = (0, 0);
        if (_view.Coordinator == _self) _sequencer = new Sequencer(_view);
        effects.Raise(new OrderBegun(_view, last.Id, last.Delivered, together));
        _programs.Begin(_view, together, effects);
        SendSoon(effects);
    }

    private void OnOrdered(NodeId from, ItemsOrdered ordered, Effects effects)
    {
        Invariant.That(from == _view?.Coordinator);
        Invariant.That(ordered.View == _stream.Id.View);
        if (!_stream.TryTake(ordered.First, ordered.Items)) return;
        _stream.OnStable(ordered.Stable);
        Deliver(isEnding: false, effects);
        _unconfirmed++;
        if (_unconfirmed >= Unconfirmed || ordered.Items.Any(item => item.IsSafe)) SendSoon(effects);
    }

    private void Deliver(bool isEnding, Effects effects)
    {
        while ((isEnding || !MustPause(effects)) && _stream.Next(isEnding) is { } item)
        {
            var isTold = _programs.Deliver(item, _stream.Delivered, effects);
            effects.Raise(new ItemDelivered(_stream.Id, _stream.Delivered, item, isEnding, isTold));
        }

        Invariant.That(!isEnding || _stream.Delivered == _stream.Received);
        _programs.News.TellHeard(effects);
        if (_own.HasNew || MustPause(effects)) SendSoon(effects);
    }

    /// <summary>
    /// After a change of a group its quorum is decided first, so members hear of a loss before the next message. Each
    /// member is told of each change, so a batch of joins can make enough answers to hold up the heartbeats.
    /// </summary>
    private bool MustPause(Effects effects) => _programs.Quorum.HasAsked || effects.Count >= MaxEffects;

    /// <summary>What comes in one moment goes out together: the alarm rings after everything that waits now.</summary>
    private void SendSoon(Effects effects)
    {
        if (HasWork) _change?.Begin(effects);
        if (_isDue || _view is null) return;
        _isDue = true;
        effects.After(TimeSpan.Zero, ItemsDue.Instance);
    }

    private void Send(Effects effects)
    {
        if (_view is null) return;
        Invariant.That((_sequencer is not null) == (_view.Coordinator == _self));
        foreach (var items in _own.HasNew ? Messages(_own.Give()) : [])
        {
            effects.Send(_view.Coordinator, new ItemsGiven(_view.Id, ++_turn, _stream.Received, items));
            _stream.Echoes.Expect(items);
            effects.Raise(new ItemsSent(_stream.Id, items));
            _unconfirmed = 0;
        }

        if (_unconfirmed > 0) effects.Send(_view.Coordinator, new ItemsGiven(_view.Id, ++_turn, _stream.Received, []));
        _unconfirmed = 0;
        while (_sequencer is { CanGoOn: true }) Echoes.Send(_sequencer.Next(), _view.Nodes, _self, effects);
    }

    private static IEnumerable<IReadOnlyList<GroupItem>> Messages(IEnumerable<GroupItem> items)
    {
        var message = new List<GroupItem>();
        var bytes = 0;
        foreach (var item in items)
            while (!ItemsOrdered.TryAdd(message, ref bytes, item))
            {
                yield return message;
                (message, bytes) = ([], 0);
            }

        if (message.Count > 0) yield return message;
    }
}
