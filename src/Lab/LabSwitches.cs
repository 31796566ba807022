using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// Emulates the lab's power switches, including the faults that scenarios inject into them. Everything runs on the
/// lab's thread except the delays.
/// </summary>
/// <remarks>
/// A request comes from a fence agent on one node (<c>By</c>), and names a device and the node to switch
/// (<c>Plug</c>). A device either feeds one of a node's power supplies, and the node loses power once all of them are
/// cut, or it cuts the node's storage and leaves it running. A "board" is a device that is built into its node, such as
/// an IPMI controller. With the fault <c>BoardDead</c>, the board stops answering once its node has lost power.
/// A switch with the fault <c>Lie</c> answers "off" without cutting anything.
/// </remarks>
internal sealed class LabSwitches(LabCluster lab, Scenario scenario)
{
    // The exit codes of a fence agent. For "status", success means that the node is on.
    private const int ExitSuccess = 0;
    private const int ExitError = 1;
    private const int ExitIsOff = 2;

    /// <summary>For each device, the faults that are currently injected into it.</summary>
    private readonly List<DeviceFault>[] _faults =
        [.. scenario.Cluster.Fencing.Select(_ => new List<DeviceFault>())];

    /// <summary>For each device, the nodes whose power supply or storage path it has cut.</summary>
    private readonly NodeSet[] _cutByDevice = new NodeSet[scenario.Cluster.Fencing.Count];

    public bool AreHealthy => Array.TrueForAll(_faults, faults => faults.Count == 0);

    /// <summary>Injects a fault into a switch, and returns an action that ends the fault.</summary>
    public Action InjectFault(int device, DeviceFault fault)
    {
        _faults[device].Add(fault);
        return () => _faults[device].Remove(fault);
    }

    /// <summary>
    /// Carries out a fence agent's request, and returns the agent's exit code once the switch has acted.
    /// </summary>
    public async Task<int> HandleAsync(SwitchRequest request, CancellationToken agentDisconnected)
    {
        var found = await lab.Loop.InvokeAsync(() => FindTarget(request)).ConfigureAwait(false);
        if (found is not { } target) return ExitError;
        return request.Action switch
        {
            "off" => await SwitchOffAsync(request, target, agentDisconnected).ConfigureAwait(false),
            "reboot" => await RebootAsync(request, target, agentDisconnected).ConfigureAwait(false),
            "on" => await lab.Loop.InvokeAsync(() => SwitchOn(target)).ConfigureAwait(false),
            "status" => await QueryStatusAsync(request, target, agentDisconnected).ConfigureAwait(false),
            "monitor" => ExitSuccess,
            _ => ExitError,
        };
    }

    private async Task<int> RebootAsync(
        SwitchRequest request, (NodeId Node, int Device) target, CancellationToken agentDisconnected)
    {
        var offExitCode = await SwitchOffAsync(request, target, agentDisconnected).ConfigureAwait(false);
        if (offExitCode != ExitSuccess) return ExitError;
        return await lab.Loop.InvokeAsync(() => SwitchOn(target)).ConfigureAwait(false);
    }

    /// <summary>Returns the node and the device index that a request names, or null if either is unknown.</summary>
    private (NodeId Node, int Device)? FindTarget(SwitchRequest request)
    {
        for (var i = 0; i < scenario.Cluster.Fencing.Count; i++)
            if (scenario.Cluster.Fencing[i].Id == request.Device && scenario.Cluster.FindNode(request.Plug) is { } node)
                return (node, i);
        return null;
    }

    private async Task<int> SwitchOffAsync(
        SwitchRequest request, (NodeId Node, int Device) target, CancellationToken agentDisconnected)
    {
        var (fault, delay) = await lab.Loop.InvokeAsync(() => BeginOff(request, target)).ConfigureAwait(false);
        try
        {
            // A late switch carries out a request that it has accepted, even if the requesting node dies.
            var cancellation = fault?.Kind == DeviceFaultKind.Late ? CancellationToken.None : agentDisconnected;
            await Task.Delay(delay, cancellation).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            return await lab.Loop.InvokeAsync(() => RecordAnswer(request, PowerOutcome.Unknown)).ConfigureAwait(false);
        }

        return await lab.Loop.InvokeAsync(() => fault?.Kind switch
        {
            DeviceFaultKind.Error => RecordAnswer(request, PowerOutcome.Failed),
            DeviceFaultKind.Lie => RecordAnswer(request, PowerOutcome.Off),
            DeviceFaultKind.WrongOutlet => CutWrongOutlet(request, target),
            DeviceFaultKind.Late => CutAndAnswer(request, target),
            _ => CutIfRequesterAlive(request, target, agentDisconnected),
        }).ConfigureAwait(false);
    }

    /// <summary>Records an "off" request, and returns the fault that affects it, if any, and its duration.</summary>
    private (DeviceFault? Fault, TimeSpan Delay) BeginOff(SwitchRequest request, (NodeId Node, int Device) target)
    {
        RecordFencing(request, FencingKind.Asked, PowerOutcome.Unknown);
        ForgetStaleCuts(target.Node);
        lab.Truth.PendingSwitchRequests++;
        var requester = lab.Cluster.FindNode(request.By) ?? target.Node;
        // Use the first fault that applies to this requester. A dead board applies only while the target is off.
        var fault = _faults[target.Device].Find(each => each.Affects(requester)
            && (each.Kind != DeviceFaultKind.BoardDead || IsBoardDead(target)));
        // Remaining counts the requests that the fault will still affect. It is null if there is no such limit.
        if (fault is not null) fault.Remaining--;
        var delay = fault?.Kind switch
        {
            null => lab.RandomSource.DrawTime(scenario.Devices[target.Device].OffTakes),
            DeviceFaultKind.Slow or DeviceFaultKind.Late => lab.RandomSource.DrawTime(fault.Duration),
            DeviceFaultKind.Hang or DeviceFaultKind.BoardDead => Timeout.InfiniteTimeSpan,
            _ => TimeSpan.Zero,
        };
        return (fault, delay);
    }

    /// <summary>Records the switch's answer, and returns the agent's exit code.</summary>
    /// <param name="outcome">Unknown if the agent has died, so that nobody receives the answer.</param>
    private int RecordAnswer(SwitchRequest request, PowerOutcome outcome)
    {
        lab.Truth.PendingSwitchRequests--;
        RecordFencing(request, FencingKind.Answered, outcome);
        return outcome == PowerOutcome.Off ? ExitSuccess : ExitError;
    }

    private void RecordFencing(SwitchRequest request, FencingKind kind, PowerOutcome outcome)
    {
        if (lab.Cluster.FindNode(request.By) is not { } requester
            || lab.Cluster.FindNode(request.Plug) is not { } target) return;
        lab.Truth.RecordFencing(kind, requester, target, outcome);
        if (kind == FencingKind.Asked) lab.Report(requester, new FenceAsked(target));
        if (kind == FencingKind.Answered) lab.Report(requester, new FenceAnswered(target, outcome));
    }

    private int CutIfRequesterAlive(
        SwitchRequest request, (NodeId Node, int Device) target, CancellationToken agentDisconnected) =>
        agentDisconnected.IsCancellationRequested || !lab.IsPowered(request.By)
            ? RecordAnswer(request, PowerOutcome.Unknown)
            : CutAndAnswer(request, target);

    private int CutWrongOutlet(SwitchRequest request, (NodeId Node, int Device) target)
    {
        CutSupply(
            FindWrongOutletNode(target), target.Device, $"is fenced by {request.By}, which wanted {request.Plug}");
        return RecordAnswer(request, PowerOutcome.Off);
    }

    /// <summary>Cuts the target's supply, records the outcome, and returns the agent's exit code.</summary>
    private int CutAndAnswer(SwitchRequest request, (NodeId Node, int Device) target)
    {
        if (!CutSupply(target.Node, target.Device, $"is fenced by {request.By}"))
        {
            // Another power supply still feeds the node. The request ends with success, but the node is not fenced, so
            // neither a cut nor an answer is recorded.
            lab.Truth.PendingSwitchRequests--;
            return ExitSuccess;
        }

        RecordFencing(request, FencingKind.Cut, PowerOutcome.Off);
        return RecordAnswer(request, PowerOutcome.Off);
    }

    /// <summary>
    /// Cuts what this device controls. Returns true if the node is now fenced, and false if another power supply still
    /// feeds it.
    /// </summary>
    private bool CutSupply(NodeId target, int device, string reason)
    {
        _cutByDevice[device] += target;
        if (LeavesPower(device))
        {
            ReportStoragePaths(target);
            return true;
        }

        if (!AreSuppliesCut(target)) return false;
        lab.CutPower(target, reason);
        return true;
    }

    private bool AreSuppliesCut(NodeId node) =>
        PowerSupplies.AreCut(scenario.Cluster, node, device => _cutByDevice[device.Index].Contains(node));

    /// <summary>
    /// Clears the record of a node's cut power supplies if the node has power although all of them are recorded as cut.
    /// The node has then been powered on since those cuts.
    /// </summary>
    private void ForgetStaleCuts(NodeId node)
    {
        if (!lab.Truth.HasPower(node) || !AreSuppliesCut(node)) return;
        for (var i = 0; i < _cutByDevice.Length; i++)
            if (!LeavesPower(i))
                _cutByDevice[i] -= node;
    }

    private int SwitchOn((NodeId Node, int Device) target)
    {
        if (!LeavesPower(target.Device))
        {
            lab.PowerOn(target.Node);
            return ExitSuccess;
        }

        _cutByDevice[target.Device] -= target.Node;
        ReportStoragePaths(target.Node);
        return ExitSuccess;
    }

    /// <summary>Whether a device fences by cutting something other than the power, such as storage.</summary>
    private bool LeavesPower(int device) => scenario.Cluster.Fencing[device].LeavesPower;

    private void ReportStoragePaths(NodeId node) =>
        lab.Truth.RecordStorageChange(node, each => _cutByDevice[each.Index].Contains(node));

    private async Task<int> QueryStatusAsync(
        SwitchRequest request, (NodeId Node, int Device) target, CancellationToken agentDisconnected)
    {
        var isSilent =
            await lab.Loop.InvokeAsync(() => HasFault(DeviceFaultKind.BoardDead, target) && IsBoardDead(target))
                .ConfigureAwait(false);
        if (isSilent) await Task.Delay(Timeout.Infinite, agentDisconnected).ConfigureAwait(false);
        return await lab.Loop.InvokeAsync(() => GetStatus(request, target)).ConfigureAwait(false);
    }

    /// <summary>Whether the device has a fault of this kind that has not used up its count of requests.</summary>
    private bool HasFault(DeviceFaultKind kind, (NodeId Node, int Device) target) =>
        _faults[target.Device].Exists(each => each.Kind == kind && each.Remaining != 0);

    // The board is dead if the node has lost its power in some other way than through this device. If the board itself
    // switched the node off, it keeps its own power.
    private bool IsBoardDead((NodeId Node, int Device) target) =>
        !lab.Truth.HasPower(target.Node) && !_cutByDevice[target.Device].Contains(target.Node);

    // Returns the device's next target, as if two cables were swapped, or the same node if there is no other.
    private NodeId FindWrongOutletNode((NodeId Node, int Device) target)
    {
        NodeId? first = null;
        foreach (var node in scenario.Cluster.Fencing[target.Device].Targets)
        {
            if (node.Index > target.Node.Index) return node;
            first ??= node;
        }

        return first ?? target.Node;
    }

    private int GetStatus(SwitchRequest request, (NodeId Node, int Device) target)
    {
        var observedNode = HasFault(DeviceFaultKind.WrongOutlet, target) ? FindWrongOutletNode(target) : target.Node;
        // A switch that lies about the cut lies about the state as well, as one with a stuck relay does.
        var isLying = _faults[target.Device].Exists(each => each.Kind == DeviceFaultKind.Lie);
        if (isLying && lab.Cluster.FindNode(request.By) is { } requester)
            lab.Report(requester, new FenceAnswered(target.Node, PowerOutcome.Off));
        ForgetStaleCuts(observedNode);
        var isPoweredOff = !LeavesPower(target.Device) && !lab.Truth.HasPower(observedNode);
        var isCutByThisDevice = _cutByDevice[target.Device].Contains(observedNode);
        return isLying || isPoweredOff || isCutByThisDevice ? ExitIsOff : ExitSuccess;
    }
}
