using System.Diagnostics;
using System.Net;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;

namespace Ocf.Tests;

/// <summary>The rules for every request, on a real node.</summary>
[Slow]
public sealed class EveryRequestTests : EveryRequestRules, IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();
    private LoopbackCluster? _three;

    protected override TimeSpan Now => Stopwatch.GetElapsedTime(0);

    /// <summary>The simulated node is held to a closer limit, because no busy machine delays it.</summary>
    protected override TimeSpan Promptly => TimeSpan.FromMinutes(2);

    public void Dispose()
    {
        _three?.Dispose();
        _local.Dispose();
    }

    protected override async Task<IAskingClient> ConnectAloneAsync()
    {
        // An address of the loopback that no other test binds.
        _three = new LoopbackCluster(3, IPAddress.Parse("127.47.0.1")) { HasRealClock = true };
        _three.Start(0);
        _local.GiveFile(_three[0]);
        // Liveness begins when the first write of the node is durable, and loses the calls that come before.
        using (var early = await _local.ConnectWithAsync(ClientAccess.Administer, _three[0]))
            for (var call = 1UL; ; call++)
            {
                await early.AskAsync(call, new GetLiveness());
                if (await early.ReceiveAsync() is not { Status: ClientStatus.Lost }) break;
                await PauseAsync();
            }

        return await _local.ConnectWithAsync(ClientAccess.Administer, _three[0]);
    }

    protected override void StartOtherNodes()
    {
        _three?.Start(1);
        _three?.Start(2);
    }

    protected override async Task BecomeQuorateAsync()
    {
        while (!await _local.Node.AskAsync(stack => stack.Of<IQuorum>().IsQuorate)) await PauseAsync();
    }

    protected override async Task<IAskingClient> ConnectAsync(ClientAccess? access) =>
        access == ClientAccess.Administer ? await _local.ConnectAsync() : await _local.ConnectWithAsync(access);

    protected override void KillNode() => _local.Crash();

    protected override Task<int> CountKeptAsync() => _local.Node.AskAsync(
        stack => stack.Of<MembershipWatch>().Watchers + stack.Of<ReplicatedState>().Programs
            + stack.Of<GroupMessaging>().Programs + stack.Of<LockManager>().Locks
            + stack.Of<TransactionMonitor>().Count + stack.Of<Events.EventService>().Programs
            + stack.Of<LeaveWatch>().Watchers + stack.Of<Monitoring.MonitoringService>().WatcherCount);

    protected override Task PauseAsync() => Task.Delay(10);
}
