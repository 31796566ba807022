using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>The result of a fence request that this node has executed, successfully or not.</summary>
/// <param name="LastReplyAt">The wall-clock time of the last device's reply; zero if there was none.</param>
internal sealed record FenceResult(
    FenceExecute Request, NodeId Coordinator, FenceOutcome Outcome, TimeSpan Duration, string Text, long LastReplyAt);

/// <summary>
/// The executing member's side of fencing. It runs each "try", which is one request of the coordinator, with the
/// devices of one "level", which are the devices that fence the target together.
/// </summary>
/// <remarks>
/// <para>
/// A try has these steps:
/// (1) The level's "heuristics" must succeed. These are devices that only run a test, such as a ping.
/// (2) All its other devices, the "switches", are asked to turn the node off.
/// (3) When all report success, those that can show a state are queried to verify it.
/// (4) The fencing is confirmed, and the switches that are configured to reboot turn the node on again.
/// </para>
/// <para>
/// A failure of any device ends the try, and a missing reply makes its result unknown. A watchdog cannot be called.
/// Instead this class waits until the target has certainly reset itself, and then acts as if the device had replied.
/// A poison pill is written first, and followed by the same wait. <c>Life</c> is the number of the incarnation to
/// fence.
/// </para>
/// <para>
/// Some switches leave the power on, and cut a "path": a storage or network connection. If a level has several such
/// switches, a retry first sends each a status query (the "precheck"), and then cuts only the paths that are open. It
/// does so last, when all other switches are verified. The target reopens its paths by itself, so while one switch
/// keeps failing, each retry would otherwise cut them again in vain
/// (scenario <c>a-half-fenced-node-is-not-cut-off-again-and-again</c>).
/// </para>
/// </remarks>
internal sealed class FenceExecution(
    AbsenceTracker absences, Detachments detachments, RebootLimit rebootLimit, ClusterConfiguration configuration)
{
    // A node has at most a few dozen peers, so more concurrent calls than this would mean a faulty coordinator.
    private const int MaxCalls = NodeSet.Capacity * FencingLevel.MaxDevices;

    // The wait for a watchdog is counted in timer periods, called steps. One extra step is added, because the first
    // step may have begun before all members were in the view.
    private const int WatchdogWaitSteps = WatchdogTimes.Steps + 1;

    private const string WatchdogStoppedReason =
        "the node has detached, so its watchdog is stopped; start Ocf there, or "
            + "switch it off and run 'ocf fence confirm'";

    // The calls that wait for a device's reply or for a watchdog, by id.
    private readonly SortedDictionary<long, Call> _pendingCalls = [];
    private long _lastCallId;

    /// <summary>The nodes whose power, storage or network a device may be about to cut.</summary>
    public NodeSet TargetsBeingCut => _pendingCalls.Count == 0
        ? NodeSet.Empty
        : _pendingCalls.Values.Where(call => call.Device is { IsWatchdog: false, IsKdump: false, IsHeuristic: false })
            .Aggregate(NodeSet.Empty, (nodes, call) => nodes + call.ActiveTry.Request.Target);

    public void ApplyConfiguration(ClusterConfiguration next) => configuration = next;

    /// <summary>
    /// Starts executing a fence request. Returns a failure at once if it cannot start, and null if it is in progress.
    /// </summary>
    public FenceResult? StartTry(Instant now, FenceExecute request, NodeId coordinator, Effects effects)
    {
        foreach (var other in _pendingCalls.Values)
            if (other.ActiveTry.Request.Id == request.Id)
                return null; // A duplicate of a request that is in progress.
        var level = configuration.LevelsOf(request.Target).FirstOrDefault(each => each.Id == request.Device);
        var activeTry = new ActiveTry(request, coordinator, level, now);
        if (level is null || _pendingCalls.Count + level.Devices.Count > MaxCalls)
            return activeTry.CreateResult(now, FenceOutcome.Failed, "this node cannot use that fencing device");
        // Refuse a level that the configuration shows to be unable to fence the target.
        if ((configuration.WhyNoReset(level) ?? AgentScopes.ExplainInsufficientLevel(configuration, level)) is { } why)
            return activeTry.CreateResult(now, FenceOutcome.Failed, why);
        if (level.Devices.Any(device => device.IsWatchdog) && detachments.Detached.Nodes.Contains(request.Target))
            return activeTry.CreateResult(now, FenceOutcome.Failed, WatchdogStoppedReason);

        // The target has no watchdog if the configuration has disarmed them.
        var watchdog = configuration.FindWatchdog(request.Target);
        if (watchdog is null && level.Devices.Any(device => device.IsWatchdog))
            return activeTry.CreateResult(now, FenceOutcome.Failed, "the watchdogs are disarmed");
        activeTry.PendingSwitches
            .AddRange(level.FencingSwitches.Where(device => !device.IsWatchdog || device.Id == watchdog?.Id));
        activeTry.PendingHeuristics.AddRange(level.Heuristics);
        CallDevices(activeTry, PowerAction.Off, effects);
        return null;
    }

    /// <summary>Handles a device's reply. Returns the result if the try has ended, and otherwise null.</summary>
    /// <param name="state">What this node knows now of its quorum, and of the target's incarnations.</param>
    public FenceResult? OnReply(Instant now, PowerReply reply, FencingState state, Effects effects)
    {
        if (!_pendingCalls.Remove(reply.Id, out var call)) return null;
        if (call.IsPillWrite && reply.Outcome == PowerOutcome.Off) return OnPillWritten(now, call, reply, effects);
        call.ActiveTry.LastReplyAt = reply.At;
        switch (reply.Outcome)
        {
            // "Off" stands for success. While heuristics are pending, the reply comes from one of them.
            case PowerOutcome.Off when call.ActiveTry.PendingHeuristics.Count > 0:
                return OnHeuristicPassed(now, call.ActiveTry, state, effects);
            // The precheck found this path already cut, so it needs no off request. A bare exit code is no proof of
            // that, because agents return the same code for bad arguments.
            case PowerOutcome.Off when call.IsPrecheck && !reply.IsBareExitCode:
                call.ActiveTry.PendingSwitches.Remove(call.Device);
                return OnDeviceReportedOff(now, call.ActiveTry, state, effects);
            case PowerOutcome.On when call.IsPrecheck:
                call.ActiveTry.OpenPaths.Add(call);
                return CutOpenPathsIfLast(now, call.ActiveTry, state, effects);
            // The precheck was answered, but did not show the state of the path.
            case not PowerOutcome.Unknown when call.IsPrecheck:
                return CutPaths(now, [call], state, effects);
            // Verify this device now, without waiting for the others.
            case PowerOutcome.Off
                when call.ActiveTry.VerifiesDevicesSeparately && call.ActiveTry.PendingSwitches.Contains(call.Device)
                && !reply.IsStateless:
                call.ActiveTry.PendingSwitches.Remove(call.Device);
                _lastCallId++;
                _pendingCalls.Add(_lastCallId, call);
                effects.Ask(call.ActiveTry.CreatePowerCall(_lastCallId, call.Device, PowerAction.Status));
                return null;
            // The ordinary success, of an off request or of its verification. A stateless device has no state to
            // query, so its reply is final and needs no verification.
            case PowerOutcome.Off:
                if (reply.IsStateless) call.ActiveTry.PendingSwitches.Remove(call.Device);
                if (call.ActiveTry.Phase == PowerAction.Off && call.Device.Reboots && !reply.ForbidsOn)
                    call.ActiveTry.DevicesToSwitchOn.Add(call.Device);
                return OnDeviceReportedOff(now, call.ActiveTry, state, effects);
            case PowerOutcome.On:
                return AbortTry(now, call, FenceOutcome.Failed, "the device says that it is still on");
            case PowerOutcome.Failed:
                return AbortTry(now, call, FenceOutcome.Failed, reply.Reason);
            default:
                return AbortTry(now, call, FenceOutcome.Unknown, reply.Reason);
        }
    }

    /// <summary>
    /// Fails the try because a slow disk held back the off request for so long that the coordinator must decide again.
    /// That device was not called.
    /// </summary>
    public FenceResult? OnCallHeldTooLong(Instant now, PowerCall call)
    {
        // The call is gone if the try was already aborted, as when another device of the level was held back too.
        if (!_pendingCalls.Remove(call.Id, out var held)) return null;
        Invariant.That(held.ActiveTry.Phase == PowerAction.Off); // Only off requests have a deadline.
        return AbortTry(
            now, held, FenceOutcome.Failed, "the disk of the executing node held the order back for too long");
    }

    /// <summary>
    /// Starts the wait for the reset after a poison pill was written, provided that the target has registered on this
    /// disk. A node that reads another disk would never find the pill
    /// (scenario <c>a-pill-on-a-disk-that-is-not-shared-confirms-nothing</c>). The registration of an earlier
    /// incarnation is no proof, because a copy of the disk contains it too.
    /// </summary>
    private FenceResult? OnPillWritten(Instant now, Call call, PowerReply reply, Effects effects)
    {
        var request = call.ActiveTry.Request;
        // Reader is the incarnation that has registered on the disk, or zero. Life is the incarnation to fence.
        if (reply.Reader == 0 || reply.Reader < request.Life)
            return AbortTry(
                now, call, FenceOutcome.Failed,
                "the node has not registered on this disk, so it may read another one; "
                + "if you know that it is off, run 'ocf fence confirm'");

        // The incarnation on the disk may be later than the one that the pill names. If a node may start alone, that
        // later incarnation may be running resources, so write a pill for it too. In other clusters it has no quorum
        // without this node (scenario `a-pill-reaches-a-peer-that-has-started-alone`).
        if (PairRules.MayStartAlone(configuration) && reply.Reader > Math.Max(request.Life, call.PillIncarnation))
        {
            _lastCallId++;
            _pendingCalls.Add(_lastCallId, call with { PillIncarnation = reply.Reader });
            var pill = call.ActiveTry
                .CreatePowerCall(_lastCallId, call.Device, PowerAction.Condemn) with { Life = reply.Reader };
            effects.Ask(pill, configuration.Timing.Heartbeat);
            return null;
        }

        absences.OnPillWritten(request.Target, request.Life, effects);
        _pendingCalls.Add(reply.Id, call with { IsPillWrite = false });
        effects.After(TimeSpan.Zero, new ResetDue(reply.Id, WatchdogWaitSteps));
        return null;
    }

    /// <summary>
    /// Calls the switches once all heuristics have passed, if the request is still valid. A heuristic pings for
    /// seconds, during which this node may lose its quorum or the target may return.
    /// </summary>
    private FenceResult? OnHeuristicPassed(Instant now, ActiveTry activeTry, FencingState state, Effects effects)
    {
        Invariant.That(activeTry.OutstandingReplies > 0 && activeTry.Phase == PowerAction.Off);
        activeTry.OutstandingReplies--;
        if (activeTry.OutstandingReplies > 0) return null;
        if (!activeTry.IsRequestStillValid(state, now))
            return activeTry.CreateResult(now, FenceOutcome.Failed, "the members changed while the heuristics ran");
        activeTry.PendingHeuristics.Clear();
        CallDevices(activeTry, PowerAction.Off, effects);
        return null;
    }

    /// <summary>Cuts the paths that their prechecks have found open, once no other device has yet to reply.</summary>
    private FenceResult? CutOpenPathsIfLast(Instant now, ActiveTry activeTry, FencingState state, Effects effects)
    {
        if (activeTry.OutstandingReplies > activeTry.OpenPaths.Count) return null;
        Call[] prechecks = [.. activeTry.OpenPaths];
        activeTry.OpenPaths.Clear();
        return CutPaths(now, prechecks, state, effects);
    }

    /// <summary>Sends the off request to the devices whose prechecks did not show their paths as cut.</summary>
    private FenceResult? CutPaths(Instant now, Call[] prechecks, FencingState state, Effects effects)
    {
        var activeTry = prechecks[0].ActiveTry;
        if (!activeTry.IsRequestStillValid(state, now))
            return AbortTry(now, prechecks[0], FenceOutcome.Failed, "the members changed while the device was asked");
        foreach (var precheck in prechecks)
        {
            _lastCallId++;
            _pendingCalls.Add(_lastCallId, precheck with { IsPrecheck = false });
            var offRequest = activeTry.CreatePowerCall(_lastCallId, precheck.Device, PowerAction.Off);
            effects.Ask(offRequest, configuration.Timing.Heartbeat);
        }

        return null;
    }

    /// <summary>
    /// Counts a device's "off". After the last one, it starts the status queries, or confirms the fencing if none
    /// remain.
    /// </summary>
    private FenceResult? OnDeviceReportedOff(Instant now, ActiveTry activeTry, FencingState state, Effects effects)
    {
        Invariant.That(activeTry.OutstandingReplies > 0);
        activeTry.OutstandingReplies--;
        if (activeTry.OutstandingReplies > 0) return CutOpenPathsIfLast(now, activeTry, state, effects);
        var isVerified = activeTry.Phase == PowerAction.Status || activeTry.PendingSwitches.Count == 0;
        if (isVerified)
        {
            // A node that is fenced again soon after its return stays off, which ends a loop of reboots.
            if (activeTry.DevicesToSwitchOn.Count > 0 && rebootLimit.TryLeaveOff(now, activeTry.Request))
                return activeTry.CreateResult(now, FenceOutcome.Confirmed, RebootLimit.LeftOffReason);
            PowerOnAgain(activeTry, effects);
            return activeTry.CreateResult(now, FenceOutcome.Confirmed, "off");
        }

        // A switch may be so slow that the node has started another incarnation meanwhile. If the status queries find
        // the node off, every incarnation that was known before the first query has ended, so the confirmation may name
        // the newest one. That holds only if every switch of the level is really queried, which a watchdog is not.
        var request = activeTry.Request;
        var queriesEverySwitch =
            activeTry.PendingSwitches.Count(device => !device.IsWatchdog) == activeTry.Level?.FencingSwitches.Count;
        var newestIncarnation = Math.Max(request.Life, state.View?.LastLifeOf(request.Target) ?? 0);
        // Life is the incarnation that the confirmation will name.
        if (queriesEverySwitch) activeTry.Request = request with { Life = newestIncarnation };
        CallDevices(activeTry, PowerAction.Status, effects);
        return null;
    }

    /// <summary>
    /// Powers the target on again. The fence agent's own <c>reboot</c> action is not used, because it leaves no moment
    /// at which the node can be seen off. No reply is awaited, because the old incarnation has ended whether or not the
    /// machine comes back.
    /// </summary>
    private void PowerOnAgain(ActiveTry activeTry, Effects effects)
    {
        Invariant.That(activeTry is { OutstandingReplies: 0, Level: not null });
        foreach (var device in activeTry.Level.Devices)
        {
            if (!activeTry.DevicesToSwitchOn.Contains(device)) continue;
            _lastCallId++;
            effects.Ask(new PowerCall(_lastCallId, device, activeTry.Request.Target, PowerAction.On, device.Timeout));
        }
    }

    /// <summary>
    /// Handles one step of the wait for the watchdog to reset a node whose lease no member renews any more. The wait is
    /// counted in short steps, so that a briefly wrong clock cannot shorten it. Steps count only once all members have
    /// sent their fencing notice, the message in which each shares what it knows about fencing in a new view. The wait
    /// also ends if the members have counted the node's absence for long enough, across views.
    /// </summary>
    public FenceResult? OnResetDue(Instant now, ResetDue due, FencingState state, Effects effects)
    {
        if (!_pendingCalls.TryGetValue(due.Call, out var call)) return null;
        Invariant.That(call.Device.IsWatchdog && due.Steps >= 0);
        var request = call.ActiveTry.Request;
        var view = state.View;
        if (view is null || !call.ActiveTry.IsRequestStillValid(state, now))
            return CompleteWait(PowerOutcome.Unknown, "the members changed before its watchdog had certainly reset it");

        // A member's lease is still renewed, so its watchdog will not expire. It is asked to reset itself instead.
        if (view.Contains(request.Target))
        {
            if (view.Level >= FeatureLevel.WatchdogLeases)
                effects.Send(request.Target, new ResetYourself(view.Id, view.IncarnationOf(request.Target)));
            // The reset may never be confirmed, so record the request for the detection of fencing loops.
            if (request.MayLeaveOff) rebootLimit.OnResetRequested(request.Target, view.IncarnationOf(request.Target));
            return CompleteWait(PowerOutcome.Failed, "it is a member, and is told to reset itself");
        }

        if (detachments.Detached.Nodes.Contains(request.Target))
            return CompleteWait(PowerOutcome.Failed, WatchdogStoppedReason);
        // The count restarts if the view has changed since the previous step.
        var stepsLeft = view.Id == call.ActiveTry.View ? due.Steps : WatchdogWaitSteps;
        call.ActiveTry.View = view.Id;
        var times = state.Watchdogs.GetWatchdogTimes(request.Target, call.Device);
        // Wait for all members' notices, because only one of them may know which watchdog the node has armed.
        if (state.HasAllNotices)
        {
            if (state.Watchdogs.ExplainUnprovenReset(request.Target, call.Device) is { } why)
                return CompleteWait(PowerOutcome.Failed, why);
            if (stepsLeft == 0 || absences.HasBeenReset(request.Target, times.Wait))
                return CompleteWait(PowerOutcome.Off, reason: "");
            stepsLeft--;
        }

        effects.After(times.Period, due with { Steps = stepsLeft });
        return null;

        FenceResult? CompleteWait(PowerOutcome outcome, string reason) =>
            OnReply(now, new PowerReply(due.Call, outcome, reason), state, effects);
    }

    /// <summary>Calls the heuristics if any have yet to pass, and otherwise the switches.</summary>
    private void CallDevices(ActiveTry activeTry, PowerAction action, Effects effects)
    {
        Invariant.That(activeTry is { OutstandingReplies: 0, Level: not null } && action != PowerAction.On);
        activeTry.Phase = action;
        var devices = activeTry.PendingHeuristics.Count > 0 ? activeTry.PendingHeuristics : activeTry.PendingSwitches;
        activeTry.OutstandingReplies = devices.Count;
        // A late status query does no harm, but a late off request may hit a node that is back and healthy.
        var staleAfter = action == PowerAction.Off ? configuration.Timing.Heartbeat : TimeSpan.Zero;
        var isPrecheck = activeTry is { PendingHeuristics.Count: 0, SkipsPathsAlreadyCut: true };
        foreach (var device in devices)
        {
            _lastCallId++;
            var id = _lastCallId;
            var isPillWrite = device.IsPoisonPill && action == PowerAction.Off;
            _pendingCalls.Add(id, new Call(activeTry, device, isPillWrite, IsPrecheck: isPrecheck));
            // A watchdog waits in full while fencing. Verifying it takes no further wait.
            var steps = action == PowerAction.Off ? WatchdogWaitSteps : 0;
            var call = activeTry.CreatePowerCall(id, device, isPrecheck ? PowerAction.Status : action);
            // The action Condemn writes a poison pill.
            if (isPillWrite) call = call with { Action = PowerAction.Condemn, Life = activeTry.Request.Life };
            if (device.IsWatchdog && !isPillWrite) effects.After(TimeSpan.Zero, new ResetDue(id, steps));
            else effects.Ask(call, staleAfter);
        }
    }

    /// <summary>
    /// Ends the try because one device has failed, and discards the pending calls to the level's other devices.
    /// </summary>
    private FenceResult AbortTry(Instant now, in Call failed, FenceOutcome outcome, string text)
    {
        var activeTry = failed.ActiveTry;
        Invariant.That(activeTry.Level is not null && activeTry.OutstandingReplies > 0);
        foreach (var (id, call) in _pendingCalls.ToList())
            if (call.ActiveTry == activeTry)
                _pendingCalls.Remove(id);
        return activeTry.CreateResult(now, outcome, activeTry.HasSingleDevice ? text : $"{failed.Device.Id}: {text}");
    }

    /// <summary>A pending call to one device.</summary>
    /// <param name="IsPillWrite">
    /// The poison pill has yet to be written; after that the target gets time to reset itself.
    /// </param>
    /// <param name="PillIncarnation">
    /// The incarnation that the pill names, if that is later than the one in the request.
    /// </param>
    /// <param name="IsPrecheck">
    /// The call is a status query, and the off request follows only if the path is still open.
    /// </param>
    private readonly record struct Call(
        ActiveTry ActiveTry, FencingDevice Device, bool IsPillWrite, ulong PillIncarnation = 0,
        bool IsPrecheck = false);

    /// <summary>The state of one try that this node is executing.</summary>
    private sealed class ActiveTry(FenceExecute request, NodeId coordinator, FencingLevel? level, Instant startedAt)
    {
        public FenceExecute Request { get; set; } = request;

        public FencingLevel? Level { get; } = level;

        public bool HasSingleDevice => Level?.Devices.Count == 1;

        /// <summary>
        /// Whether each switch is verified right after its own reply, which applies to several switches that all leave
        /// the power on. The target then keeps running, stops its resources and unfences itself. It may reopen one
        /// path before a slower switch has replied, and a late verification would fail. Power supplies, in contrast,
        /// are verified only after all have replied, because they must be seen off at the same time.
        /// </summary>
        public bool VerifiesDevicesSeparately =>
            Level?.FencingSwitches is { Count: > 1 } switches && switches.All(each => each.LeavesPower);

        /// <summary>
        /// Whether this retry fences only the paths that are still open, because an earlier try may have partly
        /// succeeded. Otherwise requests would pile up at a busy device, and hit the node after its return
        /// (scenario <c>a-busy-fence-device-does-not-make-its-partner-fence-again</c>).
        /// </summary>
        public bool SkipsPathsAlreadyCut => VerifiesDevicesSeparately && Request.Attempt > 1;

        /// <summary>The current phase: <c>Off</c> while fencing, and <c>Status</c> while verifying.</summary>
        public PowerAction Phase { get; set; }

        /// <summary>The view of the request, or a later view in which the wait for a watchdog is counted.</summary>
        public ViewId View { get; set; } = request.View;

        /// <summary>The heuristics of the level; empty once all have succeeded.</summary>
        public List<FencingDevice> PendingHeuristics { get; } = [];

        /// <summary>The switches that still need the off request or its verification.</summary>
        public List<FencingDevice> PendingSwitches { get; } = [];

        /// <summary>The prechecks that have found their paths open. Their off requests are sent last.</summary>
        public List<Call> OpenPaths { get; } = [];

        /// <summary>The switches that power the node on again after the confirmation.</summary>
        public List<FencingDevice> DevicesToSwitchOn { get; } = [];

        /// <summary>The number of devices that have yet to reply.</summary>
        public int OutstandingReplies { get; set; }

        /// <summary>The wall-clock time of the last device's reply.</summary>
        public long LastReplyAt { get; set; }

        /// <summary>
        /// Whether the try continues in a new view: the coordinator is still waiting for it, and the same incarnation
        /// is still lost.
        /// </summary>
        public bool CanContinueIn(View view, Instant now) =>
            view.Level >= FeatureLevel.AbsenceReports && view.Coordinator == coordinator
            && now - startedAt < Level?.AttemptTimeout
            && !view.Contains(Request.Target) && view.LastLifeOf(Request.Target) == Request.Life;

        /// <summary>Whether this node still has quorum, and the request is still valid in the current view.</summary>
        public bool IsRequestStillValid(FencingState state, Instant now) =>
            state is { IsQuorate: true, View: { } view } && (view.Id == View || CanContinueIn(view, now));

        public PowerCall CreatePowerCall(long id, FencingDevice device, PowerAction action) =>
            new(id, device, Request.Target, action, device.Timeout) { SharesLevel = Level?.IsSharedBy(device) == true };

        public FenceResult CreateResult(Instant now, FenceOutcome outcome, string text) =>
            new(Request, coordinator, outcome, now - startedAt, text, LastReplyAt);
    }
}
