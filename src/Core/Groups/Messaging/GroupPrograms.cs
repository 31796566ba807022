using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The programs on this node that are in groups or speak there: what they do becomes items of the common order, and
/// what happens in their groups is told to them.
/// </summary>
internal sealed class GroupPrograms
{
    private readonly ComponentContext _node;
    private readonly GroupTable _table;
    private readonly OwnItems _own;
    private readonly SeatList _seats = new();
    private readonly LongMessages _long;
    private readonly StateTransfers _states;
    private readonly Introductions _introductions;

    // The view whose order is told, and its number.
    private View? _begun;
    private ulong _view;

    // Null unless that view ends with a loss of nodes.
    private GroupViewEnds? _ends;

    public GroupPrograms(ComponentContext node, GroupTable table, OwnItems own)
    {
        (_node, _table, _own) = (node, table, own);
        Quorum = new QuorumRules(table);
        News = new SeatNews(_seats, Quorum);
        _long = new LongMessages(_seats);
        _states = new StateTransfers(table, _seats, own, _long);
        _introductions = new Introductions(table, own, _long);
        Speakers = new GroupSpeakers(table, _seats, own, Quorum);
    }

    public GroupSpeakers Speakers { get; }

    public int Count => _seats.Count;

    public QuorumRules Quorum { get; }

    public SeatNews News { get; }

    /// <param name="view">Null between two views. A listener is then told the members when the next one begins.</param>
    public void Join(JoinGroup asked, View? view, Effects effects)
    {
        Invariant.That(_seats.Find(asked.Call) is null);
        if (GroupRequestRules.Resolve(asked, _node.Configuration) is not { } join)
        {
            effects.Answer(asked.Call, new SaidInGroup(GroupOutcome.Invalid));
            return;
        }

        var seat = new GroupSeat(join.Call, _own.NextCall(), join, _node);
        _seats.Add(seat);
        if (join.IsMember) _own.Add(seat.Joins(GroupItemKind.Joined));
        else if (view is not null) seat.TellAll(view, _table.MembersOf(join.Group), effects);
    }

    /// <summary>A program wants no more answers, or has died.</summary>
    public void End(CallEnded ended)
    {
        if (_seats.Find(ended.Call) is not { } seat) return;
        _seats.Remove(seat);
        var kind = ended.HasDied ? GroupItemKind.Died : GroupItemKind.Left;
        if (seat.IsMember || seat.IsWithinMessage) _own.Add(new GroupItem(kind, seat.Group, seat.Id, 0, default));
    }

    /// <summary>The rest of the order of the view is about to be told.</summary>
    public void EndView(NodeSet together) =>
        _ends = together.Contains(_begun?.Nodes ?? NodeSet.Empty) ? null : new GroupViewEnds(_view, together);

    /// <summary>A new view begins. Members on nodes that are not in it, or come from elsewhere, are gone.</summary>
    public void Begin(View view, NodeSet together, Effects effects)
    {
        Invariant.That(News.IsAllTold); // No program hears something of the old view after the new one.
        Invariant.That(view.Nodes.Contains(together) && view.Id.Packed > _view);
        var lost = _table.Keep(together);
        foreach (var (group, _) in lost) TellEnds(group, effects);
        (_view, _begun, _ends) = (view.Id.Packed, view, null);
        foreach (var seat in _seats.All) seat.TellView(view, effects);
        _own.EndView(effects);
        _introductions.Begin(view.Nodes, together);
        foreach (var (group, from) in _long.Unfinished.ToArray())
            if (!together.Contains(from.Node) && _long.Abandon(group, from, effects))
                _states.Ask(group);
        foreach (var (group, gone) in lost)
            TellGone(group, [.. gone.Select(member => new MemberGone(member, GoneReason.NodeGone))], effects);
        if (_introductions.HaveEnded()) Unite(null, effects);
        Quorum.Renew(_view, 0, effects);
        foreach (var seat in _seats.All)
            if (seat is { IsMember: false, IsIn: false }) seat.TellAll(view, _table.MembersOf(seat.Group), effects);
            // Members that were not asked may let a program in.
            else if (seat.IsWaiting && together != view.Nodes) _own.Add(seat.Joins(GroupItemKind.Joined));
    }

    /// <summary>An item is in the common order.</summary>
    public void Deliver(GroupItem item, ulong place, Effects effects)
    {
        Invariant.That(place > 0 && _begun is not null && _begun.Nodes.Contains(item.From.Node));
        _own.Settle(item, effects);
        _introductions.Take(item);
        if (_introductions.HaveEnded()) Unite(place, effects);
        if (item.Kind == GroupItemKind.Announced) return;
        TellEnds(item.Group, effects);
        Take(item, effects);
        if (item.Kind is not (GroupItemKind.Said or GroupItemKind.Replied))
            Quorum.Look(item.Group, _view, place, effects);
    }

    /// <summary>Partitions have met, and all nodes know the same members. Each group keeps one set of rules.</summary>
    /// <param name="place">Null at the beginning of a view, when the quorum of all groups is decided anew.</param>
    private void Unite(ulong? place, Effects effects)
    {
        foreach (var (group, gone) in _table.Unite())
        {
            Invariant.That(_table.MembersOf(group).Count > 0);
            TellEnds(group, effects);
            foreach (var member in gone)
            {
                _long.Abandon(group, member, effects);
                if (_seats.Find(group, member) is { } seat) Refuse(seat, GroupOutcome.OtherRules, effects);
            }

            // Programs that wait ask again, because the members that were asked, or have let them in, may be gone.
            var putOut = new SortedSet<ProgramCall>(gone);
            _own.Drop(
                item => item.Group == group && (putOut.Contains(item.From) || item.Kind == GroupItemKind.Admitted),
                effects);
            foreach (var seat in _seats.Of(group))
                if (seat.IsWaiting) _own.Add(seat.Joins(GroupItemKind.Joined));
            MemberGone[] expelled = [.. gone.Select(member => new MemberGone(member, GoneReason.Expelled))];
            if (expelled.Length > 0) TellGone(group, expelled, effects);
        }

        if (place is { } at) Quorum.Renew(_view, at, effects);
    }

    private void TellEnds(string group, Effects effects)
    {
        if (_ends is null) return;
        Invariant.That(_ends.View == _view);
        foreach (var seat in _seats.Of(group)) seat.TellEnds(_ends, effects);
    }

    /// <summary>Something happens in a group: tells the programs that it is for.</summary>
    private void Take(GroupItem item, Effects effects)
    {
        switch (item.Kind)
        {
            case GroupItemKind.Said or GroupItemKind.Replied:
                OnSaid(item);
                break;
            case GroupItemKind.Unfinished:
                _long.OnUnfinished(item);
                break;
            case GroupItemKind.Joined or GroupItemKind.Admitted or GroupItemKind.Present:
                OnJoined(item, effects);
                break;
            case GroupItemKind.Changed:
                var changed = _table.Change(item.Group, item.From, member => member with { Text = item.Content });
                if (changed is null) break;
                foreach (var seat in _seats.Of(item.Group)) seat.TellJoined(_view, item.From, changed, true, effects);
                break;
            case GroupItemKind.Allowed or GroupItemKind.Refused:
                OnAnswered(item, effects);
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
                OnGone(item, effects);
                break;
        }
    }

    public void Decide(GroupQuorumDecided decided, Effects effects)
    {
        Quorum.Decide(decided);
        foreach (var seat in _seats.Of(decided.Group)) seat.Tell(new GroupQuorumTold(decided.IsQuorate), effects);
    }

    private void OnSaid(GroupItem item)
    {
        Invariant.That((item.Kind == GroupItemKind.Replied) == (item.About > 0));
        var isTold = !(item.IsPart || item.IsRest) || _long.OnPart(item);
        if (item is { IsRest: true, IsPart: false }) _states.Ask(item.Group);
        if (!isTold) return;
        Outsider? outsider = item.Process is { } its ? new(_node.Configuration.NameOf(item.From.Node), its) : null;
        var message = new MessageTold(
            item.From, item.Content, item.IsPart, item.IsRest, item.Number, _view, item.IsSafe, item.About, outsider);
        News.Hear(item.Group, message, item.Kind == GroupItemKind.Said ? null : item.To);
    }

    private void OnJoined(GroupItem item, Effects effects)
    {
        var mine = _seats.Find(item.Group, item.From);
        Invariant.That(_begun is not null && mine is not { IsMember: false });
        if (item.Kind != GroupItemKind.Present && _table.RulesOf(item.Group) is { } rules)
        {
            if (item.Rules != default && item.Rules != rules)
            {
                if (mine is not null) Refuse(mine, GroupOutcome.OtherRules, effects);
                return;
            }

            if (rules.AsksMembers && item.Kind == GroupItemKind.Joined)
            {
                if (mine is { IsIn: false }) mine.IsWaiting = true;
                foreach (var seat in _seats.Of(item.Group)) seat.TellAsked(item, effects);
                return;
            }

            item = item with { Rules = rules };
        }
        else if (item.Kind != GroupItemKind.Present && !Quorum.HasRoomFor(item.Rules))
        {
            if (mine is not null) Refuse(mine, GroupOutcome.Full, effects);
            return;
        }

        // Within a long message it cannot begin a state: it will not hear the message, and members that wait will.
        var isFirst = item.State == MemberState.Wanted && item.Kind != GroupItemKind.Present
            && _table.KeeperOf(item.Group) is null && !_long.Unfinished.Any(each => each.Group == item.Group);
        var state = isFirst ? MemberState.Kept : item.State;
        var member = new MemberEntry(item.Content, item.Rules, state, item.To, item.About, item.Process);
        if (!_table.Add(item.Group, item.From, member)) return;
        effects.Raise(new GroupSizeChanged(item.Group, _table.MembersOf(item.Group).Count));
        foreach (var seat in _seats.Of(item.Group))
            if (seat != mine || seat.IsIn)
                seat.TellJoined(_view, item.From, member, item.Kind == GroupItemKind.Present, effects);
        if (mine is not { IsIn: false }) return;
        mine.IsWaiting = false;
        mine.TellAll(_begun, _table.MembersOf(item.Group), effects);
        if (Quorum.IsQuorate(item.Group) is { } isQuorate) mine.Tell(new GroupQuorumTold(isQuorate), effects);
        if (member.State != MemberState.Wanted) return;
        mine.Tell(new GroupStateTold(GroupStateStep.Coming, default, default), effects);
        _states.OnJoined(mine);
    }

    /// <summary>A member has decided about a program that wants to join.</summary>
    private void OnAnswered(GroupItem item, Effects effects)
    {
        if (_seats.Find(item.Group, item.To) is not { IsWaiting: true } seat) return;
        Invariant.That(seat is { IsMember: true, IsIn: false });
        if (item.Kind == GroupItemKind.Refused) Refuse(seat, GroupOutcome.Refused, effects);
        else _own.Add(seat.Joins(GroupItemKind.Admitted));
    }

    private void OnGone(GroupItem item, Effects effects)
    {
        Invariant.That(item.Kind is GroupItemKind.Left or GroupItemKind.Died or GroupItemKind.Expelled
            or GroupItemKind.Abandoned);
        var (gone, reason) = item.Kind switch
        {
            GroupItemKind.Expelled => (item.To, GoneReason.Expelled),
            GroupItemKind.Died => (item.From, GoneReason.Died),
            _ => (item.From, GoneReason.Left),
        };
        if (_long.Abandon(item.Group, gone, effects)) _states.Ask(item.Group);
        if (item.Kind == GroupItemKind.Abandoned || !_table.Remove(item.Group, gone)) return;
        TellGone(item.Group, [new MemberGone(gone, reason)], effects);
        if (_seats.Find(item.Group, gone) is { } expelled) Refuse(expelled, GroupOutcome.Expelled, effects);
    }

    private void TellGone(string group, MemberGone[] gone, Effects effects)
    {
        Invariant.That(gone.Length > 0 && !_table.MembersOf(group).ContainsKey(gone[0].Id));
        foreach (var part in gone.Chunk(GroupChanged.MaxMembers))
        foreach (var seat in _seats.Of(group))
            seat.Tell(new GroupChanged(_view, [], part), effects);
        effects.Raise(new GroupSizeChanged(group, _table.MembersOf(group).Count));
        _states.Ask(group);
        if (_table.MembersOf(group).Count > 0) return;
        // No member is left that could let a program in.
        foreach (var seat in _seats.Of(group))
            if (seat.IsWaiting)
                _own.Add(seat.Joins(GroupItemKind.Joined));
    }

    /// <summary>The program is not, or no longer, in the group.</summary>
    private void Refuse(GroupSeat seat, GroupOutcome why, Effects effects)
    {
        Invariant.That(_seats.Find(seat.Call) == seat);
        Speakers.Abandon(seat, null);
        seat.TellOut(why, effects);
        _seats.Remove(seat);
    }
}
