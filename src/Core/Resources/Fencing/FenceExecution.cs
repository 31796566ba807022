using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>The result of a fence request that this node has executed, successfully or not.</summary>
/// <param name="At">The wall-clock time of the last device's reply; zero if there was none.</param>
internal sealed record FenceResult(
    FenceExecute Order, NodeId Coordinator, FenceOutcome Outcome, TimeSpan Took, string Text, long At);

/// <summary>
/// The executing member's side of fencing: runs each try with the devices of one level. First the level's heuristics
/// (<c>Guards</c>) must succeed. Then all switches are asked to turn the node off. When all report success, those that
/// can show a state are queried to verify it. If a reply is missing, the result is unknown. For a watchdog or a poison
/// pill, this class waits until the target has certainly reset itself.
/// </summary>
internal sealed class FenceExecution(
    Absences absences, Detachments detachments, RebootLimit reboots, ClusterConfiguration configuration)
{
    // A node has at most a few dozen peers, so more concurrent calls than this would mean a faulty coordinator.
    private const int MaxCalls = NodeSet.Capacity * FencingLevel.MaxDevices;

    // The number of steps to wait for a watchdog. It has one extra, because the first step may have begun before all
    // members were in the view.
    private const int WholeWait = WatchdogTimes.Steps + 1;

    private const string WatchdogStopped = "the node has detached, so its watchdog is stopped; start Ocf there, or "
        + "switch it off and run 'ocf fence confirm'";

    // The calls that wait for a device's reply or for a watchdog, by id.
    private readonly SortedDictionary<long, Call> _calls = [];
    private long _nextCall;

    /// <summary>The nodes whose power, storage or network a device may be about to cut.</summary>
    public NodeSet Cutting => _calls.Count == 0
        ? NodeSet.Empty
        : _calls.Values.Where(call => call.Device is { IsWatchdog: false, IsKdump: false, IsHeuristic: false })
            .Aggregate(NodeSet.Empty, (nodes, call) => nodes + call.Running.Order.Target);

    public void ApplyConfiguration(ClusterConfiguration next) => configuration = next;

    /// <summary>
    /// Starts executing a fence request. Returns a failure at once if it cannot start, and null if it is in progress.
    /// </summary>
    public FenceResult? Begin(Instant now, FenceExecute order, NodeId coordinator, Effects effects)
    {
        foreach (var other in _calls.Values)
            if (other.Running.Order.Id == order.Id)
                return null; // A duplicate of a request that is in progress.
        var level = configuration.LevelsOf(order.Target).FirstOrDefault(each => each.Id == order.Device);
        var running = new Running(order, coordinator, level, now);
        if (level is null || _calls.Count + level.Devices.Count > MaxCalls)
            return running.End(now, FenceOutcome.Failed, "this node cannot use that fencing device");
        if ((configuration.WhyNoReset(level) ?? AgentScopes.WhyTooLittle(configuration, level)) is { } why)
            return running.End(now, FenceOutcome.Failed, why);
        if (level.Devices.Any(device => device.IsWatchdog) && detachments.Away.Nodes.Contains(order.Target))
            return running.End(now, FenceOutcome.Failed, WatchdogStopped);
        var watchdog = configuration.WatchdogOf(order.Target);
        if (watchdog is null && level.Devices.Any(device => device.IsWatchdog))
            return running.End(now, FenceOutcome.Failed, "the watchdogs are disarmed");
        running.ToAsk.AddRange(level.Switches.Where(device => !device.IsWatchdog || device.Id == watchdog?.Id));
        running.Guards.AddRange(level.Guards);
        AskAll(running, PowerAction.Off, effects);
        return null;
    }

    /// <summary>Handles a device's reply. Returns the result if the try has ended, and otherwise null.</summary>
    /// <param name="off">What this node knows now of its quorum, and of the target's incarnations.</param>
    public FenceResult? OnReply(Instant now, PowerReply reply, OffKnowledge off, Effects effects)
    {
        if (!_calls.Remove(reply.Id, out var call)) return null;
        if (call.IsToWait && reply.Outcome == PowerOutcome.Off) return OnPillWritten(now, call, reply, effects);
        call.Running.At = reply.At;
        switch (reply.Outcome)
        {
            case PowerOutcome.Off when call.Running.Guards.Count > 0:
                return OnGuardPassed(now, call.Running, off, effects);
            // The precheck found this path already cut, so it needs no off request.
            case PowerOutcome.Off when call.IsPrecheck && !reply.IsBareExitCode:
                call.Running.ToAsk.Remove(call.Device);
                return OnOff(now, call.Running, off.View, effects);
            case not PowerOutcome.Unknown when call.IsPrecheck:
                return OnStillOpen(now, call, off, effects);
            // Verify this device now, without waiting for the others.
            case PowerOutcome.Off when call.Running.ChecksEachAlone && call.Running.ToAsk.Contains(call.Device)
                && !reply.IsStateless:
                call.Running.ToAsk.Remove(call.Device);
                _nextCall++;
                _calls.Add(_nextCall, call);
                effects.Ask(call.Running.CallOf(_nextCall, call.Device, PowerAction.Status));
                return null;
            case PowerOutcome.Off:
                if (reply.IsStateless) call.Running.ToAsk.Remove(call.Device);
                if (call.Running.Action == PowerAction.Off && call.Device.Reboots && !reply.ForbidsOn)
                    call.Running.ToSwitchOn.Add(call.Device);
                return OnOff(now, call.Running, off.View, effects);
            case PowerOutcome.On:
                return End(now, call, FenceOutcome.Failed, "the device says that it is still on");
            case PowerOutcome.Failed:
                return End(now, call, FenceOutcome.Failed, reply.Reason);
            default:
                return End(now, call, FenceOutcome.Unknown, reply.Reason);
        }
    }

    /// <summary>
    /// Fails the try because a slow disk held back the off request for so long that the coordinator must decide again.
    /// That device was not called.
    /// </summary>
    public FenceResult? OnHeld(Instant now, PowerCall call)
    {
        if (!_calls.Remove(call.Id, out var held)) return null; // Another device of the level was held back as well.
        Invariant.That(held.Running.Action == PowerAction.Off); // Only off requests have a deadline.
        return End(now, held, FenceOutcome.Failed, "the disk of the executing node held the order back for too long");
    }

    /// <summary>
    /// Starts the wait for the reset after a poison pill was written, provided that the target has registered on this
    /// disk. A node that reads another disk would never find the pill
    /// (a-pill-on-a-disk-that-is-not-shared-confirms-nothing). The registration of an earlier incarnation is no proof,
    /// because a copy of the disk contains it too.
    /// </summary>
    private FenceResult? OnPillWritten(Instant now, Call call, PowerReply reply, Effects effects)
    {
        var order = call.Running.Order;
        // Reader is the incarnation that has registered on the disk, or zero. Life is the incarnation to fence.
        if (reply.Reader == 0 || reply.Reader < order.Life)
            return End(
                now, call, FenceOutcome.Failed,
                "the node has not registered on this disk, so it may read another one; "
                + "if you know that it is off, run 'ocf fence confirm'");

        // If a node may start alone, write a pill for its later incarnation too. In other clusters that incarnation has
        // no quorum without this node (a-pill-reaches-a-peer-that-has-started-alone).
        if (PairRules.StartsAlone(configuration) && reply.Reader > Math.Max(order.Life, call.Pill))
        {
            _nextCall++;
            _calls.Add(_nextCall, call with { Pill = reply.Reader });
            var pill = call.Running.CallOf(_nextCall, call.Device, PowerAction.Condemn) with { Life = reply.Reader };
            effects.Ask(pill, configuration.Timing.Heartbeat);
            return null;
        }

        absences.OnPillWritten(order.Target, order.Life, effects);
        _calls.Add(reply.Id, call with { IsToWait = false });
        effects.After(TimeSpan.Zero, new ResetDue(reply.Id, WholeWait));
        return null;
    }

    /// <summary>
    /// Calls the switches once all heuristics have passed, if the request is still valid. A heuristic pings for
    /// seconds, during which this node may lose its quorum or the target may return.
    /// </summary>
    private FenceResult? OnGuardPassed(Instant now, Running running, OffKnowledge off, Effects effects)
    {
        Invariant.That(running.Open > 0 && running.Action == PowerAction.Off);
        running.Open--;
        if (running.Open > 0) return null;
        if (!running.IsStillOrdered(off, now))
            return running.End(now, FenceOutcome.Failed, "the members changed while the heuristics ran");
        running.Guards.Clear();
        AskAll(running, PowerAction.Off, effects);
        return null;
    }

    /// <summary>Sends the off request to a device whose precheck did not show the path as cut.</summary>
    private FenceResult? OnStillOpen(Instant now, Call call, OffKnowledge off, Effects effects)
    {
        if (!call.Running.IsStillOrdered(off, now))
            return End(now, call, FenceOutcome.Failed, "the members changed while the device was asked");
        _nextCall++;
        _calls.Add(_nextCall, call with { IsPrecheck = false });
        effects.Ask(call.Running.CallOf(_nextCall, call.Device, PowerAction.Off), configuration.Timing.Heartbeat);
        return null;
    }

    /// <summary>
    /// Counts a device's "off". After the last one, it starts the status queries, or confirms the fencing if none
    /// remain.
    /// </summary>
    private FenceResult? OnOff(Instant now, Running running, View? view, Effects effects)
    {
        Invariant.That(running.Open > 0);
        running.Open--;
        if (running.Open > 0) return null;
        if (running.Action == PowerAction.Status || running.ToAsk.Count == 0)
        {
            if (running.ToSwitchOn.Count > 0 && reboots.TryLeaveOff(now, running.Order))
                return running.End(now, FenceOutcome.Confirmed, RebootLimit.Explanation);
            Reboot(running, effects);
            return running.End(now, FenceOutcome.Confirmed, "off");
        }

        // A switch may be so slow that the node has started another incarnation meanwhile. If the status query finds it
        // off, every incarnation that was known before the first query has ended. This holds only if every device
        // answers the query.
        var order = running.Order;
        var queriesEverySwitch = running.ToAsk.Count(device => !device.IsWatchdog) == running.Level?.Switches.Count;
        if (queriesEverySwitch)
            running.Order = order with { Life = Math.Max(order.Life, view?.LastLifeOf(order.Target) ?? 0) };
        AskAll(running, PowerAction.Status, effects);
        return null;
    }

    /// <summary>
    /// Powers the target on again. The fence agent's own <c>reboot</c> action is not used, because it leaves no moment
    /// at which the node can be seen off. No reply is awaited, because the old incarnation has ended whether or not the
    /// machine comes back.
    /// </summary>
    private void Reboot(Running running, Effects effects)
    {
        Invariant.That(running is { Open: 0, Level: not null });
        foreach (var device in running.Level.Devices)
        {
            if (!running.ToSwitchOn.Contains(device)) continue;
            _nextCall++;
            effects.Ask(new PowerCall(_nextCall, device, running.Order.Target, PowerAction.On, device.Timeout));
        }
    }

    /// <summary>
    /// Handles one step of the wait for the watchdog to reset a node whose lease no member renews any more. The wait
    /// starts when all members are in the view, and is counted in steps so that a briefly wrong clock cannot shorten
    /// it. The count restarts in each view, but the absence that the members have counted in earlier views can also end
    /// the wait.
    /// </summary>
    public FenceResult? OnResetDue(Instant now, ResetDue due, OffKnowledge off, Effects effects)
    {
        if (!_calls.TryGetValue(due.Call, out var call)) return null;
        Invariant.That(call.Device.IsWatchdog && due.Steps >= 0);
        var order = call.Running.Order;
        var view = off.View;
        if (view is null || !call.Running.IsStillOrdered(off, now))
            return Reply(PowerOutcome.Unknown, "the members changed before its watchdog had certainly reset it");
        if (view.Contains(order.Target))
        {
            if (view.Level >= FeatureLevel.WatchdogLeases)
                effects.Send(order.Target, new ResetYourself(view.Id, view.IncarnationOf(order.Target)));
            if (order.MayLeaveOff) reboots.OnResetOrdered(order.Target, view.IncarnationOf(order.Target));
            return Reply(PowerOutcome.Failed, "it is a member, and is told to reset itself");
        }

        if (detachments.Away.Nodes.Contains(order.Target)) return Reply(PowerOutcome.Failed, WatchdogStopped);
        var left = view.Id == call.Running.View ? due.Steps : WholeWait;
        call.Running.View = view.Id;
        var times = off.Watchdogs.TimesOf(order.Target, call.Device);
        // Wait for all members' notices, because only one of them may know which watchdog the node has armed.
        if (off.HaveAllNoticed)
        {
            if (off.Watchdogs.WhyNoProof(order.Target, call.Device) is { } why) return Reply(PowerOutcome.Failed, why);
            if (left == 0 || absences.HasBeenReset(order.Target, times.Wait))
                return Reply(PowerOutcome.Off, reason: "");
            left--;
        }

        effects.After(times.Period, due with { Steps = left });
        return null;

        FenceResult? Reply(PowerOutcome outcome, string reason) =>
            OnReply(now, new PowerReply(due.Call, outcome, reason), off, effects);
    }

    /// <summary>Calls the heuristics if any have yet to pass, and otherwise the switches.</summary>
    private void AskAll(Running running, PowerAction action, Effects effects)
    {
        Invariant.That(running is { Open: 0, Level: not null } && action != PowerAction.On);
        running.Action = action;
        var devices = running.Guards.Count > 0 ? running.Guards : running.ToAsk;
        running.Open = devices.Count;
        // A late status query does no harm, but a late off request may hit a node that is back and healthy.
        var staleAfter = action == PowerAction.Off ? configuration.Timing.Heartbeat : TimeSpan.Zero;
        var isPrecheck = running is { Guards.Count: 0, Resumes: true };
        foreach (var device in devices)
        {
            _nextCall++;
            var id = _nextCall;
            var isToWait = device.IsPoisonPill && action == PowerAction.Off;
            _calls.Add(id, new Call(running, device, isToWait, IsPrecheck: isPrecheck));
            var steps = action == PowerAction.Off ? WholeWait : 0;
            var call = running.CallOf(id, device, isPrecheck ? PowerAction.Status : action);
            // The action Condemn writes a poison pill.
            if (isToWait) call = call with { Action = PowerAction.Condemn, Life = running.Order.Life };
            if (device.IsWatchdog && !isToWait) effects.After(TimeSpan.Zero, new ResetDue(id, steps));
            else effects.Ask(call, staleAfter);
        }
    }

    /// <summary>
    /// Ends the try because one device has failed, and discards the pending calls to the level's other devices.
    /// </summary>
    private FenceResult End(Instant now, in Call failed, FenceOutcome outcome, string text)
    {
        var running = failed.Running;
        Invariant.That(running.Level is not null && running.Open > 0);
        foreach (var (id, call) in _calls.ToList())
            if (call.Running == running)
                _calls.Remove(id);
        return running.End(now, outcome, running.IsAlone ? text : $"{failed.Device.Id}: {text}");
    }

    /// <summary>A pending call to one device.</summary>
    /// <param name="IsToWait">
    /// The poison pill has yet to be written; after that the target gets time to reset itself.
    /// </param>
    /// <param name="Pill">The incarnation that the pill names, if that is later than the one in the request.</param>
    /// <param name="IsPrecheck">
    /// The call is a status query, and the off request follows only if the path is still open.
    /// </param>
    private readonly record struct Call(
        Running Running, FencingDevice Device, bool IsToWait, ulong Pill = 0, bool IsPrecheck = false);

    /// <summary>The state of one try that this node is executing.</summary>
    private sealed class Running(FenceExecute order, NodeId coordinator, FencingLevel? level, Instant since)
    {
        public FenceExecute Order { get; set; } = order;

        public FencingLevel? Level { get; } = level;

        public bool IsAlone => Level?.Devices.Count == 1;

        /// <summary>
        /// Whether each device is verified right after its own reply. Power supplies must be seen off at the same time.
        /// But a node that keeps its power stops its resources and unfences itself, and may do so at one device before
        /// a slower one has replied.
        /// </summary>
        public bool ChecksEachAlone => Level?.Switches is { Count: > 1 } all && all.All(each => each.LeavesPower);

        /// <summary>
        /// Whether this retry fences only the paths that are still open, because an earlier try may have partly
        /// succeeded. Otherwise requests would pile up at a busy device, and hit the node after its return
        /// (a-busy-fence-device-does-not-make-its-partner-fence-again).
        /// </summary>
        public bool Resumes => ChecksEachAlone && Order.Attempt > 1;

        /// <summary>The current phase: <c>Off</c> while fencing, and <c>Status</c> while verifying.</summary>
        public PowerAction Action { get; set; }

        /// <summary>The view in which the wait for a watchdog is being counted.</summary>
        public ViewId View { get; set; } = order.View;

        /// <summary>The heuristics of the level; empty once all have succeeded.</summary>
        public List<FencingDevice> Guards { get; } = [];

        /// <summary>The switches that still need the off request or its verification.</summary>
        public List<FencingDevice> ToAsk { get; } = [];

        /// <summary>The switches that power the node on again after the confirmation.</summary>
        public List<FencingDevice> ToSwitchOn { get; } = [];

        /// <summary>The number of devices that have yet to reply.</summary>
        public int Open { get; set; }

        /// <summary>The wall-clock time of the last device's reply.</summary>
        public long At { get; set; }

        /// <summary>
        /// Whether the try continues in a new view: the coordinator is still waiting for it, and the same incarnation
        /// is still lost.
        /// </summary>
        public bool ContinuesIn(View view, Instant now) =>
            view.Level >= FeatureLevel.AbsenceReports && view.Coordinator == coordinator
            && now - since < Level?.AttemptTimeout
            && !view.Contains(Order.Target) && view.LastLifeOf(Order.Target) == Order.Life;

        /// <summary>Whether this node still has quorum, and the request is still valid in the current view.</summary>
        public bool IsStillOrdered(OffKnowledge off, Instant now) =>
            off is { IsQuorate: true, View: { } view } && (view.Id == View || ContinuesIn(view, now));

        public PowerCall CallOf(long id, FencingDevice device, PowerAction action) =>
            new(id, device, Order.Target, action, device.Timeout) { SharesLevel = Level?.IsSharedBy(device) == true };

        public FenceResult End(Instant now, FenceOutcome outcome, string text) =>
            new(Order, coordinator, outcome, now - since, text, At);
    }
}
