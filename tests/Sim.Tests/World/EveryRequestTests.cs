using System.Diagnostics.CodeAnalysis;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;
using Ocf.Plugins;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>The rules for every request, on a simulated node. Time passes only while a client listens.</summary>
public sealed class EveryRequestTests : EveryRequestRules
{
    private World _world;

    public EveryRequestTests() => Begin(nodes: 1);

    protected override TimeSpan Now => TimeSpan.FromTicks(_world.Simulation.Now);

    protected override TimeSpan Promptly => TimeSpan.FromMilliseconds(50);

    private SimNode Node => _world.Nodes[0];

    protected override Task BecomeQuorateAsync() => Task.CompletedTask;

    protected override Task<IAskingClient> ConnectAsync(ClientAccess? access) =>
        Task.FromResult<IAskingClient>(new Client(this, Node.Clients.OpenConnection(_world, Node, access)));

    protected override Task<IAskingClient> ConnectAloneAsync()
    {
        Begin(nodes: 3);
        foreach (var other in _world.Nodes.Skip(1)) other.StopDaemon("is killed");
        while (Node.Stack?.Of<IQuorum>().IsQuorate != false) Step();
        return ConnectAsync(ClientAccess.Administer);
    }

    protected override void StartOtherNodes()
    {
        foreach (var other in _world.Nodes.Skip(1)) other.StartDaemon();
    }

    protected override void KillNode() => Node.StopDaemon("is killed");

    protected override Task<int> CountKeptAsync()
    {
        var stack = Node.Stack ?? throw new InvalidOperationException("the node does not run");
        return Task.FromResult(
            stack.Of<MembershipWatch>().Watchers + stack.Of<ReplicatedState>().Programs
            + stack.Of<GroupMessaging>().Programs + stack.Of<LockManager>().Locks
            + stack.Of<TransactionMonitor>().Count + stack.Of<Events.EventService>().Programs
            + stack.Of<LeaveWatch>().Watchers);
    }

    protected override void LetNodeWork()
    {
        for (var end = _world.Simulation.Now + TimeSpan.TicksPerSecond / 10; _world.Simulation.Now < end;) Step();
    }

    protected override Task PauseAsync()
    {
        Step();
        return Task.CompletedTask;
    }

    [MemberNotNull(nameof(_world))]
    private void Begin(int nodes)
    {
        _world = new World(
            IdleBench.Cluster(nodes), RunOptions.Default.BuildStack, new CodecFormat(Composition.Codec),
            new SeededChoices(1), new WorldOptions());
        _world.Start();
        while (_world.Nodes.Any(node => node.Stack?.Of<IQuorum>().IsQuorate != true)) Step();
    }

    private void Step()
    {
        Assert.True(_world.Simulation.Step(TimeSpan.FromHours(1).Ticks), "nothing came about in an hour");
        _world.Truth.ClearNewEvents();
    }

    private sealed class Client(EveryRequestTests test, SimConnection connection) : IAskingClient
    {
        private ClientTold? _next;

        public bool IsReadable => (_next ??= connection.Read()) is not null;

        public Task SendAsync(byte[] bytes)
        {
            var frame = bytes.AsSpan(ClientFrames.HeaderLength);
            connection.Send(ClientFrames.TryDecode<ClientAsk>(frame, Composition.Codec, out var ask) ? ask : null);
            return Task.CompletedTask;
        }

        public Task AskAsync(ulong call, Message? request)
        {
            connection.SendRequest(call, request);
            return Task.CompletedTask;
        }

        public Task<ClientTold?> ReceiveAsync()
        {
            while (!IsReadable && !connection.HasEnded) test.Step();
            (var told, _next) = (_next, null);
            return Task.FromResult(told);
        }

        public void Dispose() => connection.Close();
    }
}
