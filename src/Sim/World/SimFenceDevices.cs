using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Holds the simulated fence devices, and routes each node's calls to them. A device serves one session (request) at a
/// time, in order of arrival. The power is cut when the action completes, and then the answer travels back. A session
/// outlives the daemon that requested it. If the requesting agent times out or its machine loses power, a queued
/// session is dropped, but the device may still carry out a session that has already reached it. A device reaches its
/// outlets regardless of the cluster's network.
/// </summary>
internal sealed class SimFenceDevices
{
    private readonly World _world;
    private readonly SimFenceDevice[] _devices;
    private readonly Port[] _ports;

    public SimFenceDevices(World world)
    {
        _world = world;
        _devices = new SimFenceDevice[world.Configuration.Fencing.Count];
        for (var i = 0; i < _devices.Length; i++) _devices[i] = new SimFenceDevice(world, i);
        _ports = new Port[world.Configuration.Nodes.Count];
        foreach (var node in world.Configuration.AllNodes) _ports[node.Index] = new Port(this, node);
    }

    public SimFenceDevice this[int device] => _devices[device];

    public int Count => _devices.Length;

    /// <summary>
    /// Finds a device by its id, because a node may run a file that lists the devices in another order.
    /// </summary>
    public SimFenceDevice? Find(string id) => Array.Find(_devices, device => device.Id == id);

    /// <summary>
    /// Consumes and returns the fault for the next call of a node's watchdog driver; null if there is none.
    /// </summary>
    public DeviceFault? ConsumeDriverFault(NodeId node)
    {
        foreach (var device in _devices)
        {
            var fault = device.ConsumeFault(node, DeviceFaultKind.DriverError)
                ?? device.ConsumeFault(node, DeviceFaultKind.DriverSlow);
            if (fault is not null) return fault;
        }
        return null;
    }

    public IPowerSwitch PortOf(NodeId node) => _ports[node.Index];

    /// <summary>Whether the devices have cut all power supplies of a machine.</summary>
    public bool AreSuppliesCut(NodeId node) =>
        PowerSupplies.AreCut(_world.Configuration, node, device => _devices[device.Index].HasCut(node));

    /// <summary>Whether the devices have reported all power supplies of a machine as cut, rightly or not.</summary>
    public bool AreSuppliesReportedCut(NodeId node) =>
        PowerSupplies.AreCut(_world.Configuration, node, device => _devices[device.Index].HasReportedCut(node));

    /// <summary>Whether no device fences the node from the shared storage.</summary>
    public bool HasStorage(NodeId node)
    {
        foreach (var device in _devices)
            if (device.LeavesPower && device.HasCut(node))
                return false;
        return true;
    }

    /// <summary>Whether some device holds a poison pill that the node has yet to obey.</summary>
    public bool HasPendingPill(SimNode node) => _devices.Any(device => device.HasPendingPill(node));

    public void OnRequesterLostPower(NodeId node)
    {
        foreach (var device in _devices) device.OnRequesterLostPower(node);
    }

    public void OnPowerRestored(NodeId node)
    {
        foreach (var device in _devices) device.OnPowerRestored(node);
    }

    /// <summary>The interface through which one node's daemon calls the fence devices.</summary>
    private sealed class Port(SimFenceDevices devices, NodeId node) : IPowerSwitch
    {
        public void Ask(int component, PowerCall call)
        {
            // For a watchdog device, these actions go to the node's own watchdog driver.
            var isDriverAction = call.Action is PowerAction.KeepOn or PowerAction.On or PowerAction.Off;
            if (call.Device.IsWatchdog && isDriverAction)
            {
                Invariant.That(call.Target == node);
                devices._world.Nodes[node.Index].Watchdog.HandleCall(component, call);
                return;
            }

            var requester = devices._world.Nodes[node.Index];

            // A health check reads the agent's meta-data again if that has failed. Other calls accept the failure.
            var abilities = call.Device.IsWatchdog
                ? FenceAbilities.Unknown
                : requester.FenceAgents
                    .GetAbilities(call.Device, acceptsCachedFailure: call.Action != PowerAction.Check);
            var device = devices.Find(call.Device.Id) ?? throw new InvariantViolation($"no device {call.Device.Id}");
            device.HandleRequest(new FenceSession(requester, component, call, abilities));
        }
    }
}

/// <summary>One request to one device.</summary>
internal sealed class FenceSession(SimNode requester, int component, PowerCall call, FenceAbilities abilities)
{
    public SimNode Requester { get; } = requester;

    /// <summary>The incarnation of the daemon that asked; the answer is for no other.</summary>
    public int Incarnation { get; } = requester.SimulatedIncarnation;

    /// <summary>The index of the daemon's component that made the call, and that receives the answer.</summary>
    public int Component { get; } = component;

    public PowerCall Call { get; } = call;

    /// <summary>The action and options with which the fence agent is run, or the reason why it is not run.</summary>
    public FenceStep Step => field ??= new FenceAgent(Call.Device, abilities).GetStepOrRefusal(Call);

    /// <summary>How long reading the agent's meta-data has delayed this session.</summary>
    public long Delay { get; } = requester.FenceAgents.ConsumeDelay();

    /// <summary>When its agent passes it to the device; null while it waits for other sessions.</summary>
    public long? SentAt { get; set; }

    /// <summary>Whether the session has been answered, or its requester no longer waits.</summary>
    public bool IsAnswered { get; set; }

    /// <summary>The fault that affects this session, decided when the device begins to serve it.</summary>
    public DeviceFaultKind? Fault { get; set; }
}
