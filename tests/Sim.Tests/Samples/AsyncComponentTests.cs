using Ocf.Client;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>D1 holds for a service that is written with <c>async</c>, or the run says why it cannot.</summary>
public sealed class AsyncComponentTests
{
    private const string Storm = """
        ocf: 1
        name: storm
        cluster:
          nodes: [n1, n2, n3]
          fencing: [{id: pdu, agent: "sim:power-switch"}]
        steps:
          - {at: 5s, for: 20s, chaos: {mean-gap: 2s, mix: [kill, partition, pause, slow-disk]}}
        expect:
          sometimes: [{id: apart, that: members != all}]
        """;

    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(3);

    [Fact]
    public async Task It_does_what_the_same_state_machine_does_on_any_thread()
    {
        for (var seed = 1UL; seed <= 10; seed++)
        {
            List<(Instant, ViewId)> awaited = [], stepped = [];
            var run = Run(() => new AwaitsCalm(awaited), seed);
            Run(() => new StepsToCalm(stepped), seed);
            Assert.Equal("", run.Bug);
            Assert.NotEmpty(awaited);
            Assert.Equal(stepped, awaited);
            Assert.Equal(run.TraceHash, (await Task.Run(() => Run(() => new AwaitsCalm([]), seed))).TraceHash);
        }
    }

    [Fact]
    public void A_foreign_task_is_reported_with_its_remedy() =>
        Assert.Contains("await only ReceiveAsync", Run(() => new Awaits(() => Task.Delay(Timeout.Infinite)), 1).Bug);

    [Fact]
    public void An_exception_of_the_work_is_that_of_the_step() =>
        Assert.StartsWith("mine", Run(() => new Awaits(() => throw new InvariantViolation("mine")), 1).Bug);

    private static RunResult Run(Func<IComponent> create, ulong seed)
    {
        var kind = new ComponentKind("calm", "test", ComponentKind.FirstPluginFamily)
        {
            Create = _ => create(),
            Hears = [typeof(QuorumDecided)],
        };
        var testbed = StandardTestbed.Testbed.With([new TestbedSlice("calm") { Component = kind }]);
        var read = ScenarioReader.Read(Storm, "storm", testbed);
        Assert.True(read.Value is not null, string.Join('\n', read.Diagnostics));
        return ScenarioRunner.Run(read.Value, seed);
    }

    /// <summary>Notes each view that has lasted for a while.</summary>
    private sealed class AwaitsCalm(List<(Instant, ViewId)> lasted) : AsyncComponent
    {
        protected override async Task RunAsync(Started started)
        {
            while (await NextViewAsync(null) is { } view)
            {
                while (await NextViewAsync(Calm) is { } next) view = next;
                lasted.Add((Now, view.Id));
            }
        }

        private async Task<View?> NextViewAsync(TimeSpan? timeout) =>
            await ReceiveAsync(input => input.Event is QuorumDecided, timeout) is { Event: QuorumDecided decided }
                ? decided.View
                : null;
    }

    private sealed class StepsToCalm(List<(Instant, ViewId)> lasted) : IComponent
    {
        private int _changes;

        public void Step(in Input input, Effects effects)
        {
            if (input.Event is QuorumDecided decided) effects.After(Calm, new Due(++_changes, decided.View.Id));
            if (input.Event is Due due && due.Change == _changes) lasted.Add((input.Now, due.View));
        }

        private sealed record Due(int Change, ViewId View) : Alarm;
    }

    private sealed class Awaits(Func<Task> task) : AsyncComponent
    {
        protected override async Task RunAsync(Started started)
        {
            await DelayAsync(Calm);
            await task();
        }
    }
}
