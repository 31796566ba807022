using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// The node's side of one client connection (paper 3.3.2), in both simulation and production. It authorises and admits
/// the client's requests, and queues its answers. Open calls and queued answers are both bounded, so the node never
/// waits for a client: if the client reads too slowly, the call is lost and the client is notified. Each queued answer
/// counts against a quota.
/// </summary>
/// <remarks>
/// A call is one request with all its answers, under a number that the client chooses. It stays open until its last
/// answer, or until it is abandoned: cancelled by the client, or lost. A lost call ends without further answers, and
/// the components treat it as if its client had died. A group membership is a long-lived call that receives the
/// messages of a process group.
/// </remarks>
/// <param name="session">Identifies the connection within one incarnation of the node.</param>
/// <param name="access">The access level of the client's user; null if the user may do nothing.</param>
/// <param name="isRemote">The client runs on a remote node.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ProgramCalls(ulong session, ClientAccess? access, Routes routes, bool isRemote = false)
{
    /// <summary>The most calls that one client may have open, unless a request allows more.</summary>
    public const int MaxOpen = ClientRequest.DefaultMaxOpen;

    /// <summary>The most answers that may wait for one client.</summary>
    public const int MaxWaiting = 1024;

    /// <summary>
    /// The factor that limits the queued answers of all of a client's group memberships together, to this many times
    /// <see cref="MaxWaiting"/>.
    /// </summary>
    /// <remarks>
    /// Each membership also has its own quota of <see cref="MaxWaiting"/> answers, so that one busy group does not make
    /// the client lose its quiet groups. All answers still share one queue, so a second busy group can exceed its quota
    /// while its answers wait behind those of the first.
    /// </remarks>
    public const int OwnRooms = 32;

    /// <summary>The start of the refusal for a user who lacks access. The needed access level is appended.</summary>
    public const string NotAllowed = "this user may not: 'access' in the cluster file says which groups may";

    /// <summary>
    /// The extra quota for each open call beyond <c>MaxOpen</c>, because all calls may be answered at once.
    /// </summary>
    private const int ExtraQuotaPerCall = 8;

    /// <summary>
    /// The number of queued answers below which a group membership of a read-only user counts as quiet. Such a user's
    /// memberships may queue <see cref="MaxWaiting"/> answers in all, but a quiet one may raise that total to double.
    /// </summary>
    private const int QuietMembershipLimit = MaxWaiting / OwnRooms;

    /// <summary>The most lost calls that may wait to be reported before the client is disconnected.</summary>
    private const int MaxUnreportedLosses = 100_000;

    /// <summary>The timeout after which a client that reads nothing is disconnected.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>The refusal of an unreadable request. It tells a newer client which protocol level to use.</summary>
    private static readonly string UnreadableRequestMessage =
        $"these bytes are no request that this release knows; its newest protocol level is {ProtocolLevel.Newest}";

    // The numbers of the open calls.
    private readonly SortedSet<ulong> _openCalls = [];

    // The frames that the client has yet to read, each with the quota that it counts against.
    private readonly Queue<(ClientTold Told, Room Room)> _queuedFrames = new();

    // The lost calls that are reported once the queue of frames is empty.
    private readonly Queue<ulong> _unreportedLosses = new();

    // The quotas: one for each group membership, one for all other calls, and one for notices of lost memberships.
    private readonly SortedDictionary<ulong, Room> _membershipQuotas = [];
    private readonly Room _commonQuota = new();
    private readonly Room _lossNoticeQuota = new();

    // The highest number of a call that ended before its last answer. That answer may still arrive, and must not be
    // mistaken for the answer to a new call.
    private ulong _highestAbandonedCall;

    // Whether the client has ever made a request that needs more than read access.
    private bool _hasNeededUseAccess;

    // The peak number of open calls since the queue was last empty. An ended call still needs room for its last answer.
    private int _peakOpenCalls;

    /// <inheritdoc cref="ClientRequest.Caller"/>
    public string Caller { get; init; } = "";

    /// <summary>
    /// A suffix for <see cref="Caller"/> that names the logged-in person. It is set at the client's first command.
    /// </summary>
    internal string LoginSuffix { get; set; } = "";

    /// <summary>
    /// The client runs as the monitor's user; see <see cref="ClientRequest.IsUnrestrictedForMonitor"/>.
    /// </summary>
    internal bool IsMonitor { get; set; }

    /// <summary>
    /// Whether the client may hold something in the cluster, such as a lock, that would end with its connection.
    /// </summary>
    public bool IsHolding => _hasNeededUseAccess && _openCalls.Count > 0;

    /// <summary>How many answers wait for the client.</summary>
    public int Waiting => _queuedFrames.Count;

    /// <summary>How many calls were lost.</summary>
    public int Losses { get; private set; }

    /// <summary>Whether an answer or the notice of a lost call waits to be sent to the client.</summary>
    public bool HasNews => _queuedFrames.Count + _unreportedLosses.Count > 0;

    /// <summary>
    /// Whether the client must be disconnected, because it keeps sending requests and never reads that they were lost.
    /// </summary>
    public bool IsHopeless => _unreportedLosses.Count >= MaxUnreportedLosses;

    /// <summary>
    /// Handles a frame from the client. A frame with a request opens a call or is refused. A frame without a request
    /// cancels its call.
    /// </summary>
    /// <param name="ask">The frame; null if this release could not decode its bytes.</param>
    /// <returns>The event to deliver to the components; null for none.</returns>
    public Event? Take(ClientAsk? ask)
    {
        if (ask is null) return Refuse(call: 0, ClientStatus.Invalid, UnreadableRequestMessage);
        var call = ask.Call;
        var isCancellation = ask.Request is null;
        if (isCancellation) return _openCalls.Contains(call) ? AbandonCall(call, ask.HasFailed) : null;
        if (ask.Request is not ClientRequest request)
            return Refuse(call, ClientStatus.Invalid, "that is no request of a client");

        // Each access level includes the lower ones. A null level allows nothing.
        var isAllowed = access >= request.Needs;
        if (!isAllowed)
            return Refuse(call, ClientStatus.Forbidden, $"{NotAllowed} {request.Needs.ToString().ToLowerInvariant()}");

        // The number of an abandoned call must not be reused, because its last answer may still arrive.
        if (call <= _highestAbandonedCall || _openCalls.Contains(call))
        {
            var why = $"the number of a call is above {_highestAbandonedCall} here, and no other open call has it";
            return Refuse(call, ClientStatus.Invalid, why);
        }

        if (_openCalls.Count >= request.MaxOpen)
            return Refuse(call, ClientStatus.TryAgain, $"{_openCalls.Count} calls are open already");
        if (routes.OwnerOf(request.Tag) < 0)
            return Refuse(call, ClientStatus.Invalid, "no component of this node takes that request");
        if (isRemote && !routes.Kinds[routes.OwnerOf(request.Tag)].RunsOnRemoteNodes)
            return Refuse(call, ClientStatus.Invalid, "a remote node only runs resources: ask on a member");

        // The request is admitted. Only a request to join a process group has a quota of its own.
        _openCalls.Add(call);
        if (request.HasOwnQuota) _membershipQuotas[call] = new Room();
        _hasNeededUseAccess |= request.Needs >= ClientAccess.Use;
        var isPrivilegedMonitorRequest = IsMonitor && request.IsUnrestrictedForMonitor;
        var isRestricted = access < ClientAccess.Administer && !isPrivilegedMonitorRequest;
        return request with { Call = new(session, call), IsRestricted = isRestricted, Caller = Caller + LoginSuffix };
    }

    /// <summary>Builds the frame for a component's answer, and closes the call if the answer is its last.</summary>
    /// <returns>The frame to send to the client; null if the call is no longer open.</returns>
    public ClientTold? Answer(Answered answered, Standing standing)
    {
        var (call, answer, isLast) = answered;
        if (!_openCalls.Contains(call.Number)) return null;
        if (isLast) CloseCall(call.Number);
        return new ClientTold(call.Number, ClientStatus.Answered, Why: "", standing, isLast, answer);
    }

    /// <summary>Queues a frame until the client reads it. If the quota is used up, the frame's call is lost.</summary>
    /// <returns>The event that reports the lost call to the components; otherwise null.</returns>
    public Event? Keep(ClientTold told)
    {
        if (_queuedFrames.Count == 0) _peakOpenCalls = 0;
        _peakOpenCalls = Math.Max(_openCalls.Count, _peakOpenCalls);
        var quota = _membershipQuotas.GetValueOrDefault(told.Call, _commonQuota);
        // A frame with call number zero belongs to no call, so it is just dropped.
        if (IsQuotaExhausted(quota)) return told.Call == 0 ? null : EndAsLost(told.Call);
        Enqueue(told, quota);
        return null;
    }

    /// <summary>Ends a call as lost, because no answer will come.</summary>
    /// <returns>The event for the components, as for <see cref="Keep"/>.</returns>
    public Event? Lose(ulong call) => _openCalls.Contains(call) ? EndAsLost(call) : null;

    /// <summary>
    /// Returns the next frame for the client, or null. The loss of a group membership is reported in queue order, and
    /// other lost calls once the client has read everything else.
    /// </summary>
    public ClientTold? Next()
    {
        if (!_queuedFrames.TryDequeue(out var next))
            return _unreportedLosses.TryDequeue(out var lost) ? CreateLossNotice(lost) : null;
        next.Room.QueuedCount--;
        return next.Told;
    }

    /// <summary>Closes all open calls, because the client has disconnected.</summary>
    /// <returns>The events to deliver to the components.</returns>
    public IReadOnlyList<CallEnded> End()
    {
        CallEnded[] ended = [.. _openCalls.Select(call => new CallEnded(new ClientCall(session, call), HasDied: true))];
        _openCalls.Clear();
        return ended;
    }

    /// <summary>Queues the refusal of a request.</summary>
    /// <returns>The event for the components, as for <see cref="Keep"/>.</returns>
    public Event? Refuse(ulong call, ClientStatus status, string why) =>
        Keep(new ClientTold(call, status, why, Standing: default, IsLast: true));

    private static ClientTold CreateLossNotice(ulong lost) =>
        new(lost, ClientStatus.Lost, Why: "", Standing: default, IsLast: true);

    private bool IsQuotaExhausted(Room quota)
    {
        if (quota == _commonQuota)
        {
            var extraOpenCalls = Math.Max(0, _peakOpenCalls - MaxOpen);
            return quota.QueuedCount >= MaxWaiting + ExtraQuotaPerCall * extraOpenCalls;
        }

        // The other quotas belong to group memberships, which have a limit each and a combined limit.
        if (quota.QueuedCount >= MaxWaiting) return true;
        // The queue holds the frames of the common quota, of the loss notices, and of the memberships.
        var queuedForAllMemberships = _queuedFrames.Count - _commonQuota.QueuedCount - _lossNoticeQuota.QueuedCount;
        if (access >= ClientAccess.Use) return queuedForAllMemberships >= OwnRooms * MaxWaiting;

        // A read-only user has a much lower combined limit, which is doubled for a membership with few queued answers.
        var isQuietMembership = quota.QueuedCount < QuietMembershipLimit;
        var readOnlyLimit = isQuietMembership ? 2 * MaxWaiting : MaxWaiting;
        return queuedForAllMemberships >= readOnlyLimit;
    }

    private void Enqueue(ClientTold response, Room quota)
    {
        quota.QueuedCount++;
        _queuedFrames.Enqueue((response, quota));
    }

    private Event? EndAsLost(ulong call)
    {
        Losses++;
        // Most losses are reported only once the queue is empty. The loss of a group membership is queued like an
        // answer, because the client's other groups may keep the queue from ever emptying.
        if (_membershipQuotas.ContainsKey(call) && _lossNoticeQuota.QueuedCount < MaxOpen)
            Enqueue(CreateLossNotice(call), _lossNoticeQuota);
        else _unreportedLosses.Enqueue(call);
        return AbandonCall(call, isLost: true);
    }

    /// <summary>
    /// Ends a call before its last answer. Returns the event for the components; null if it was not open.
    /// </summary>
    private CallEnded? AbandonCall(ulong call, bool isLost)
    {
        _highestAbandonedCall = Math.Max(_highestAbandonedCall, call);
        var wasOpen = CloseCall(call);
        return wasOpen ? new CallEnded(new ClientCall(session, call), HasDied: isLost) : null;
    }

    private bool CloseCall(ulong call)
    {
        _membershipQuotas.Remove(call);
        return _openCalls.Remove(call);
    }

    /// <summary>Counts the queued frames that are charged to one quota.</summary>
    private sealed class Room
    {
        public int QueuedCount { get; set; }
    }
}
