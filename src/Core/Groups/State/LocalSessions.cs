using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Tracks the sessions that this node's clients have with barriers, queues and other procedures of the replicated
/// state. A session either receives every result in log order, or ends as lost. It never continues after a missed one.
/// </summary>
/// <remarks>
/// A procedure is code that runs inside the replicated state machine, such as the logic of a barrier. A session works
/// as follows:
/// <list type="number">
/// <item>A client opens it with one call, which stays open, and makes each request in it with a further call.</item>
/// <item>This class submits each call to the log as a command. It does the same for the session's other steps, such as
/// cancelling a request, leaving, and the expiry of the session's timer.</item>
/// <item>When a command is applied, the procedure produces notices, from which this class answers the clients.</item>
/// </list>
/// <para>
/// A request can end early in three ways:
/// <list type="bullet">
/// <item>It is cancelled if its client ends the call.</item>
/// <item>It is withdrawn if its client asks to cancel it, but keeps the call open to learn the outcome.</item>
/// <item>It is undone if its client never saw the answer. This needs a request that is marked <c>CanUndo</c>.</item>
/// </list>
/// All three submit the same step, <c>Cancel</c>.
/// </para>
/// </remarks>
internal sealed class LocalSessions(NodeId self, PendingRequests requests)
{
    // Sessions and their unanswered requests, by the number of their command.
    private readonly SortedDictionary<ulong, OpenCall> _calls = [];
    private NodeSet _knownOffNodes;

    // The last view against which all sessions have checked the nodes that they watch.
    private ViewId _lastCheckedView;

    public int Count => _calls.Count;

    /// <summary>Handles a request, a withdrawal, or the expiry of a session's timer.</summary>
    /// <param name="isAvailable">False if this node has no quorum or is leaving, and so must refuse requests.</param>
    public void Handle(Event @event, bool isAvailable, Effects effects)
    {
        Invariant.That(@event is SessionRequest or SessionWithdrawal or SessionDue, @event.GetType());
        if (@event is SessionRequest request) SubmitRequest(request, isAvailable, effects);
        if (@event is SessionWithdrawal withdrawal) Withdraw(withdrawal, effects);
        if (@event is SessionDue due) OnTimer(due, effects);
    }

    /// <summary>Closes a session or cancels a request, because its client has cancelled it or has exited.</summary>
    public void OnCallEnded(CallEnded ended, int protocolLevel, Effects effects)
    {
        if (_calls.Count == 0 || FindOpenCall(ended.Call) is not { } call) return;
        _calls.Remove(call.CommandNumber);
        Invariant.That(call.IsSession || _calls.ContainsKey(call.SessionCommandNumber), call.SessionCommandNumber);
        if (!call.IsSession)
        {
            SubmitStep(call, SessionStep.Cancel, call.CommandNumber, effects);
            return;
        }

        UndoUnanswered(call, protocolLevel, effects);
        SubmitStep(call, ended.HasDied ? SessionStep.Die : SessionStep.Leave, call.CommandNumber, effects);
        CloseSession(call, new ProgramRefused(RefusalReason.Lost, "the client has left"), effects);
    }

    /// <summary>
    /// Undoes a request whose answer the client never saw. Does nothing if a later undoable request of the session has
    /// been answered.
    /// </summary>
    public void Undo(ClientCall unseenCall, Effects effects)
    {
        if (FindOpenCall(unseenCall) is { CanUndo: true } openCall)
        {
            _calls.Remove(openCall.CommandNumber);
            effects.Answer(
                unseenCall, new ProgramRefused(RefusalReason.NotAsked, "the client has taken the request back"));
            SubmitStep(openCall, SessionStep.Cancel, openCall.CommandNumber, effects);
            return;
        }

        // The request is already answered, so at most its session remembers it.
        var session = _calls.Values.FirstOrDefault(each => each.LastUndoableCall?.Call == unseenCall);
        if (session?.LastUndoableCall is not { } call) return;
        session.LastUndoableCall = null;
        SubmitStep(call, SessionStep.Cancel, call.CommandNumber, effects);
    }

    /// <summary>
    /// Ends all sessions as lost, because this node can no longer deliver every result. The other clients see them as
    /// having died.
    /// </summary>
    public void EndAllAsLost(string reason, int protocolLevel, Effects effects)
    {
        if (_calls.Count == 0) return;
        foreach (var call in _calls.Values)
        {
            effects.Answer(call.Call, new ProgramRefused(RefusalReason.Lost, reason));
            if (!call.IsSession) continue;
            UndoUnanswered(call, protocolLevel, effects);
            SubmitStep(call, SessionStep.Die, about: 0, effects);
        }

        _calls.Clear();
    }

    /// <summary>Handles the notices of the last applied command: answers for clients, timers and watches.</summary>
    public void DeliverNotices(List<SessionNotice> notices, Effects effects)
    {
        foreach (var notice in notices)
        {
            // Every node applies every command, so most notices are for the clients of other nodes.
            var (node, incarnation, number) = notice.To;
            if (node != self || incarnation != requests.Incarnation || !_calls.TryGetValue(number, out var call))
                continue;
            Invariant.That(!requests.IsPending(number), number); // A procedure knows only of calls that were applied.
            switch (notice)
            {
                case SessionAnswer { IsLast: true } last when call.IsSession:
                    CloseSession(call, last.Answer, effects);
                    break;
                case SessionAnswer answer:
                    effects.Answer(call.Call, answer.Answer, answer.IsLast);
                    if (answer.IsLast) _calls.Remove(number);
                    if (call.CanUndo && answer.Answer is not ProgramRefused)
                        _calls[call.SessionCommandNumber].LastUndoableCall = call;
                    break;
                case SessionTimer timer:
                    Invariant.That(call.IsSession);
                    call.TimerRevision = timer.Revision;
                    call.NodesAwaitedOff = timer.UntilOff;
                    // A revision of zero only cancels the previous timer.
                    if (timer.Revision > 0) effects.After(timer.Delay, new SessionDue(number, timer.Revision));
                    ReportIfNodesOff(call, effects);
                    break;
                case SessionWatch watch:
                    Invariant.That(call.IsSession);
                    call.WatchedNodes = watch.Nodes;
                    // Make ReportLostNodes check the current view again, now for these nodes too.
                    _lastCheckedView = ViewId.None;
                    break;
            }
        }

        notices.Clear();
    }

    private void OnTimer(SessionDue due, Effects effects)
    {
        Invariant.That(due.Revision > 0, due.Revision);
        Invariant.That(IsStale(due) || _calls[due.Session].IsSession, due.Session, due.Revision);
        if (!IsStale(due)) SubmitStep(_calls[due.Session], SessionStep.Overdue, due.Revision, effects);
    }

    /// <summary>Whether a timer is obsolete, because its session has ended or the timer was replaced.</summary>
    public bool IsStale(SessionDue due) =>
        !_calls.TryGetValue(due.Session, out var call) || call.TimerRevision != due.Revision;

    public void OnKnownOff(NodeSet off, Effects effects)
    {
        Invariant.That(!off.Contains(self), off, self);
        _knownOffNodes = off;
        if (_calls.Count == 0) return;
        foreach (var call in _calls.Values) ReportIfNodesOff(call, effects);
    }

    /// <summary>
    /// Reports the watched nodes that have left the view. A node that the session has never seen in a view is not
    /// reported, because it may still be booting. The report is submitted with <c>onlyIn</c>, so that it cannot be
    /// committed in a later view, in which the node may be back.
    /// </summary>
    public void ReportLostNodes(View view, Effects effects)
    {
        if (_calls.Count == 0 || _lastCheckedView == view.Id) return;
        Invariant.That(view.Contains(self), view, self);
        _lastCheckedView = view.Id;
        foreach (var call in _calls.Values)
        {
            call.SeenNodes |= call.WatchedNodes & view.Nodes;
            var lost = call.SeenNodes - view.Nodes;
            if (lost.IsEmpty || call.LastReportedView == view.Id) continue;
            call.LastReportedView = view.Id;
            // For this step, the "about" field carries the set of lost nodes.
            var report = new SessionCall(SessionStep.NodesLost, call.SessionCommandNumber, lost.Bits);
            requests.Submit(CreateCommand(call.Key, report), call: null, effects, onlyIn: view.Id);
        }
    }

    /// <summary>Submits a request that opens a session or acts in one, or refuses the request at once.</summary>
    private void SubmitRequest(SessionRequest request, bool isAvailable, Effects effects)
    {
        // A request within a session names the client's call that opened it. A request that names none opens a session.
        var session =
            request.Session is { } openingCallNumber
                ? FindOpenCall(request.Call with { Number = openingCallNumber })
                : null;
        // For a request within a session, the key is a prefix that tells the kind, such as barriers or queues.
        var isSessionOfSameKind =
            session is { IsSession: true } && session.Key.StartsWith(request.Key, StringComparison.Ordinal);
        var step = session is null ? SessionStep.Open : SessionStep.Act;
        var key = session?.Key ?? request.Key;
        var command = CreateCommand(key, new SessionCall(step, session?.CommandNumber ?? 0, About: 0, request.Data));
        var isSessionUnknown = request.Session is not null && !isSessionOfSameKind;
        var refusal = FindRefusal(command, isSessionUnknown, isAvailable);
        if (refusal is not null)
        {
            effects.Answer(request.Call, refusal);
            return;
        }

        var number = requests.Submit(command, call: null, effects);
        Invariant.That(session is null || session.CommandNumber < number, session?.CommandNumber, number);
        _calls.Add(number, new OpenCall(request.Call, key, number, session?.CommandNumber ?? number, request.CanUndo));
    }

    /// <summary>Returns the answer with which a request must be refused; null if it can be submitted.</summary>
    private ProgramRefused? FindRefusal(StateCommand command, bool isSessionUnknown, bool isAvailable)
    {
        if (isSessionUnknown) return new ProgramRefused(RefusalReason.Invalid, "no such call has joined");
        if (!isAvailable) return new ProgramRefused(RefusalReason.TryAgain, "this node has no quorum");
        if (requests.FindRefusal(command) is null) return null;
        return new ProgramRefused(RefusalReason.TryAgain, "too many requests are under way");
    }

    /// <summary>
    /// Cancels a closing session's unanswered requests that can be undone. For example, a queue may assign a message to
    /// a worker that has already exited, because the end of its session is not yet committed. Only this node knows that
    /// the worker never saw the message. Without a cancellation, that would count as a failed attempt of the message.
    /// </summary>
    private void UndoUnanswered(OpenCall session, int protocolLevel, Effects effects)
    {
        if (protocolLevel < FeatureLevel.UnseenMessages) return;
        foreach (var call in _calls.Values)
            if (call.CanUndo && call.SessionCommandNumber == session.CommandNumber)
                SubmitStep(call, SessionStep.Cancel, call.CommandNumber, effects);
    }

    /// <summary>
    /// Submits the withdrawal of a request. The call stays open, so the log order decides between the withdrawal and
    /// any other final answer.
    /// </summary>
    private void Withdraw(SessionWithdrawal withdrawal, Effects effects)
    {
        if (FindOpenCall(withdrawal.Call) is not { IsSession: false, IsWithdrawn: false } call) return;
        // The withdrawal's key is a prefix that tells the kind, such as barriers. It must match the request's kind.
        if (!call.Key.StartsWith(withdrawal.Key, StringComparison.Ordinal)) return;
        Invariant.That(_calls.ContainsKey(call.SessionCommandNumber), call.SessionCommandNumber);
        call.IsWithdrawn = true;
        SubmitStep(call, SessionStep.Cancel, call.CommandNumber, effects);
    }

    private static StateCommand CreateCommand(string key, SessionCall call) =>
        StateCommand.Of(new StateAction(StateActionKind.Call, key, Data: call.Pack()));

    /// <summary>
    /// Ends a session's timer early once each node that it waits for has been known off. The nodes need not be off at
    /// the same time, because the first may be back before the last is off.
    /// </summary>
    private void ReportIfNodesOff(OpenCall session, Effects effects)
    {
        if (session.NodesAwaitedOff.IsEmpty) return;
        Invariant.That(session is { IsSession: true, TimerRevision: > 0 }, session.IsSession, session.TimerRevision);
        session.NodesAwaitedOff -= _knownOffNodes;
        if (session.NodesAwaitedOff.IsEmpty) SubmitStep(session, SessionStep.NodesOff, session.TimerRevision, effects);
    }

    /// <summary>Ends a session, and gives it and all its open requests the same final answer.</summary>
    private void CloseSession(OpenCall session, ClientAnswer answer, Effects effects)
    {
        Invariant.That(session.IsSession);
        foreach (var call in _calls.Values.Where(each => each.SessionCommandNumber == session.CommandNumber).ToArray())
        {
            _calls.Remove(call.CommandNumber);
            effects.Answer(call.Call, answer);
        }
    }

    /// <summary>Submits a step of the call's session to the log. No client waits for its result.</summary>
    /// <param name="about">What the step refers to: the number of a request, or the revision of a timer.</param>
    private void SubmitStep(OpenCall call, SessionStep step, ulong about, Effects effects) =>
        requests.Submit(
            CreateCommand(call.Key, new SessionCall(step, call.SessionCommandNumber, about)), call: null, effects);

    private OpenCall? FindOpenCall(ClientCall call) => _calls.Values.FirstOrDefault(each => each.Call == call);

    /// <summary>A session, or an unanswered request that was made in a session.</summary>
    /// <param name="CommandNumber">
    /// The number that this node gave the call's command when it submitted it to the log.
    /// </param>
    /// <param name="SessionCommandNumber">The number of the command that opened the call's session.</param>
    private sealed record OpenCall(
        ClientCall Call, string Key, ulong CommandNumber, ulong SessionCommandNumber, bool CanUndo)
    {
        public bool IsSession => CommandNumber == SessionCommandNumber;

        /// <summary>For a session: its last answered request that can be undone.</summary>
        public OpenCall? LastUndoableCall { get; set; }

        /// <summary>The revision that set the session's timer; zero if no timer runs.</summary>
        public ulong TimerRevision { get; set; }

        /// <summary>The nodes that must still be seen off for the timer to end early.</summary>
        public NodeSet NodesAwaitedOff { get; set; }

        /// <summary>For a request: whether its withdrawal has been submitted.</summary>
        public bool IsWithdrawn { get; set; }

        /// <summary>The nodes whose loss the session must report.</summary>
        public NodeSet WatchedNodes { get; set; }

        /// <summary>The watched nodes that have been in a view.</summary>
        public NodeSet SeenNodes { get; set; }

        /// <summary>The last view in which the session has reported lost nodes.</summary>
        public ViewId LastReportedView { get; set; }
    }
}
