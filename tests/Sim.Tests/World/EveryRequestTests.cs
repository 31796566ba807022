using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;
using Ocf.Plugins;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>The rules for every request, on a simulated node. Time passes only while a program listens.</summary>
public sealed class EveryRequestTests : EveryRequestRules
{
    private readonly World _world = new(
        IdleBench.Cluster(1), RunOptions.Default.BuildStack, new CodecFormat(Composition.Codec), new SeededChoices(1),
        new WorldOptions());

    public EveryRequestTests()
    {
        _world.Begin();
        while (Node.Stack?.Of<IQuorum>().IsQuorate != true) Step();
    }

    private SimNode Node => _world.Nodes[0];

    protected override Task BecomeQuorateAsync() => Task.CompletedTask;

    protected override Task<IAskingProgram> ConnectAsync(ClientAccess? access) =>
        Task.FromResult<IAskingProgram>(new Program(this, Node.Programs.Open(_world, Node, access)));

    protected override void KillNode() => Node.StopDaemon("is killed");

    protected override Task<int> CountKeptAsync()
    {
        var stack = Node.Stack ?? throw new InvalidOperationException("the node does not run");
        return Task.FromResult(
            stack.Of<MembershipWatch>().Watchers + stack.Of<ReplicatedState>().Programs
            + stack.Of<GroupMessaging>().Programs + stack.Of<LockManager>().Locks
            + stack.Of<TransactionMonitor>().Count + stack.Of<Events.EventService>().Programs);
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

    private void Step()
    {
        Assert.True(_world.Simulation.Step(TimeSpan.FromHours(1).Ticks), "nothing came about in an hour");
        _world.Truth.Observed();
    }

    private sealed class Program(EveryRequestTests test, SimConnection connection) : IAskingProgram
    {
        public Task AskAsync(ulong call, Message? request)
        {
            connection.Ask(call, request);
            return Task.CompletedTask;
        }

        public Task<ClientTold?> HearAsync()
        {
            var told = connection.Read();
            while (told is null && !connection.HasEnded)
            {
                test.Step();
                told = connection.Read();
            }

            return Task.FromResult(told);
        }

        public void Dispose() => connection.End();
    }
}
