using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Checks the fence devices periodically (paper 4.4.3). Each device is asked for the power state of each member, which
/// must be on. So a plug that the device does not know, or reports as off, is found before a fencing needs it.
/// </summary>
/// <remarks>
/// A node checks all devices when it joins. After that the members take turns, so that a device gets one check per
/// interval whatever the size of the cluster, and each member eventually verifies that it reaches each device. A device
/// that fences only remote nodes is checked by the coordinator, to which those nodes are attached. The coordinator does
/// not send that result to the other members.
/// <para>
/// A "plug" is a device's outlet for one node, and a "check" asks one device about several plugs in turn. A "test" is a
/// check that a client has requested. A node never queries its own plug, so in a test it delegates that query to
/// another member. A device is "shared" if other nodes can call it, which holds for all devices but a plain watchdog.
/// Only shared devices can be checked.
/// </para>
/// <para>
/// This folder checks fence devices before they are needed. <c>DeviceWatch</c> runs each <c>PlugCheck</c> on the plugs
/// that <c>PlugRotation</c> chooses, and <c>DeviceHealthTable</c> keeps the results of all members. The status reads
/// them through <c>IFenceDevices</c>.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class DeviceWatch(NodeId self, ClusterConfiguration configuration) : IFenceDevices, IFindingSource
{
    private static readonly FindingKind WeakLevelFinding = new(
        "fencing-level-too-weak", "cannot be fenced by one of its levels: {why}",
        "add a device to that level, or change the resource's 'requires'");

    private static readonly FindingKind UnfencedResourceFinding = new(
        "resource-survives-fencing",
        "knows that {resource} may run twice, because fencing by {level} does not stop it",
        "fence by power, or add a device that cuts the network of {resource} to that level")
    { Form = FindingForm.Shared };

    /// <summary>How often each device is asked.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The delay before the first check in a view, because a new view has more urgent work for the devices.
    /// </summary>
    private static readonly TimeSpan FirstCheckDelay = TimeSpan.FromSeconds(10);

    // The checks in progress, by the id of the call that each waits for.
    private readonly SortedDictionary<long, PlugCheck> _pendingChecks = [];

    // The tests that wait for another member to check this node's plug, by the id of that request.
    private readonly SortedDictionary<long, PlugCheck> _delegatedTests = [];

    // Chooses the plugs for each periodic check.
    private readonly PlugRotation _rotation = new(self);

    // The results of all members' checks.
    private DeviceHealthTable _healthTable = new(configuration);
    private long _lastCallId;
    private View? _view;

    // Whether this node has checked all devices once since it started or the configuration changed.
    private bool _hasCheckedAllDevices;

    public static ComponentKind Kind { get; } = new("fence-devices", "watched", Family: 17)
    {
        Interface = typeof(IFenceDevices),
        Create = node => new DeviceWatch(node.Self, node.Configuration),
        Messages =
            [DeviceSeen.Wire, TestDevices.Wire, DeviceTested.Wire, PlugCheckRequest.Wire, PlugCheckResponse.Wire],
        Hears = [typeof(ViewInstalled), typeof(Reconfigured)],
        Raises = [typeof(DeviceDoubted), typeof(DeviceCheckEnded)],
        Commands = [typeof(TestDevices)],
    };

    public IReadOnlyList<DeviceHealth> Health => _healthTable.Health;

    public IEnumerable<string> Warnings => this.GetFindingTexts();

    IEnumerable<Finding> IFindingSource.Findings =>
        _healthTable.GetFindings(self).Concat(WeakLevelFindings).Concat(UnfencedResourceFindings);

    private IEnumerable<Finding> WeakLevelFindings =>
        from level in configuration.LevelsOf(self)
        let why = AgentScopes.ExplainInsufficientLevel(configuration, level)
        where why is not null
        select WeakLevelFinding.Of(why);

    private IEnumerable<Finding> UnfencedResourceFindings =>
        from gap in FencingGap.FindAll(configuration)
        select UnfencedResourceFinding.About(gap.Resource.Id, gap.Level.Id);

    /// <summary>The members and remote nodes of the current view.</summary>
    private NodeSet PresentNodes => _view is null ? NodeSet.Empty : _view.Nodes | _view.Remotes;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case ViewInstalled installed:
                OnViewInstalled(installed.View, effects);
                break;
            case DevicesDue due when due.View == _view?.Id:
                OnDevicesDue(due, effects);
                break;
            case PowerReply reply:
                OnReply(input.Now, reply, effects);
                break;
            case PlugCheckRequest request:
                OnPlugCheckRequest(input.From, request, effects);
                break;
            case PlugCheckResponse response:
                OnPlugCheckResponse(response, effects);
                break;
            case DeviceSeen seen:
                _healthTable.RecordCheck(input.Now, input.From, seen.Device, seen.Problem, effects);
                break;
            case Reconfigured { Next: var next }:
                OnReconfigured(next, effects);
                break;
            case RecheckDue when !_hasCheckedAllDevices:
                StartPeriodicChecks(round: 0, effects);
                break;
            case TestDevices test:
                OnTestRequested(test, effects);
                break;
            case DevicesDue or RecheckDue:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    private void OnDevicesDue(DevicesDue due, Effects effects)
    {
        StartPeriodicChecks(due.Round, effects);
        effects.After(CheckInterval, due with { Round = due.Round + 1 });
    }

    private void OnViewInstalled(View view, Effects effects)
    {
        WithdrawProblemsOfLostNodes(view, effects);
        _view = view;
        Invariant.That(_view.Contains(self));
        effects.After(FirstCheckDelay, new DevicesDue(_view.Id, Round: 0));
        // The member that was asked to check this node's plug may be gone, so end the tests that wait for one.
        foreach (var id in _delegatedTests.Keys.ToArray())
            OnPlugCheckResponse(new(id, "the members have changed meanwhile; repeat the test"), effects);
    }

    private void OnReconfigured(ClusterConfiguration next, Effects effects)
    {
        // The change may have fixed a device, so all devices are checked again. If the first check is still to come,
        // it does that, and no further timer is needed.
        if (_hasCheckedAllDevices) effects.After(FirstCheckDelay, new RecheckDue());
        configuration = next;
        _healthTable = _healthTable.CreateForConfiguration(next);
        _hasCheckedAllDevices = false;
    }

    private void OnReply(Instant now, PowerReply reply, Effects effects)
    {
        if (!_pendingChecks.Remove(reply.Id, out var check)) return;
        check.AddReply(reply);
        if (!TryQueryNextPlug(check, effects)) OnCheckFinished(now, check, effects);
    }

    /// <summary>
    /// Withdraws the "is off" problems of nodes that have left the view or restarted. A check between a node's loss of
    /// power and the next view was right to find it off.
    /// </summary>
    private void WithdrawProblemsOfLostNodes(View next, Effects effects)
    {
        if (_view is null) return;
        var nextNodes = next.Nodes | next.Remotes;
        foreach (var node in (_view.Nodes | _view.Remotes) & configuration.AllNodes)
        {
            var isGoneOrRestarted = !nextNodes.Contains(node) || next.LastLifeOf(node) != _view.LastLifeOf(node);
            if (isGoneOrRestarted)
                _healthTable.WithdrawProblems(PlugCheck.FormatOffPrefix(configuration.NameOf(node)), effects);
        }
    }

    /// <summary>Starts a check of each device that it is this node's turn to check in the given round.</summary>
    private void StartPeriodicChecks(int round, Effects effects)
    {
        Invariant.That(_view is not null && _view.Contains(self));
        var memberCount = _view.Members.Count;
        // This node's position among the members, which decides in which rounds it checks a device.
        var ownPosition = (_view.Nodes & NodeSet.FirstNodes(self.Index)).Count;
        foreach (var device in configuration.Fencing.Where(each => each.IsShared))
        {
            // This node's own plug is left out, because a management board may be out of reach for its own node.
            var targets = (device.Targets & PresentNodes) - self;
            var fencesMembers = targets.Overlaps(_view.Nodes);
            var isOwnTurn = (round + device.Index) % memberCount == ownPosition;

            // The first round checks every device, and later rounds take turns. A device that fences only remote nodes
            // is left to the coordinator.
            var isDue = fencesMembers ? !_hasCheckedAllDevices || isOwnTurn : _view.Coordinator == self;
            if (isDue) TryQueryNextPlug(new PlugCheck(device, _rotation.ChoosePlugs(device, targets), _view), effects);
        }

        _hasCheckedAllDevices = true;
    }

    /// <summary>Asks the device for the state of the check's next plug.</summary>
    /// <returns>False if the check has no further plug.</returns>
    private bool TryQueryNextPlug(PlugCheck check, Effects effects)
    {
        if (check.NextTarget is not { } target) return false;
        Invariant.That(check.Device.IsShared && target != self && check.Device.Targets.Contains(target));
        // A change may have removed the device or the plug since the check began.
        if (!configuration.Fencing.Any(each => each.Id == check.Device.Id && each.Targets.Contains(target)))
            return false;
        _lastCallId++;
        _pendingChecks.Add(_lastCallId, check);
        effects.Ask(new PowerCall(_lastCallId, check.Device, target, PowerAction.Check, check.Device.Timeout));
        return true;
    }

    /// <summary>
    /// Reports a finished check. If another member requested it, only that member gets the result. Otherwise the result
    /// is recorded and shared with the members, and a client that asked for a test is answered.
    /// </summary>
    private void OnCheckFinished(Instant now, PlugCheck check, Effects effects)
    {
        var problems = check.FindProblems(PresentNodes, configuration);
        // Requester is null unless another member has delegated this check.
        if (check.Requester is var (requester, id))
        {
            if (_view?.Level >= FeatureLevel.PlugChecks)
                effects.Send(
                    requester,
                    new PlugCheckResponse(id, PlugCheck.SummarizeProblems(problems, checkedCount: 1, configuration)));
            return;
        }

        // A test also queries the plugs of absent nodes. The client sees their problems, but they are not recorded,
        // because periodic checks skip absent nodes and so would never clear the warning.
        var isTest = check.Client is not null;
        var problemsToRecord = isTest ? problems.FindAll(each => PresentNodes.Contains(each.Target)) : problems;
        _rotation.RecordFailedPlugs(check.Device, problemsToRecord);
        var problemSummary = PlugCheck.SummarizeProblems(problemsToRecord, check.QueriedNodes.Count(), configuration);
        _healthTable.RecordCheck(now, self, check.Device.Id, problemSummary, effects);

        // Share the result. A periodic check of only remote nodes concerns the coordinator alone.
        var coversOnlyRemoteNodes = check.QueriedNodes.All(configuration.RemoteNodes.Contains);
        var mustShareResult = isTest || !coversOnlyRemoteNodes;
        if (_view?.Level >= FeatureLevel.DeviceChecks && mustShareResult)
            effects.Send(_view.Nodes - self, new DeviceSeen(check.Device.Id, problemSummary));
        if (!isTest) return;

        // If another member checks this node's own plug, the client is answered when that member responds.
        var isDelegated = TryDelegateOwnPlugCheck(check, effects);
        if (!isDelegated) AnswerTest(check, ownPlugProblem: null, effects);
    }

    /// <summary>Tests every plug of each device that can fence a node which is up.</summary>
    private void OnTestRequested(TestDevices test, Effects effects)
    {
        var hasStartedCheck = false;
        foreach (var device in configuration.Fencing)
        {
            if (_view is null || !device.IsShared) continue;
            // An empty name selects all devices.
            var isSelected = test.Device == "" || test.Device == device.Id;
            if (!isSelected) continue;

            // Other nodes' plugs are queried only if the device can fence a node that is up. The plugs of present nodes
            // come first, because false sorts before true.
            var others = device.Targets - self;
            NodeId[] targets = others.Overlaps(PresentNodes)
                ? [.. others.Select(each => each).OrderBy(each => !PresentNodes.Contains(each))]
                : [];
            var check = new PlugCheck(device, targets, _view) { Client = test.Call };
            var hasStarted = TryQueryNextPlug(check, effects);
            // If there is no other plug to query, only this node's own is left.
            if (!hasStarted) hasStarted = TryDelegateOwnPlugCheck(check, effects);
            hasStartedCheck |= hasStarted;
        }

        if (hasStartedCheck) return;
        effects.Answer(test.Call, new DeviceTested(test.Device, Target: "", ExplainUntested(test), Asked: []));
    }

    /// <summary>Returns why a test has asked no device.</summary>
    private string ExplainUntested(TestDevices test)
    {
        if (configuration.Fencing.All(device => device.Id != test.Device) && test.Device != "")
            return "there is no such fence device";
        if (!configuration.Fencing.Any(device => device.IsShared)) return "the cluster has no fence device to ask";
        return "a node tests only devices that fence another member which is up; try it on another node";
    }

    /// <summary>Has another member check this node's plug. Returns false if that is needless or impossible.</summary>
    private bool TryDelegateOwnPlugCheck(PlugCheck test, Effects effects)
    {
        // Delegation needs a second member, and a protocol level that has the request.
        if (_view is not { Level: >= FeatureLevel.PlugChecks, Members.Count: > 1 }) return false;
        if (!test.Device.Targets.Contains(self) || test.HasTimedOut) return false;
        _lastCallId++;
        _delegatedTests.Add(_lastCallId, test);
        effects.Send((_view.Nodes - self).Lowest, new PlugCheckRequest(_lastCallId, test.Device.Id));
        return true;
    }

    private void OnPlugCheckRequest(NodeId from, PlugCheckRequest request, Effects effects)
    {
        // The requester sent this in a view whose protocol level has plug checks. If this node has no such view, the
        // requester is about to install another view. That ends the requester's test, so no response is needed.
        if (_view is not { Level: >= FeatureLevel.PlugChecks } || from == self) return;
        var device = configuration.Fencing.FirstOrDefault(
            each => each.Id == request.Device && each.IsShared && each.Targets.Contains(from));
        if (device is null)
            effects.Send(from, new PlugCheckResponse(request.Id, "the configuration is changing; repeat the test"));
        else
            TryQueryNextPlug(new PlugCheck(device, [from], _view) { Requester = (from, request.Id) }, effects);
    }

    private void OnPlugCheckResponse(PlugCheckResponse response, Effects effects)
    {
        if (_delegatedTests.Remove(response.Id, out var test)) AnswerTest(test, response.Problem, effects);
    }

    /// <summary>Sends the result of testing one device to the client.</summary>
    /// <param name="ownPlugProblem">The problem of this node's plug: empty if it has none, null if not checked.</param>
    private void AnswerTest(PlugCheck test, string? ownPlugProblem, Effects effects)
    {
        Invariant.That(test.Client is not null);
        var queriedNodes = test.QueriedNodes.ToList();
        var problems = test.FindProblems(PresentNodes, configuration);
        if (ownPlugProblem is not null) queriedNodes.Add(self);
        if (ownPlugProblem is not (null or "")) problems.Add(new(self, ownPlugProblem));
        string[] names = [.. queriedNodes.Select(configuration.NameOf)];
        var problem = PlugCheck.SummarizeProblems(problems, queriedNodes.Count, configuration);

        // A client gets one answer for each device, and the last one is marked.
        var isLast = !_pendingChecks.Values.Concat(_delegatedTests.Values).Any(each => each.Client == test.Client);
        effects.Answer(test.Client.Value, new DeviceTested(test.Device.Id, names[0], problem, names), isLast);
    }

    /// <summary>The timer for checking all devices again after a configuration change.</summary>
    private sealed record RecheckDue : Alarm;
}
