using Ocf.Hosting;

namespace Ocf.Sim;

/// <summary>The routers of a node. MODEL: all of them answer after a millisecond, or none does.</summary>
internal sealed class SimPinger(World world, SimNode node) : IPinger
{
    public void Ask(int component, PingCall call)
    {
        var cables = world.Network.Cables;
        var isAnswered = cables.HasRoute(node.Id) && !cables.Unplugged.Contains(node.Id);
        var delay = isAnswered ? TimeSpan.TicksPerMillisecond : call.Timeout.Ticks;
        node.Schedule(delay, NodeInput.Reply, component, new PingReply(call.Id, isAnswered));
    }
}
