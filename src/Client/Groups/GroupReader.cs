using System.Collections.Immutable;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// Turns the node's answers into group events. It tracks the members, reassembles long messages, and holds events back
/// during a state transfer, until the client has the state to which they apply.
/// </summary>
/// <remarks>
/// A client is identified by a <c>ProgramCall</c>: the node, incarnation and number of its join request. That is a
/// member's <c>Call</c>, and a message's <c>From</c>. In a state transfer, a new member is first notified that the
/// state is coming, and holds its events back. An existing member, the donor, then sends the state in parts. After the
/// last part the new member gets the state, followed by the held events.
/// </remarks>
/// <param name="group">The name of the group.</param>
/// <param name="skipsOwn">Whether the client's own messages are left out.</param>
/// <param name="isMember">False for a client that reads the group's events without being a member.</param>
internal sealed class GroupReader(string group, bool skipsOwn, bool isMember = true)
{
    /// <summary>The approximate memory overhead in bytes of an event, or of each member that it lists.</summary>
    private const int OverheadBytes = 256;

    /// <summary>The empty set of members, sorted by their ids, as <see cref="FindMember"/> requires.</summary>
    private static readonly ImmutableSortedSet<GroupMember> NoMembers = ImmutableSortedSet<GroupMember>.Empty
        .WithComparer(Comparer<GroupMember?>.Create((left, right) => Nullable.Compare(left?.Call, right?.Call)));

    // The parts received so far of each sender's long message, and of the group's state.
    private readonly Dictionary<ProgramCall, List<byte>> _partialMessages = [];
    private readonly List<byte> _partialState = [];

    // The most recently expelled members. Messages that they sent earlier may still arrive.
    private readonly Queue<GroupMember> _expelled = [];

    // Immutable, so that events can share it. A copy for each change would cost quadratic time and memory.
    private ImmutableSortedSet<GroupMember> _members = NoMembers;

    // The events held back until the state arrives. Null unless a state transfer is in progress.
    private List<GroupEvent>? _heldEvents;

    // The last view whose end was announced. Messages of that view that arrive afterwards are transitional, which
    // means that the members on the lost nodes may not have received them.
    private ulong _endedView;

    /// <summary>
    /// This client as a member, once it has joined. The node's first list of members shows all others as already
    /// present, so this client is the first one that is reported as having just joined.
    /// </summary>
    public GroupMember? OwnMember { get; private set; }

    public bool HasQuorum { get; private set; }

    /// <summary>Whether a state transfer is in progress.</summary>
    public bool IsAwaitingState => _heldEvents is not null;

    /// <summary>The member that was last asked for the state; null before that.</summary>
    public GroupMember? StateDonor { get; private set; }

    /// <summary>The approximate size in bytes of the events that are held back for the state.</summary>
    public long BacklogBytes { get; private set; }

    /// <summary>Processes one answer, and returns the events that can be delivered now.</summary>
    public IEnumerable<GroupEvent> Read(Message? answer)
    {
        if (answer is GroupStateTold response) return HandleStateTransfer(response);
        var events = ConvertToEvents(answer);
        if (_heldEvents is null) return events;
        // A reply is for this client alone, and changes no state of the group.
        foreach (var groupEvent in events.Where(groupEvent => groupEvent is not GroupReply))
        {
            _heldEvents.Add(groupEvent);
            BacklogBytes += EstimateSize(groupEvent);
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
        _partialMessages.Clear();
        _partialState.Clear();
        _partialState.TrimExcess();
    }

    public static long EstimateSize(GroupEvent groupEvent) => OverheadBytes + groupEvent switch
    {
        GroupMessage message => message.Content.Length,
        GroupMembers members => OverheadBytes * (members.Joined.Count + members.Gone.Count),
        GroupTransition transition => IntPtr.Size * transition.Together.Count,
        _ => 0,
    };

    private IReadOnlyList<GroupEvent> ConvertToEvents(Message? answer) => answer switch
    {
        GroupChanged changed => [ApplyMemberChange(changed)],
        GroupSaid delivered => Receive(delivered.Messages),
        MessageAbandoned abandoned => DropPartialMessage(abandoned.From),
        GroupViewEnds ends => [ApplyViewEnd(ends)],
        GroupViewBegins begins => [new GroupView(begins.View, begins.Nodes)],
        GroupAsked asked => [new GroupApplication(CreateMember(asked.Program))],
        GroupQuorumTold response => [ApplyQuorumChange(response)],
        _ => [],
    };

    private GroupQuorumChanged ApplyQuorumChange(GroupQuorumTold response)
    {
        HasQuorum = response.IsQuorate;
        return new GroupQuorumChanged(response.IsQuorate);
    }

    private GroupEvent[] DropPartialMessage(ProgramCall sender)
    {
        _partialMessages.Remove(sender);
        return [];
    }

    private GroupTransition ApplyViewEnd(GroupViewEnds ends)
    {
        _endedView = ends.View;
        // Together holds the nodes that go on to the next view with this one.
        return new(ends.View, [.. _members.Where(member => ends.Together.Contains(member.Call.Node))]);
    }

    private GroupMembers ApplyMemberChange(GroupChanged changed)
    {
        // Remove the members that are gone, and remember the latest expelled ones.
        var members = _members.ToBuilder();
        var gone = new List<GoneMember>();
        foreach (var (id, reason) in changed.Gone)
            if (FindMember(id) is { } member && members.Remove(member))
                gone.Add(new GoneMember(member, (GoneBecause)reason));
        foreach (var (member, because) in gone)
            if (because == GoneBecause.Expelled)
                _expelled.Enqueue(member);
        while (_expelled.Count > GroupChanged.MaxMembers) _expelled.Dequeue();

        // Add the members that are new to this client, and update the known ones.
        var joined = new List<GroupMember>();
        var newlyDiscoveredMembers = new List<GroupMember>();
        foreach (var entry in changed.Joined)
        {
            var member = CreateMember(entry);
            // A known member is listed again when it has changed its text, and replaces its old entry.
            var isNew = !members.Remove(member);
            // WasThere means that the member has not just joined, but that this client only now learns of it.
            var hasJustJoined = !entry.WasThere;
            if (isNew) joined.Add(member);
            if (isNew && !hasJustJoined) newlyDiscoveredMembers.Add(member);
            members.Add(member);
            if (isMember && hasJustJoined) OwnMember ??= member;
        }

        _members = members.ToImmutable();
        return new GroupMembers(_members, joined, gone, changed.View) { Met = newlyDiscoveredMembers };
    }

    private IEnumerable<GroupEvent> HandleStateTransfer(GroupStateTold response)
    {
        switch (response.Step)
        {
            case GroupStateStep.Wanted:
                // This client is the donor: another member needs its state.
                return [new StateRequested(response.Member, response.Request)];
            case GroupStateStep.Coming or GroupStateStep.Begins:
                // This client is about to get the state, from a first or a new donor. Drop the messages held so far,
                // because the state will include their effects, and deliver the other held events.
                var earlierEvents = DrainHeldEvents().Where(groupEvent => groupEvent is not GroupMessage);
                _heldEvents = [];
                StateDonor = FindMember(response.Member);
                _partialState.Clear();
                return earlierEvents;
            case GroupStateStep.Lost:
                // No member is left that has the state, so stop waiting for it.
                return DrainHeldEvents();
            default:
                // The remaining steps carry a part of the state, or its last part.
                _partialState.AddRange(response.Content.Bytes.Span);
                if (response.Step == GroupStateStep.Part) return [];
                return [new GroupState(_partialState.ToArray()), .. DrainHeldEvents()];
        }
    }

    private List<GroupEvent> DrainHeldEvents()
    {
        var held = _heldEvents ?? [];
        _heldEvents = null;
        BacklogBytes = 0;
        return held;
    }

    private List<GroupEvent> Receive(IReadOnlyList<MessageTold> messages)
    {
        var events = new List<GroupEvent>(messages.Count);
        for (var i = 0; i < messages.Count; i++)
            if (Receive(messages[i]) is { } message)
                events.Add(message);
        return events;
    }

    /// <summary>
    /// Returns the event for a message. Returns null if more parts are to come, its first part was missed, or it is an
    /// own message that is skipped.
    /// </summary>
    private GroupEvent? Receive(MessageTold message)
    {
        var content = message.Content.Bytes;
        // About is the number of the message that a reply answers, and zero for an ordinary message.
        var isReply = message.About > 0;
        if (isReply) return new GroupReply(message.About, CreateMessage(message, content));
        if (skipsOwn && message.From == OwnMember?.Call) return null;

        // A long message arrives in parts. IsPart means that more follow, and IsRest that earlier ones came before.
        var hasMissedBeginning = message.IsRest && !_partialMessages.ContainsKey(message.From);
        if (hasMissedBeginning) return null;
        // A new message discards any unfinished one of the same sender.
        if (!message.IsRest) _partialMessages.Remove(message.From);
        var belongsToLongMessage = message.IsPart || _partialMessages.ContainsKey(message.From);
        if (belongsToLongMessage)
        {
            if (!_partialMessages.TryGetValue(message.From, out var parts))
            {
                parts = [];
                _partialMessages.Add(message.From, parts);
            }

            parts.AddRange(content.Span);
            if (message.IsPart) return null;
            content = parts.ToArray();
            _partialMessages.Remove(message.From);
        }

        return CreateMessage(message, content);
    }

    private GroupMessage CreateMessage(MessageTold message, ReadOnlyMemory<byte> content)
    {
        var member = FindMember(message.From);
        return new GroupMessage(member, content)
        {
            Group = group,
            Sender = member ?? ResolveNonMember(message.From, message.Outsider),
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
    private GroupMember? FindMember(ProgramCall id)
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
    private GroupMember? ResolveNonMember(ProgramCall id, Outsider? outsider) => outsider is null
        ? _expelled.FirstOrDefault(member => member.Call == id)
        : CreateMember(new MemberJoined(id, outsider.Node, Text: "", WasThere: false, outsider.Process));

    /// <summary>Creates a member, whose id has the form <c>NODE.INCARNATION.CALL</c>.</summary>
    private static GroupMember CreateMember(MemberJoined joined) =>
        new($"{joined.Id.Node.Index}.{joined.Id.Life}.{joined.Id.Number}", joined.Node, joined.Text)
        {
            Call = joined.Id, Process = joined.Process,
        };
}
