using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Native;

/// <summary>
/// One membership of a handle in a process group, from join to leave. Turns the node's answers into CPG callbacks.
/// </summary>
/// <remarks>
/// CPG is Corosync's API for process groups, and a "ring" is its word for a view. All events of the group arrive as
/// answers to the one call that joined it: first the list of members, then the view, which completes the join, and
/// after that messages and changes of the members. The last answer to that call ends the membership.
/// </remarks>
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

    // The size of the messages whose callbacks wait for a dispatch.
    private long _pendingBytes;

    // Whether the request to leave is under way or has succeeded. It is reset if the node refuses, to allow a retry.
    private bool _isLeaveRequested;

    // During a view change, the nodes that continue into the next view; otherwise null. Here a view change lasts until
    // every group member on a node that dropped out has been reported as gone.
    private NodeSet? _survivingNodes;

    // Whether the next view has begun since the previous one ended.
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

    /// <summary>Whether the client has asked to leave. The request is sent once the outbox is empty.</summary>
    public bool IsLeaving { get; set; }

    /// <summary>Whether the member has left, or was refused or expelled.</summary>
    public bool IsOver { get; private set; }

    /// <summary>
    /// The number of answers received so far. While it grows, the library's background thread knows that the client's
    /// own threads are reading the connection.
    /// </summary>
    public long AnswerCount { get; private set; }

    /// <summary>Whether too many received messages wait for the client to dispatch them.</summary>
    public bool IsBacklogged => Volatile.Read(ref _pendingBytes) >= MaxPendingBytes;

    /// <summary>
    /// Sends pending messages and then a pending leave, retrying what the node was too busy to accept.
    /// </summary>
    public void SendPending()
    {
        Outbox.Send();
        var shouldRequestLeave = IsLeaving && !_isLeaveRequested && !IsOver && Outbox.IsEmpty;
        // Own is this process as a member of the group, and is null until the node has reported the join.
        if (!shouldRequestLeave || _reader.OwnMember is not { } own) return;
        // The member leaves by expelling itself, so that it receives all messages that are ordered before the leave.
        // Cancelling the join call would end delivery at once.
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
        // An expulsion is how a leave ends (see SendPending). Any other end of the membership is an error.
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
                case GroupView view when !HasJoined && _reader.OwnMember is { } own:
                    // The list of members is complete. Report it, with this process as the only one that has joined.
                    HasJoined = true;
                    Post(new GroupMembers(_members, [own], Gone: [], view.View));
                    if (_callbacks.WantsInitialRing) _rings.Post(view.View, view.Nodes);
                    break;
                // An event in which nobody joins or leaves only changes a member's text, which CPG does not report.
                case GroupMembers change when change.Joined.Count + change.Gone.Count > 0:
                    _members = change.Members;
                    Post(change);
                    break;
            }

        DelayRingCallbacks(response.Answer);
    }

    /// <summary>
    /// Holds back the ring callback of a new view until the members lost with that view have been reported. Ocf reports
    /// the new view before the lost members, but Corosync reports it after them. <c>dlm_controld</c> relies on
    /// Corosync's order: after each lost member it waits for a ring callback.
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
        // All losses have been reported once no remaining member is on a node that dropped out of the view.
        var areLossesReported =
            IsOver || (_hasViewBegun && _members.All(each => survivingNodes.Contains(each.Call.Node)));
        if (areLossesReported) _survivingNodes = null;
        _rings.SetHeld(_survivingNodes is not null);
    }

    /// <summary>Queues the callback for a change of the members, which runs at the client's next dispatch.</summary>
    private void Post(GroupMembers change) => _handle.Post(() =>
    {
        DlmDaemon.OnChange(Group, change, _reader.OwnMember);
        _callbacks.NotifyMembershipChange(_name, change);
    });

    /// <summary>Queues the callback for a message, and counts the message's size until the callback runs.</summary>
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
