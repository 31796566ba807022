using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Sim;

/// <summary>
/// Simulates a resource's process, for a node that monitors the process without calling the resource's agent. The node
/// may watch for the process to exit (<c>Watch.IsPassive</c>), or expect a heartbeat from it within each
/// <c>Watch.HeartbeatLimit</c>. An instance of this class serves one incarnation of the node.
/// </summary>
/// <remarks>
/// MODEL: the process sends two heartbeats per heartbeat limit, and the kernel reports its exit immediately.
/// </remarks>
internal sealed class SimResourceProcess(World world, SimNode node, Resource resource) : IWorldPart
{
    private readonly int _incarnation = node.SimulatedIncarnation;

    // The id of the last agent call that left the process running; zero if there is none.
    private long _lastCallId;
    private bool _isSendingHeartbeats;

    public NodeId? Owner => node.Id;

    /// <summary>Whether the resource is monitored in one of the two ways that this class simulates.</summary>
    public static bool IsNeeded(Resource resource) =>
        resource.Watch.IsPassive || resource.Watch.HeartbeatLimit > TimeSpan.Zero;

    /// <summary>Follows the effect of an agent call, which may have started or ended the process.</summary>
    public void OnAgentEnded(AgentCall call, AgentReply reply)
    {
        if (!world.Truth.IsPresent(resource.Index, node.Id))
        {
            OnProcessExited();
            return;
        }

        if (AgentVerdict.LeavesRunning(call.Action, reply)) _lastCallId = call.Id;
        // Send the first heartbeat now. HandleEvent ignores its argument, and schedules the following heartbeats.
        if (!_isSendingHeartbeats && resource.Watch.HeartbeatLimit > TimeSpan.Zero) HandleEvent(default);
    }

    /// <summary>
    /// Reports that the process has exited. The kernel does so even if a stop action caused the exit.
    /// </summary>
    public void OnProcessExited()
    {
        if (_lastCallId != 0 && resource.Watch.IsPassive)
            node.Schedule(delay: 0, NodeInput.Command, number: 0, new ResourceProcessEnded(resource.Id, _lastCallId));
        _lastCallId = 0;
    }

    /// <summary>Sends a heartbeat and schedules the next one, as long as the process and the daemon run.</summary>
    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        _isSendingHeartbeats =
            _incarnation == node.SimulatedIncarnation && world.Truth.IsPresent(resource.Index, node.Id);
        if (!_isSendingHeartbeats) return;
        node.Schedule(
            delay: 0,
            NodeInput.Command,
            number: 0,
            new ReportHealth(resource.Id, Token: 0, ResourceHealth.Ok, Reason: "", Evidence: ""));
        world.Simulation.Schedule(
            resource.Watch.HeartbeatLimit.Ticks / 2,
            new ScheduledEvent(this, Code: 0, _incarnation, Number: 0, Content: null));
    }
}
