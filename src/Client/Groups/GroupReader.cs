using System.Collections.Immutable;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// Turns the node's answers into group events. It tracks the members, reassembles long messages, and holds events back
/// during a state transfer, until the client has the state to which they apply.
/// </summary>
internal sealed class GroupReader(string group, bool skipsOwn, bool isMember = true)
{
    /// <summary>The approximate memory overhead in bytes of an event, or of each member that it lists.</summary>
    private const int Overhead = 256;

    private static readonly ImmutableSortedSet<GroupMember> Nobody = ImmutableSortedSet<GroupMember>.Empty
        .WithComparer(Comparer<GroupMember?>.Create((one, other) => Nullable.Compare(one?.Call, other?.Call)));

    // The parts received so far of each sender's long message, and of the group's state.
    private readonly Dictionary<ProgramCall, List<byte>> _parts = [];
    private readonly List<byte> _state = [];

    // The most recently expelled members. Messages that they sent earlier may still arrive.
    private readonly Queue<GroupMember> _expelled = [];

    // Immutable, so that events can share it. A copy for each change would cost quadratic time and memory.
    private ImmutableSortedSet<GroupMember> _members = Nobody;

    // The events held back until the state arrives. Null unless a state transfer is in progress.
    private List<GroupEvent>? _heldEvents;

    // The last view whose end was announced. Messages of that view that arrive afterwards are transitional.
    private ulong _endedView;

    /// <summary>
    /// This client as a member, once it has joined. It is the first member reported that was not there before.
    /// </summary>
    public GroupMember? Own { get; private set; }

    public bool HasQuorum { get; private set; }

    /// <summary>Whether a state transfer is in progress.</summary>
    public bool IsWaiting => _heldEvents is not null;

    /// <summary>The member that was last asked for the state; null before that.</summary>
    public GroupMember? Donor { get; private set; }

    /// <summary>The approximate size in bytes of the events that are held back for the state.</summary>
    public long Backlog { get; private set; }

    /// <summary>Processes one answer, and returns the events that can be delivered now.</summary>
    public IEnumerable<GroupEvent> Read(Message? answer)
    {
        if (answer is GroupStateTold response) return HandleStateTransfer(response);
        var events = EventsOf(answer);
        if (_heldEvents is null) return events;
        // A reply is for this client alone, and changes no state of the group.
        foreach (var groupEvent in events.Where(groupEvent => groupEvent is not GroupReply))
        {
            _heldEvents.Add(groupEvent);
            Backlog += SizeOf(groupEvent);
        }

        return events.OfType<GroupReply>();
    }

    /// <summary>
    /// Frees all buffers once the state can no longer arrive, because the client may keep the group object for a long
    /// time.
    /// </summary>
    public void DropBacklog()
    {
        DrainHeldEvents();
        _parts.Clear();
        _state.Clear();
        _state.TrimExcess();
    }

    public static long SizeOf(GroupEvent groupEvent) => Overhead + groupEvent switch
    {
        GroupMessage message => message.Content.Length,
        GroupMembers members => Overhead * (members.Joined.Count + members.Gone.Count),
        GroupTransition transition => IntPtr.Size * transition.Together.Count,
        _ => 0,
    };

    private IReadOnlyList<GroupEvent> EventsOf(Message? answer) => answer switch
    {
        GroupChanged changed => [Change(changed)],
        GroupSaid delivered => Receive(delivered.Messages),
        MessageAbandoned abandoned => Forget(abandoned.From),
        GroupViewEnds ends => [End(ends)],
        GroupViewBegins begins => [new GroupView(begins.View, begins.Nodes)],
        GroupAsked asked => [new GroupApplication(MemberOf(asked.Program))],
        GroupQuorumTold response => [ApplyQuorumChange(response)],
        _ => [],
    };

    private GroupQuorumChanged ApplyQuorumChange(GroupQuorumTold response)
    {
        HasQuorum = response.IsQuorate;
        return new GroupQuorumChanged(response.IsQuorate);
    }

    private GroupEvent[] Forget(ProgramCall sender)
    {
        _parts.Remove(sender);
        return [];
    }

    private GroupTransition End(GroupViewEnds ends)
    {
        _endedView = ends.View;
        return new(ends.View, [.. _members.Where(member => ends.Together.Contains(member.Call.Node))]);
    }

    private GroupMembers Change(GroupChanged changed)
    {
        var listed = _members.ToBuilder();
        var gone = new List<GoneMember>();
        foreach (var (id, reason) in changed.Gone)
            if (Find(id) is { } member && listed.Remove(member))
                gone.Add(new GoneMember(member, (GoneBecause)reason));
        foreach (var (member, because) in gone)
            if (because == GoneBecause.Expelled)
                _expelled.Enqueue(member);
        while (_expelled.Count > GroupChanged.MaxMembers) _expelled.Dequeue();

        var joined = new List<GroupMember>();
        var met = new List<GroupMember>();
        foreach (var each in changed.Joined)
        {
            var member = MemberOf(each);
            // A known member is listed again when it has changed its text, and replaces its old entry.
            var isNew = !listed.Remove(member);
            if (isNew) joined.Add(member);
            if (isNew && each.WasThere) met.Add(member);
            listed.Add(member);
            if (isMember && !each.WasThere) Own ??= member;
        }

        _members = listed.ToImmutable();
        return new GroupMembers(_members, joined, gone, changed.View) { Met = met };
    }

    private IEnumerable<GroupEvent> HandleStateTransfer(GroupStateTold response)
    {
        switch (response.Step)
        {
            case GroupStateStep.Wanted:
                return [new StateAsked(response.Member, response.Request)];
            case GroupStateStep.Coming or GroupStateStep.Begins:
                // Drop the messages held so far, because the state will include their effects.
                var before = DrainHeldEvents().Where(groupEvent => groupEvent is not GroupMessage);
                _heldEvents = [];
                Donor = Find(response.Member);
                _state.Clear();
                return before;
            case GroupStateStep.Lost:
                return DrainHeldEvents();
            default:
                // The remaining steps carry a part of the state, or its last part.
                _state.AddRange(response.Content.Bytes.Span);
                if (response.Step == GroupStateStep.Part) return [];
                return [new GroupState(_state.ToArray()), .. DrainHeldEvents()];
        }
    }

    private List<GroupEvent> DrainHeldEvents()
    {
        var early = _heldEvents ?? [];
        _heldEvents = null;
        Backlog = 0;
        return early;
    }

    private List<GroupEvent> Receive(IReadOnlyList<MessageTold> messages)
    {
        var heard = new List<GroupEvent>(messages.Count);
        for (var i = 0; i < messages.Count; i++)
            if (Receive(messages[i]) is { } message)
                heard.Add(message);
        return heard;
    }

    /// <summary>
    /// Returns the event for a message. Returns null if more parts are to come, its first part was missed, or it is an
    /// own message that is skipped.
    /// </summary>
    private GroupEvent? Receive(MessageTold message)
    {
        var content = message.Content.Bytes;
        var isReply = message.About > 0;
        if (isReply) return new GroupReply(message.About, MessageOf(message, content));
        if (skipsOwn && message.From == Own?.Call) return null;
        if (message.IsRest && !_parts.ContainsKey(message.From)) return null;
        if (!message.IsRest) _parts.Remove(message.From);
        if (message.IsPart || _parts.ContainsKey(message.From))
        {
            if (!_parts.TryGetValue(message.From, out var parts))
            {
                parts = [];
                _parts.Add(message.From, parts);
            }

            parts.AddRange(content.Span);
            if (message.IsPart) return null;
            content = parts.ToArray();
            _parts.Remove(message.From);
        }

        return MessageOf(message, content);
    }

    private GroupMessage MessageOf(MessageTold message, ReadOnlyMemory<byte> content)
    {
        var member = Find(message.From);
        return new GroupMessage(member, content)
        {
            Group = group,
            Sender = member ?? StrangerOf(message.From, message.Outsider),
            Number = message.Number,
            View = message.View,
            IsSafe = message.IsSafe,
            IsTransitional = message.View == _endedView,
            Call = message.From,
        };
    }

    /// <summary>
    /// Finds a member by binary search. The set's own search would need a member object to be allocated for each
    /// message.
    /// </summary>
    private GroupMember? Find(ProgramCall id)
    {
        var low = 0;
        var high = _members.Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            var member = _members[middle];
            var order = member.Call.CompareTo(id);
            if (order == 0) return member;
            if (order < 0) low = middle + 1;
            else high = middle;
        }

        return null;
    }

    /// <summary>Describes a sender that is not a member: an outside client, or a recently expelled member.</summary>
    private GroupMember? StrangerOf(ProgramCall id, Outsider? outsider) => outsider is null
        ? _expelled.FirstOrDefault(member => member.Call == id)
        : MemberOf(new MemberJoined(id, outsider.Node, Text: "", WasThere: false, outsider.Process));

    private static GroupMember MemberOf(MemberJoined joined) =>
        new($"{joined.Id.Node.Index}.{joined.Id.Life}.{joined.Id.Number}", joined.Node, joined.Text)
        {
            Call = joined.Id, Process = joined.Process,
        };
}
