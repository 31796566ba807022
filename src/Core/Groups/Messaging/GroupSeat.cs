using System.Text;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>A client on this node that is in a group, or wants to be, and what it is told.</summary>
internal sealed class GroupSeat(ClientCall call, ProgramCall id, JoinGroup join, ComponentContext node)
{
    /// <summary>An answer that has reached so many bytes is full.</summary>
    private const int MaxAnswer = 256 << 10;

    private static readonly GroupQuorumTold Loss = new(IsQuorate: false);

    private readonly List<MessageTold> _heard = [];
    private ulong _endedView;

    // Null unless its answers wait for a decision on quorum.
    private List<ClientAnswer>? _held;

    public ClientCall Call => call;

    public ProgramCall Id => id;

    public string Group => join.Group;

    public bool IsMember => join.IsMember;

    public ProgramProcess? Process => join.Process;

    /// <summary>The rules that the client has named.</summary>
    public GroupRules Rules => join.Rules;

    /// <summary>What the members are told about it.</summary>
    public Payload Text { get; set; } = new(Encoding.UTF8.GetBytes(join.Text));

    /// <summary>It has been told the members, and receives what comes after that.</summary>
    public bool IsIn { get; private set; }

    /// <summary>The members that were asked to let it in; null unless it waits for their first answer.</summary>
    public ProgramCall[]? Deciders { get; set; }

    /// <summary>A member has let it in, and its admission is on the way to the common order.</summary>
    public bool IsAllowed { get; set; }

    /// <summary>More is to come of the last message that it has sent.</summary>
    public bool IsWithinMessage => Unfinished is not null;

    /// <summary>Of that message: the request with its last part so far, and the bytes of all parts.</summary>
    public (Speech Last, int Bytes)? Unfinished { get; set; }

    /// <summary>A <see cref="RestDue"/> is set.</summary>
    public bool IsWatched { get; set; }

    /// <summary>Why the beginning of its message was not said, or was abandoned. The rest is not said.</summary>
    public GroupOutcome? Refusal { get; set; }

    /// <summary>The clients that were within a message when it joined: it does not receive those messages.</summary>
    public SortedSet<ProgramCall> Missed { get; } = [];

    /// <summary>The member that was asked for the state; null: none, and default: there was no such member.</summary>
    public ProgramCall? Asked { get; set; }

    /// <summary>It joins, or joins once a member has let it in.</summary>
    public GroupItem Joins(GroupItemKind kind) => new(
        kind, Group, id, 0, Text, Rules: join.Rules, State: join.KeepsState ? MemberState.Wanted : MemberState.None,
        Process: join.Process);

    /// <summary>Keeps a message until <see cref="DeliverReceived"/>.</summary>
    /// <returns>True for the first one that is kept.</returns>
    public bool Receive(MessageTold message)
    {
        // Before its own place in the order a member receives nothing: its first news is the list of members.
        if (!IsIn) return false;
        Invariant.That(message.View >= _endedView);
        _heard.Add(message);
        return _heard.Count == 1;
    }

    /// <summary>Tells the client what it has received in this moment, in as few answers as can hold it.</summary>
    public void DeliverReceived(Effects effects)
    {
        Invariant.That(IsIn || _heard.Count == 0);
        var (first, bytes) = (0, 0);
        for (var i = 0; i < _heard.Count; i++)
        {
            bytes += _heard[i].Content.Bytes.Length;
            if (bytes < MaxAnswer && i - first + 1 < ItemsOrdered.MaxItems && i + 1 < _heard.Count) continue;
            Answer(new GroupSaid(_heard.GetRange(first, i + 1 - first)), effects);
            (first, bytes) = (i + 1, 0);
        }

        _heard.Clear();
    }

    /// <summary>Its first news.</summary>
    public void ReportAll(View view, IReadOnlyDictionary<ProgramCall, MemberEntry> members, Effects effects)
    {
        Invariant.That(IsMember == members.ContainsKey(id));
        Invariant.That(!IsIn && _heard.Count == 0);
        IsIn = true;
        MemberJoined[] all =
            [.. members.Select(each => Told(each.Key, each.Value.Text, each.Value.Process, each.Key != id))];
        foreach (var part in all.Chunk(GroupChanged.MaxMembers).DefaultIfEmpty([]))
            Send(new GroupChanged(view.Id.Packed, part, []), effects);
        ReportView(view, effects);
    }

    public void ReportView(View view, Effects effects)
    {
        Invariant.That(view.Contains(id.Node));
        if (!join.WantsViews) return;
        string[] nodes = [.. view.Members.Select(member => node.Configuration.NameOf(member.Node))];
        Send(new GroupViewBegins(view.Id.Packed, nodes), effects);
    }

    public void ReportJoined(ulong view, ProgramCall joined, MemberEntry member, bool wasThere, Effects effects) =>
        Send(new GroupChanged(view, [Told(joined, member.Text, member.Process, wasThere)], []), effects);

    /// <summary>Tells it once of the end of a view.</summary>
    public void ReportEnds(GroupViewEnds ends, Effects effects)
    {
        if (!IsIn || _endedView == ends.View) return;
        Invariant.That(ends.View > _endedView && ends.Together.Contains(id.Node));
        _endedView = ends.View;
        Send(ends, effects);
    }

    /// <summary>A client wants to join.</summary>
    public void ReportAsked(GroupItem item, Effects effects)
    {
        Invariant.That(item.Kind == GroupItemKind.Joined && item.Group == Group);
        if (IsMember) Send(new GroupAsked(Told(item.From, item.Content, item.Process, false)), effects);
    }

    /// <summary>Tells it something, after all that it has received before.</summary>
    public void Send(ClientAnswer answer, Effects effects)
    {
        if (!IsIn) return;
        DeliverReceived(effects);
        Answer(answer, effects);
    }

    /// <summary>Its last news.</summary>
    public void ReportRemoval(GroupOutcome why, Effects effects)
    {
        Invariant.That(why != GroupOutcome.Done && IsMember);
        DeliverReceived(effects);
        Answer(new SaidInGroup(why), effects);
    }

    /// <summary>Keeps its answers until <see cref="Release"/>. False if they are kept already.</summary>
    public bool TryHold()
    {
        Invariant.That(_heard.Count == 0);
        if (_held is not null) return false;
        _held = [];
        return true;
    }

    /// <summary>Tells what was kept, and a loss of quorum before the first message.</summary>
    /// <param name="isQuorate">The group has quorum now. A member that was sent away has not been told that.</param>
    public void Release(bool isQuorate, Effects effects)
    {
        Invariant.That(_held is not null);
        (var held, _held) = (_held, null);
        var (message, loss) = (held.FindIndex(answer => answer is GroupSaid), held.IndexOf(Loss));
        if (message >= 0 && (loss < 0 ? !isQuorate : loss > message))
        {
            held.Remove(Loss);
            held.Insert(message, Loss);
        }

        Invariant.That(loss < 0 || message < 0 || held.IndexOf(Loss) <= message);
        foreach (var answer in held) Answer(answer, effects);
    }

    private void Answer(ClientAnswer answer, Effects effects)
    {
        Invariant.That(_held is not [.., SaidInGroup]); // That answer ends the call.
        if (_held is null) effects.Answer(call, answer, isLast: answer is SaidInGroup);
        else _held.Add(answer);
    }

    private MemberJoined Told(ProgramCall member, Payload text, ProgramProcess? process, bool wasThere) => new(
        member, node.Configuration.NameOf(member.Node), Encoding.UTF8.GetString(text.Bytes.Span), wasThere, process);
}
