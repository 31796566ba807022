using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class ClientPortTests
{
    [Fact]
    public async Task Requests_wait_while_a_component_is_congested()
    {
        using var local = new LocalNode().Start();
        var busy = new Busy();
        var stack = Composition.Build(local.Node.Configuration, default, (_, _) => busy);
        var port = new ClientPort(_ => { }, call => call(), local.Node.Pump.Poller, Composition.Codec, stack);
        for (var i = 1; i < ProgramCalls.MaxOpen; i++) await port.WaitUntilUncongestedAsync(default);
        var waiting = port.WaitUntilUncongestedAsync(default).AsTask();
        await Task.Delay(50);
        Assert.False(waiting.IsCompleted);
        busy.IsCongested = false;
        await waiting.WaitAsync(TimeSpan.FromMinutes(2));
    }

    /// <summary>A heartbeat that waited behind all the calls of one user would come too late.</summary>
    [Fact]
    public async Task What_clients_ask_is_overtaken_by_the_work_of_the_node()
    {
        using var local = new LocalNode().Start();
        var node = local.Node;
        var (asked, own) = await node.AskAsync(_ =>
        {
            for (var call = 1UL; call <= 1000; call++) node.Clients.Post(new WatchMembership { Call = new(0, call) });
            return (node.Clients.WaitForNodeThreadAsync(),
                node.AskAsync(stack => stack.Of<MembershipWatch>().Watchers));
        });
        Assert.InRange(await own, 1, 64);
        await asked;
        Assert.Equal(1000, await node.AskAsync(stack => stack.Of<MembershipWatch>().Watchers));
    }

    [Fact]
    public async Task Requests_wait_in_their_socket_while_the_queue_is_crowded()
    {
        using var local = new LocalNode().Start();
        using var client = await local.ConnectAsync();
        using var quick = new ManualResetEventSlim();
        var node = local.Node;
        for (var i = 0; i < 20 * NodePump.MaxClientRequests; i++)
            node.Pump.PostClientRequest(() => quick.Wait(NodePump.ClientTimeBudget));
        for (var call = 1UL; call <= 10; call++) await client.AskAsync(call, new WatchMembership());
        await Task.Delay(200);
        var before = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        node.Pump.PostClientRequest(() => before.SetResult(node.Stack.Of<MembershipWatch>().Watchers));
        quick.Set();
        Assert.Equal(0, await before.Task);
        for (var next = 1UL; next <= 10;)
        {
            // An earlier watch is answered again when the node forms its first view.
            var call = (await client.ReceiveAsync())?.Call ?? 0;
            Assert.InRange(call, 1UL, next);
            if (call == next) next++;
        }
    }

    [Fact]
    public async Task A_long_request_is_the_last_one_of_its_turn()
    {
        using var local = new LocalNode().Start();
        var (node, done) = (local.Node, 0);
        var own = await node.AskAsync(_ =>
        {
            node.Pump.PostClientRequest(() => Thread.Sleep(2 * NodePump.ClientTimeBudget));
            node.Pump.PostClientRequest(() => done++);
            return node.AskAsync(_ => done);
        });
        Assert.Equal(0, await own);
    }

    private sealed class Busy : IComponent, IBacklog
    {
        public bool IsCongested { get; set; } = true;

        public void Step(in Input input, Effects effects)
        {
        }
    }
}
