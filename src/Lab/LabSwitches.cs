using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// Emulates the lab's power switches, including the faults that scenarios inject into them. Everything runs on the
/// lab's thread except the delays.
/// </summary>
internal sealed class LabSwitches(LabCluster lab, Scenario scenario)
{
    // The exit codes of a fence agent. For "status", success means that the node is on.
    private const int Done = 0;
    private const int Error = 1;
    private const int IsOff = 2;

    private readonly List<DeviceFault>[] _faults =
        [.. scenario.Cluster.Fencing.Select(_ => new List<DeviceFault>())];

    /// <summary>For each device, the nodes whose power supply or storage path it has cut.</summary>
    private readonly NodeSet[] _cutByDevice = new NodeSet[scenario.Cluster.Fencing.Count];

    public bool AreHealthy => Array.TrueForAll(_faults, faults => faults.Count == 0);

    /// <summary>Injects a fault into a switch, and returns an action that ends the fault.</summary>
    public Action Break(int device, DeviceFault fault)
    {
        _faults[device].Add(fault);
        return () => _faults[device].Remove(fault);
    }

    /// <summary>
    /// Carries out a fence agent's request, and returns the agent's exit code once the switch has acted.
    /// </summary>
    public async Task<int> HandleAsync(SwitchOrder order, CancellationToken gone)
    {
        var found = await lab.Loop.InvokeAsync(() => Find(order)).ConfigureAwait(false);
        if (found is not { } target) return Error;
        return order.Action switch
        {
            "off" => await OffAsync(order, target, gone).ConfigureAwait(false),
            "reboot" when await OffAsync(order, target, gone).ConfigureAwait(false) != Done => Error,
            "on" or "reboot" => await lab.Loop.InvokeAsync(() => On(target)).ConfigureAwait(false),
            "status" => await StatusAsync(order, target, gone).ConfigureAwait(false),
            "monitor" => Done,
            _ => Error,
        };
    }

    /// <summary>Returns the node and the device index that a request names, or null if either is unknown.</summary>
    private (NodeId Node, int Device)? Find(SwitchOrder order)
    {
        for (var i = 0; i < scenario.Cluster.Fencing.Count; i++)
            if (scenario.Cluster.Fencing[i].Id == order.Device && scenario.Cluster.FindNode(order.Plug) is { } node)
                return (node, i);
        return null;
    }

    private async Task<int> OffAsync(SwitchOrder order, (NodeId Node, int Device) target, CancellationToken gone)
    {
        var (fault, delay) = await lab.Loop.InvokeAsync(() => Ask(order, target)).ConfigureAwait(false);
        try
        {
            // A late switch carries out a request that it has accepted, even if the requesting node dies.
            var giveUp = fault?.How == DeviceFaultKind.Late ? CancellationToken.None : gone;
            await Task.Delay(delay, giveUp).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            return await lab.Loop.InvokeAsync(() => Answer(order, PowerOutcome.Unknown)).ConfigureAwait(false);
        }

        return await lab.Loop.InvokeAsync(() => fault?.How switch
        {
            DeviceFaultKind.Error => Answer(order, PowerOutcome.Failed),
            DeviceFaultKind.Lie => Answer(order, PowerOutcome.Off),
            DeviceFaultKind.WrongOutlet => CutWrong(order, target),
            DeviceFaultKind.Late => Cut(order, target),
            _ => CutIfAsked(order, target, gone),
        }).ConfigureAwait(false);
    }

    /// <summary>Records an "off" request, and returns the fault that affects it, if any, and its duration.</summary>
    private (DeviceFault? Fault, TimeSpan Delay) Ask(SwitchOrder order, (NodeId Node, int Device) target)
    {
        Note(order, FencingKind.Asked, PowerOutcome.Unknown);
        Refresh(target.Node);
        lab.Truth.SwitchesAtWork++;
        var by = lab.Cluster.FindNode(order.By) ?? target.Node;
        var fault = _faults[target.Device].Find(each => each.Concerns(by)
            && (each.How != DeviceFaultKind.BoardDead || IsBoardDead(target)));
        if (fault is not null) fault.Remaining--;
        var takes = fault?.How switch
        {
            null => lab.RandomSource.DrawTime(scenario.Devices[target.Device].OffTakes),
            DeviceFaultKind.Slow or DeviceFaultKind.Late => lab.RandomSource.DrawTime(fault.Takes),
            DeviceFaultKind.Hang or DeviceFaultKind.BoardDead => Timeout.InfiniteTimeSpan,
            _ => TimeSpan.Zero,
        };
        return (fault, takes);
    }

    /// <summary>Records the switch's answer, and returns the agent's exit code.</summary>
    /// <param name="outcome">Unknown if the agent has died, so that nobody receives the answer.</param>
    private int Answer(SwitchOrder order, PowerOutcome outcome)
    {
        lab.Truth.SwitchesAtWork--;
        Note(order, FencingKind.Answered, outcome);
        return outcome == PowerOutcome.Off ? Done : Error;
    }

    private void Note(SwitchOrder order, FencingKind kind, PowerOutcome outcome)
    {
        if (lab.Cluster.FindNode(order.By) is not { } by || lab.Cluster.FindNode(order.Plug) is not { } target) return;
        lab.Truth.Fence(kind, by, target, outcome);
        if (kind == FencingKind.Asked) lab.Report(by, new FenceAsked(target));
        if (kind == FencingKind.Answered) lab.Report(by, new FenceAnswered(target, outcome));
    }

    private int CutIfAsked(SwitchOrder order, (NodeId Node, int Device) target, CancellationToken gone) =>
        gone.IsCancellationRequested || !lab.IsPowered(order.By)
            ? Answer(order, PowerOutcome.Unknown)
            : Cut(order, target);

    private int CutWrong(SwitchOrder order, (NodeId Node, int Device) asked)
    {
        CutSupply(Neighbour(asked), asked.Device, $"is fenced by {order.By}, which wanted {order.Plug}");
        return Answer(order, PowerOutcome.Off);
    }

    private int Cut(SwitchOrder order, (NodeId Node, int Device) asked)
    {
        if (!CutSupply(asked.Node, asked.Device, $"is fenced by {order.By}"))
        {
            lab.Truth.SwitchesAtWork--;
            return Done; // The other power supply still feeds it.
        }

        Note(order, FencingKind.Cut, PowerOutcome.Off);
        return Answer(order, PowerOutcome.Off);
    }

    /// <summary>
    /// Cuts what this device controls. Returns true if the node is now fenced, and false if another power supply still
    /// feeds it.
    /// </summary>
    private bool CutSupply(NodeId target, int device, string why)
    {
        _cutByDevice[device] += target;
        if (LeavesPower(device))
        {
            ReportPaths(target);
            return true;
        }

        if (!AreSuppliesCut(target)) return false;
        lab.CutPower(target, why);
        return true;
    }

    private bool AreSuppliesCut(NodeId node) =>
        PowerSupplies.AreCut(scenario.Cluster, node, device => _cutByDevice[device.Index].Contains(node));

    /// <summary>
    /// Forgets the cuts of a machine that has power although all its supplies were cut, because it has been powered on
    /// since.
    /// </summary>
    private void Refresh(NodeId node)
    {
        if (!lab.Truth.HasPower(node) || !AreSuppliesCut(node)) return;
        for (var i = 0; i < _cutByDevice.Length; i++)
            if (!LeavesPower(i))
                _cutByDevice[i] -= node;
    }

    private int On((NodeId Node, int Device) target)
    {
        if (!LeavesPower(target.Device))
        {
            lab.PowerOn(target.Node);
            return Done;
        }

        _cutByDevice[target.Device] -= target.Node;
        ReportPaths(target.Node);
        return Done;
    }

    /// <summary>Whether a device fences by cutting something other than the power, such as storage.</summary>
    private bool LeavesPower(int device) => scenario.Cluster.Fencing[device].LeavesPower;

    private void ReportPaths(NodeId node) =>
        lab.Truth.StorageChanged(node, each => _cutByDevice[each.Index].Contains(node));

    private async Task<int> StatusAsync(SwitchOrder order, (NodeId Node, int Device) target, CancellationToken gone)
    {
        var isSilent = await lab.Loop.InvokeAsync(() => Has(DeviceFaultKind.BoardDead, target) && IsBoardDead(target))
            .ConfigureAwait(false);
        if (isSilent) await Task.Delay(Timeout.Infinite, gone).ConfigureAwait(false);
        return await lab.Loop.InvokeAsync(() => Status(order, target)).ConfigureAwait(false);
    }

    private bool Has(DeviceFaultKind how, (NodeId Node, int Device) target) =>
        _faults[target.Device].Exists(each => each.How == how && each.Remaining != 0);

    // The management board keeps its power if it was the board itself that switched the chassis off.
    private bool IsBoardDead((NodeId Node, int Device) target) =>
        !lab.Truth.HasPower(target.Node) && !_cutByDevice[target.Device].Contains(target.Node);

    // Returns the device's next target, as if two cables were swapped, or the same node if there is no other.
    private NodeId Neighbour((NodeId Node, int Device) asked)
    {
        NodeId? first = null;
        foreach (var node in scenario.Cluster.Fencing[asked.Device].Targets)
        {
            if (node.Index > asked.Node.Index) return node;
            first ??= node;
        }

        return first ?? asked.Node;
    }

    private int Status(SwitchOrder order, (NodeId Node, int Device) target)
    {
        var seen = Has(DeviceFaultKind.WrongOutlet, target) ? Neighbour(target) : target.Node;
        // A switch that lies about the cut lies about the state as well, as one with a stuck relay does.
        var lies = _faults[target.Device].Exists(each => each.How == DeviceFaultKind.Lie);
        if (lies && lab.Cluster.FindNode(order.By) is { } by)
            lab.Report(by, new FenceAnswered(target.Node, PowerOutcome.Off));
        Refresh(seen);
        var isDark = !LeavesPower(target.Device) && !lab.Truth.HasPower(seen);
        return lies || isDark || _cutByDevice[target.Device].Contains(seen) ? IsOff : Done;
    }
}
