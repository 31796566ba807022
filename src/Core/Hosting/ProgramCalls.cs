using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// One client at its node (paper 3.3.2), in both worlds: which of its requests are taken, and which answers wait for
/// it. It has so many calls open and so many answers waiting, and no more: what a client does not read is lost, and it
/// is told so, but the node waits for nothing.
/// </summary>
/// <param name="session">No two connections of one incarnation of a node have the same.</param>
/// <param name="access">What the user of the client may do; nothing if it is null.</param>
/// <param name="isRemote">The client runs on a remote node.</param>
public sealed class ProgramCalls(ulong session, ClientAccess? access, Routes routes, bool isRemote = false)
{
    /// <summary>The most calls that one client may have open, unless a request allows more.</summary>
    public const int MaxOpen = ClientRequest.UsuallyOpen;

    /// <summary>The most answers that may wait for one client.</summary>
    public const int MaxWaiting = 1024;

    /// <summary>
    /// A place in a group has room for <see cref="MaxWaiting"/> answers of its own, so that a busy group does not cost
    /// the client its quiet groups. The rooms of a client together hold so many times as much. All answers leave in
    /// one order, so a second busy group can overflow behind the first.
    /// </summary>
    public const int OwnRooms = 32;

    public const string NotAllowed = "this user may not: 'access' in the cluster file says which groups may";

    /// <summary>So many more answers may wait for each further call: all of them may be answered at once.</summary>
    private const int WaitingPerCall = 8;

    /// <summary>
    /// The places of a user that may only read share <see cref="MaxWaiting"/> answers. Each has so many besides.
    /// </summary>
    private const int ReaderReserve = MaxWaiting / OwnRooms;

    private const int MaxLost = 100_000;

    /// <summary>A client that reads nothing for so long is sent away.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>A client of a later release learns here what it may ask instead.</summary>
    private static readonly string Unreadable =
        $"these bytes are no request that this release knows; its newest protocol level is {ProtocolLevel.Newest}";

    private readonly SortedSet<ulong> _open = [];
    private readonly Queue<(ClientTold Told, Room Room)> _waiting = new();
    private readonly Queue<ulong> _lost = new();
    private readonly SortedDictionary<ulong, Room> _ownRooms = [];
    private readonly Room _common = new();
    private readonly Room _notices = new();

    // The highest number of a call that ended before its last answer. That answer may still come, and must not be taken
    // for one to another call.
    private ulong _spent;

    private bool _hasUsed;

    // The most open calls since no answer waited. A call that has ended still needs room for its last answer.
    private int _mostOpen;

    /// <inheritdoc cref="ClientRequest.Caller"/>
    public string Caller { get; init; } = "";

    /// <summary>Names the person behind the caller, from its first command on.</summary>
    internal string Login { get; set; } = "";

    /// <summary>The client runs as the monitor's user; see <see cref="ClientRequest.TrustsMonitor"/>.</summary>
    internal bool IsMonitor { get; set; }

    /// <summary>The client may keep something in the cluster, such as a lock, that ends with its connection.</summary>
    public bool IsHolding => _hasUsed && _open.Count > 0;

    /// <summary>How many answers wait for the client.</summary>
    public int Waiting => _waiting.Count;

    /// <summary>How many calls were lost.</summary>
    public int Losses { get; private set; }

    /// <summary>The client has something to read.</summary>
    public bool HasNews => _waiting.Count + _lost.Count > 0;

    /// <summary>It asks on and on, and never reads that its calls are lost: it is sent away.</summary>
    public bool IsHopeless => _lost.Count >= MaxLost;

    /// <summary>Takes what the client says.</summary>
    /// <param name="ask">Null: bytes that this release cannot read.</param>
    /// <returns>What the components are to be notified of it; null for nothing.</returns>
    public Event? Take(ClientAsk? ask)
    {
        if (ask is null) return Refuse(0, ClientStatus.Invalid, Unreadable);
        var call = ask.Call;
        if (ask.Request is null) return _open.Contains(call) ? Drop(call, ask.HasFailed) : null;
        if (ask.Request is not ClientRequest request)
            return Refuse(call, ClientStatus.Invalid, "that is no request of a client");
        if (!(access >= request.Needs))
            return Refuse(call, ClientStatus.Forbidden, $"{NotAllowed} {request.Needs.ToString().ToLowerInvariant()}");
        if (call <= _spent || _open.Contains(call))
        {
            var why = $"the number of a call is above {_spent} here, and no other open call has it";
            return Refuse(call, ClientStatus.Invalid, why);
        }

        if (_open.Count >= request.MaxOpen)
            return Refuse(call, ClientStatus.TryAgain, $"{_open.Count} calls are open already");
        if (routes.OwnerOf(request.Tag) < 0)
            return Refuse(call, ClientStatus.Invalid, "no component of this node takes that request");
        if (isRemote && !routes.Kinds[routes.OwnerOf(request.Tag)].RunsOnRemoteNodes)
            return Refuse(call, ClientStatus.Invalid, "a remote node only runs resources: ask on a member");
        _open.Add(call);
        if (request.HasOwnRoom) _ownRooms[call] = new Room();
        _hasUsed |= request.Needs >= ClientAccess.Use;
        var isRestricted = access < ClientAccess.Administer && !(IsMonitor && request.TrustsMonitor);
        return request with { Call = new(session, call), IsRestricted = isRestricted, Caller = Caller + Login };
    }

    /// <returns>What the client is to be told; null if it does not wait for that any more.</returns>
    public ClientTold? Answer(Answered answered, Standing standing)
    {
        var (call, answer, isLast) = answered;
        if (!_open.Contains(call.Number)) return null;
        if (isLast) Close(call.Number);
        return new ClientTold(call.Number, ClientStatus.Answered, "", standing, isLast, answer);
    }

    /// <summary>Keeps it until the client reads. If there is no room for it, its call is lost.</summary>
    /// <returns>What the components are to be told then; null for nothing.</returns>
    public Event? Keep(ClientTold told)
    {
        _mostOpen = Math.Max(_open.Count, _waiting.Count == 0 ? 0 : _mostOpen);
        var room = _ownRooms.GetValueOrDefault(told.Call, _common);
        if (IsFull(room)) return told.Call == 0 ? null : EndAsLost(told.Call);
        Put(told, room);
        return null;
    }

    /// <summary>No answer will come to that call.</summary>
    /// <returns>As that of <see cref="Keep"/>.</returns>
    public Event? Lose(ulong call) => _open.Contains(call) ? EndAsLost(call) : null;

    /// <summary>
    /// What the client is told next; null for nothing. It is notified of a lost place in a group in its turn, and of
    /// other lost calls when it has read everything else.
    /// </summary>
    public ClientTold? Next()
    {
        if (!_waiting.TryDequeue(out var next)) return _lost.TryDequeue(out var lost) ? NoticeOf(lost) : null;
        next.Room.Waiting--;
        return next.Told;
    }

    /// <summary>The client has gone.</summary>
    /// <returns>What the components are to be told.</returns>
    public IReadOnlyList<CallEnded> End()
    {
        CallEnded[] ended = [.. _open.Select(call => new CallEnded(new ClientCall(session, call), HasDied: true))];
        _open.Clear();
        return ended;
    }

    public Event? Refuse(ulong call, ClientStatus status, string why) =>
        Keep(new ClientTold(call, status, why, default, true));

    private static ClientTold NoticeOf(ulong lost) => new(lost, ClientStatus.Lost, "", default, true);

    private bool IsFull(Room room)
    {
        if (room == _common) return room.Waiting >= MaxWaiting + WaitingPerCall * Math.Max(0, _mostOpen - MaxOpen);
        var rooms = access >= ClientAccess.Use ? OwnRooms : room.Waiting < ReaderReserve ? 2 : 1;
        return room.Waiting >= MaxWaiting || _waiting.Count - _common.Waiting - _notices.Waiting >= rooms * MaxWaiting;
    }

    private void Put(ClientTold told, Room room)
    {
        room.Waiting++;
        _waiting.Enqueue((told, room));
    }

    private Event? EndAsLost(ulong call)
    {
        Losses++;
        // The other groups of the client may never let the queue become empty.
        if (_ownRooms.ContainsKey(call) && _notices.Waiting < MaxOpen) Put(NoticeOf(call), _notices);
        else _lost.Enqueue(call);
        return Drop(call, isLost: true);
    }

    private CallEnded? Drop(ulong call, bool isLost)
    {
        _spent = Math.Max(_spent, call);
        return Close(call) ? new CallEnded(new ClientCall(session, call), HasDied: isLost) : null;
    }

    private bool Close(ulong call)
    {
        _ownRooms.Remove(call);
        return _open.Remove(call);
    }

    private sealed class Room
    {
        public int Waiting { get; set; }
    }
}
