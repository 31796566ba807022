using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Native;

/// <summary>
/// One membership of a handle in a process group, from join to leave. Turns the node's answers into CPG callbacks.
/// </summary>
internal sealed class CpgMember
{
    /// <summary>
    /// The limit for messages that wait for a dispatch. Each counts with its length plus the overhead.
    /// </summary>
    private const int MaxPendingBytes = 64 << 20, MessageOverheadBytes = 256;

    private readonly CorosyncHandle _handle;
    private readonly CpgCallbacks _callbacks;
    private readonly CpgRings _rings;
    private readonly CpgName _name;
    private readonly GroupReader _reader;
    private readonly ulong _joinCall;
    private IReadOnlyList<GroupMember> _members = [];
    private long _pendingBytes;
    private bool _isLeaveRequested;

    // During a view change, the nodes that continue into the next view. Null once the members on all other nodes have
    // been reported as gone.
    private NodeSet? _survivingNodes;
    private bool _hasViewBegun;

    public CpgMember(CorosyncHandle handle, CpgCallbacks callbacks, CpgRings rings, string group)
    {
        _handle = handle;
        _callbacks = callbacks;
        _rings = rings;
        Group = group;
        _name = CpgName.FromGroupName(group).GetValueOrDefault();
        _reader = new GroupReader(group, skipsOwn: false);
        // Ask for views too, because a long member list arrives in parts and the view marks its end.
        _joinCall = handle.BeginCall(new JoinGroup(group, Text: "", IsMember: true, WantsViews: true), OnAnswer);
        Outbox = new CpgOutbox(handle, group, _joinCall);
    }

    public string Group { get; }

    public CpgOutbox Outbox { get; }

    public bool HasJoined { get; private set; }

    public bool IsLeaving { get; set; }

    /// <summary>Whether the member has left, or was refused or expelled.</summary>
    public bool IsOver { get; private set; }

    /// <summary>The number of answers so far, by which the background thread sees whether others are reading.</summary>
    public long AnswerCount { get; private set; }

    public bool IsBacklogged => Volatile.Read(ref _pendingBytes) >= MaxPendingBytes;

    /// <summary>
    /// Sends pending messages and then a pending leave, retrying what the node was too busy to accept.
    /// </summary>
    public void SendPending()
    {
        Outbox.Send();
        var shouldRequestLeave = IsLeaving && !_isLeaveRequested && !IsOver && Outbox.IsEmpty;
        if (!shouldRequestLeave || _reader.Own is not { } own) return;
        // Leave by expelling itself, so that it receives all messages ordered before the leave. Cancelling the call
        // would end delivery at once.
        _isLeaveRequested = true;
        _handle.BeginCall(
            new ActInGroup(Group, _joinCall, GroupItemKind.Expelled, own.Call, Content: default, IsPart: false),
            response => _isLeaveRequested = response.Answer is SaidInGroup { Outcome: GroupOutcome.Done });
    }

    private void OnAnswer(ClientTold response)
    {
        AnswerCount++;
        IsOver = response.IsLast;
        Outbox.IsDeliveryExpected = false;
        var isExpelled = response.Answer is SaidInGroup { Outcome: GroupOutcome.Expelled };
        if (HasJoined && response.IsLast && !isExpelled)
            throw new CsException(CsError.Library, $"the node has removed this process from '{Group}'");
        foreach (var groupEvent in _reader.Read(response.Answer))
            switch (groupEvent)
            {
                case GroupMessage message:
                    Post(message);
                    break;
                case GroupMembers part when !HasJoined:
                    _members = part.Members;
                    break;
                case GroupView view when !HasJoined && _reader.Own is { } own:
                    HasJoined = true;
                    Post(new GroupMembers(_members, [own], Gone: [], view.View));
                    if (_callbacks.WantsInitialRing) _rings.Post(view.View, view.Nodes);
                    break;
                case GroupMembers change when change.Joined.Count + change.Gone.Count > 0:
                    _members = change.Members;
                    Post(change);
                    break;
            }

        DelayRingCallbacks(response.Answer);
    }

    /// <summary>
    /// Holds back the ring callback of a new view until the members lost with that view have been reported. Ocf reports
    /// the view first, but Corosync reports it last, and <c>dlm_controld</c> waits for a ring after each lost member.
    /// </summary>
    private void DelayRingCallbacks(Message? answer)
    {
        if (answer is GroupViewEnds ends)
        {
            _survivingNodes = ends.Together;
            _hasViewBegun = false;
        }
        _hasViewBegun |= answer is GroupViewBegins;
        if (_survivingNodes is not { } survivingNodes) return;
        var areLossesReported =
            IsOver || (_hasViewBegun && _members.All(each => survivingNodes.Contains(each.Call.Node)));
        if (areLossesReported) _survivingNodes = null;
        _rings.SetHeld(_survivingNodes is not null);
    }

    private void Post(GroupMembers change) => _handle.Post(() =>
    {
        DlmDaemon.OnChange(Group, change, _reader.Own);
        _callbacks.NotifyMembershipChange(_name, change);
    });

    private void Post(GroupMessage message)
    {
        Interlocked.Add(ref _pendingBytes, MessageOverheadBytes + message.Content.Length);
        _handle.Post(() =>
        {
            Interlocked.Add(ref _pendingBytes, -MessageOverheadBytes - message.Content.Length);
            _callbacks.Deliver(_name, message);
        });
    }
}
