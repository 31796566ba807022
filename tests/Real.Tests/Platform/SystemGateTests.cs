using Ocf.Real;
using static Ocf.Tests.ThreadPriorities;

namespace Ocf.Tests;

/// <summary>An ordinary thread of a node cannot hold up its heartbeats on a busy machine.</summary>
[Needs(Need.Realtime)]
public sealed class SystemGateTests
{
    [Fact]
    public void The_thread_in_the_gate_inherits_the_priority_of_the_node_that_waits()
    {
        var gate = new SystemGate();
        var isRealtime = true;
        var node = new Thread(() =>
        {
            Volatile.Write(ref isRealtime, Scheduling.TryRaiseToRealtime());
            gate.Enter();
            gate.Exit();
        });
        gate.Enter();
        node.Start();
        var isRaised = SpinWait.SpinUntil(() => IsRealtimeNow() || !Volatile.Read(ref isRealtime), Polling.Limit);
        gate.Exit();
        node.Join();
        Assert.True(isRealtime);
        Assert.True(isRaised);
    }
}
