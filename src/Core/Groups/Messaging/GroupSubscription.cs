using System.Text;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The subscription of one local client to one process group, as a member, a listener or a client waiting to join. It
/// buffers and sends the answers to that client.
/// </summary>
/// <remarks>
/// A member is a client that has joined the group, and a listener only receives. The client's request to join stays
/// open, and everything that it receives is an answer to that call: first the member list, then messages and changes,
/// and last the reason for its removal (the answer <c>SaidInGroup</c>, despite its name). Messages are buffered, so
/// that one answer carries many.
/// Separately, all answers can be held during a view change, so that a loss of quorum is reported before the messages.
/// </remarks>
internal sealed class GroupSubscription(ClientCall call, ProgramCall id, JoinGroup join, ComponentContext context)
{
    /// <summary>The size at which an answer is full, in bytes.</summary>
    private const int MaxAnswerBytes = 256 << 10;

    private static readonly GroupQuorumTold QuorumLostAnswer = new(IsQuorate: false);

    private readonly List<MessageTold> _buffered = [];

    // The packed id of the last view whose end was reported to the client.
    private ulong _lastReportedViewEnd;

    // The answers that wait for a quorum decision; null while answers are sent at once.
    private List<ClientAnswer>? _heldAnswers;

    /// <summary>The client's open request to join, to which all answers are sent.</summary>
    public ClientCall Call => call;

    /// <summary>The id by which all nodes know the client.</summary>
    public ProgramCall Id => id;

    public string Group => join.Group;

    /// <summary>Whether the client has asked to be a member, even if it is not admitted yet; else it listens.</summary>
    public bool IsMember => join.IsMember;

    public ProgramProcess? Process => join.Process;

    /// <summary>The rules that the client has named.</summary>
    public GroupRules Rules => join.Rules;

    /// <summary>The text that describes the client to the members.</summary>
    public Payload Text { get; set; } = new(Encoding.UTF8.GetBytes(join.Text));

    /// <summary>Whether the client has received the member list, and so receives everything that follows it.</summary>
    public bool HasMemberList { get; private set; }

    /// <summary>
    /// In a group whose members must admit new clients: the members that were asked to admit this client. Null unless
    /// the client is waiting for their first answer.
    /// </summary>
    public ProgramCall[]? MembersAskedToAdmit { get; set; }

    /// <summary>Whether a member has admitted the client, and the admission is waiting to be ordered.</summary>
    public bool IsAdmissionPending { get; set; }

    /// <summary>Whether the client is in the middle of sending a long message, which is sent in parts.</summary>
    public bool IsSendingLongMessage => UnfinishedMessage is not null;

    /// <summary>
    /// For the unfinished long message: the request with its latest part, and the size of all parts so far.
    /// </summary>
    public (PendingSend Last, int Bytes)? UnfinishedMessage { get; set; }

    /// <summary>
    /// Whether a <see cref="RestDue"/> timer is pending, which checks that the client goes on with its long message.
    /// </summary>
    public bool HasLongMessageTimer { get; set; }

    /// <summary>
    /// Why the beginning of the client's long message was refused or abandoned. The remaining parts are refused too.
    /// </summary>
    public GroupOutcome? LongMessageRefusal { get; set; }

    /// <summary>
    /// The senders that were in the middle of a long message (one sent in several parts) when this client joined. This
    /// client has missed the beginning of those messages, and so does not receive the rest.
    /// </summary>
    public SortedSet<ProgramCall> SendersOfMissedMessages { get; } = [];

    /// <summary>
    /// The member that was asked to give this client the group's shared state. Null if none was asked yet. The value
    /// <c>default(ProgramCall)</c> means that no member had the state, and the client has asked to go on without it.
    /// </summary>
    public ProgramCall? RequestedDonor { get; set; }

    /// <summary>Creates the item with which the client joins, at once or after a member has admitted it.</summary>
    public GroupItem CreateJoinItem(GroupItemKind kind) => new(
        kind,
        Group,
        id,
        Number: 0,
        Text,
        Rules: join.Rules,
        State: join.KeepsState ? MemberState.Wanted : MemberState.None,
        Process: join.Process);

    /// <summary>Buffers a message until <see cref="FlushMessages"/>.</summary>
    /// <returns>True if it is the first message in the buffer.</returns>
    public bool BufferMessage(MessageTold message)
    {
        // A member receives nothing that precedes its own join in the order. Its first answer is the member list.
        if (!HasMemberList) return false;
        Invariant.That(message.View >= _lastReportedViewEnd);
        _buffered.Add(message);
        return _buffered.Count == 1;
    }

    /// <summary>Sends the buffered messages to the client, in as few answers as possible.</summary>
    public void FlushMessages(Effects effects)
    {
        Invariant.That(HasMemberList || _buffered.Count == 0);
        var batchStart = 0;
        var bytes = 0;
        for (var i = 0; i < _buffered.Count; i++)
        {
            bytes += _buffered[i].Content.Bytes.Length;
            var isAnswerFull = bytes >= MaxAnswerBytes || i - batchStart + 1 >= ItemsOrdered.MaxItems;
            var isLastMessage = i + 1 == _buffered.Count;
            if (!isAnswerFull && !isLastMessage) continue;
            SendOrHold(new GroupSaid(_buffered.GetRange(batchStart, i + 1 - batchStart)), effects);
            batchStart = i + 1;
            bytes = 0;
        }

        _buffered.Clear();
    }

    /// <summary>Sends the client its first answer: the list of all members.</summary>
    public void ReportMemberList(View view, IReadOnlyDictionary<ProgramCall, MemberEntry> members, Effects effects)
    {
        Invariant.That(IsMember == members.ContainsKey(id));
        Invariant.That(!HasMemberList && _buffered.Count == 0);
        HasMemberList = true;
        MemberJoined[] allMembers =
        [
            .. members.Select(
                pair => DescribeMember(pair.Key, pair.Value.Text, pair.Value.Process, wasThere: pair.Key != id)),
        ];
        // A long list is sent in several answers. An empty group still gets one answer.
        foreach (var part in allMembers.Chunk(GroupChanged.MaxMembers).DefaultIfEmpty([]))
            Send(new GroupChanged(view.Id.Packed, part, Gone: []), effects);
        ReportView(view, effects);
    }

    /// <summary>Sends the client the nodes of a view, if it has asked for views.</summary>
    public void ReportView(View view, Effects effects)
    {
        Invariant.That(view.Contains(id.Node));
        if (!join.WantsViews) return;
        string[] nodes = [.. view.Members.Select(member => context.Configuration.NameOf(member.Node))];
        Send(new GroupViewBegins(view.Id.Packed, nodes), effects);
    }

    /// <summary>
    /// Reports a member to the client. <paramref name="wasThere"/> means that the member has not just joined: it was in
    /// another partition, or has only changed its text.
    /// </summary>
    public void ReportJoined(ulong view, ProgramCall joined, MemberEntry member, bool wasThere, Effects effects)
    {
        var description = DescribeMember(joined, member.Text, member.Process, wasThere);
        Send(new GroupChanged(view, [description], Gone: []), effects);
    }

    /// <summary>Reports the end of a view to the client, at most once per view.</summary>
    public void ReportViewEnd(GroupViewEnds notice, Effects effects)
    {
        if (!HasMemberList || _lastReportedViewEnd == notice.View) return;
        Invariant.That(notice.View > _lastReportedViewEnd && notice.Together.Contains(id.Node));
        _lastReportedViewEnd = notice.View;
        Send(notice, effects);
    }

    /// <summary>Asks this member whether another client may join.</summary>
    public void ReportJoinRequest(GroupItem item, Effects effects)
    {
        Invariant.That(item.Kind == GroupItemKind.Joined && item.Group == Group);
        if (IsMember)
            Send(new GroupAsked(DescribeMember(item.From, item.Content, item.Process, wasThere: false)), effects);
    }

    /// <summary>Sends an answer after all buffered messages. It is dropped if the join is not complete.</summary>
    public void Send(ClientAnswer answer, Effects effects)
    {
        if (!HasMemberList) return;
        FlushMessages(effects);
        SendOrHold(answer, effects);
    }

    /// <summary>Sends the client its last answer: why it is not in the group.</summary>
    public void ReportRemoval(GroupOutcome reason, Effects effects)
    {
        Invariant.That(reason != GroupOutcome.Done && IsMember);
        FlushMessages(effects);
        SendOrHold(new SaidInGroup(reason), effects);
    }

    /// <summary>
    /// Holds back the client's answers until <see cref="ReleaseAnswers"/>. Returns false if they are already held.
    /// </summary>
    public bool TryHoldAnswers()
    {
        Invariant.That(_buffered.Count == 0);
        if (_heldAnswers is not null) return false;
        _heldAnswers = [];
        return true;
    }

    /// <summary>Sends the held answers. A loss of quorum is moved ahead of the first message.</summary>
    /// <param name="isQuorate">
    /// Whether the group has quorum now. If it has none and no held answer says so, such an answer is added. This is
    /// the case for a member that was expelled before the quorum was decided.
    /// </param>
    public void ReleaseAnswers(bool isQuorate, Effects effects)
    {
        Invariant.That(_heldAnswers is not null);
        var held = _heldAnswers;
        _heldAnswers = null;
        var firstMessageIndex = held.FindIndex(answer => answer is GroupSaid);
        var lossIndex = held.IndexOf(QuorumLostAnswer);
        var isLossMissing = lossIndex < 0 && !isQuorate;
        var isLossAfterMessage = lossIndex > firstMessageIndex;
        if (firstMessageIndex >= 0 && (isLossMissing || isLossAfterMessage))
        {
            held.Remove(QuorumLostAnswer);
            held.Insert(firstMessageIndex, QuorumLostAnswer);
        }

        Invariant.That(lossIndex < 0 || firstMessageIndex < 0 || held.IndexOf(QuorumLostAnswer) <= firstMessageIndex);
        foreach (var answer in held) SendOrHold(answer, effects);
    }

    private void SendOrHold(ClientAnswer answer, Effects effects)
    {
        Invariant.That(_heldAnswers is not [.., SaidInGroup]); // That answer ends the call.
        if (_heldAnswers is null) effects.Answer(call, answer, isLast: answer is SaidInGroup);
        else _heldAnswers.Add(answer);
    }

    private MemberJoined DescribeMember(
        ProgramCall member, Payload text, ProgramProcess? process, bool wasThere) => new(
        member, context.Configuration.NameOf(member.Node), Encoding.UTF8.GetString(text.Bytes.Span), wasThere, process);
}
