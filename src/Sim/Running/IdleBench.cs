using System.Diagnostics;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The cost of simulating an idle cluster with the full stack on every node, and with the trace hash and the checkers
/// enabled.
/// </summary>
public sealed record BenchResult(
    int Nodes, TimeSpan VirtualTime, TimeSpan WallTime, long Events, long Steps, long AllocatedBytes, ulong TraceHash);

/// <summary>Benchmarks the simulator on a healthy, idle cluster.</summary>
public static class IdleBench
{
    /// <summary>The time before measuring begins, which excludes startup and the first view.</summary>
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(60);

    /// <summary>
    /// Runs the benchmark on a cluster with one monitored resource per node, a power switch, and a token of one second.
    /// </summary>
    public static BenchResult Run(int nodes, TimeSpan virtualTime)
    {
        var options = new WorldOptions();
        var world = new World(
            Cluster(nodes), RunOptions.Default.BuildStack, new CodecFormat(Composition.Codec), new SeededChoices(1),
            options);
        var checkers = new PromiseJudge(
            new WorldFacts(world, _ => false),
            StandardTestbed.Testbed,
            new Expectations(StandardTestbed.Testbed.Promises, Claims: [], Limits: []),
            _ => { });
        world.Start();
        Run(world, checkers, WarmUp);
        var events = world.Simulation.EventCount;
        var steps = world.StepCount;
        var bytes = GC.GetAllocatedBytesForCurrentThread();
        var clock = Stopwatch.StartNew();
        Run(world, checkers, virtualTime);
        clock.Stop();
        bytes = GC.GetAllocatedBytesForCurrentThread() - bytes;
        events = world.Simulation.EventCount - events;
        return new BenchResult(
            nodes, virtualTime, clock.Elapsed, events, world.StepCount - steps, bytes, world.Trace.Hash);
    }

    private static void Run(World world, PromiseJudge checkers, TimeSpan span)
    {
        var limit = world.Simulation.Now + span.Ticks;
        while (world.Simulation.Step(limit))
        {
            if (world.Truth.ChangedAspects == Aspect.None) continue;
            checkers.Look(world.Truth.ChangedAspects);
            world.Truth.ClearNewEvents();
            world.Truth.ChangedAspects = Aspect.None;
        }
    }

    /// <summary>Creates the benchmark's cluster: one monitored resource per node, and one power switch.</summary>
    public static ClusterConfiguration Cluster(int nodes)
    {
        var groups = new ResourceGroup[nodes];
        var timeout = TimeSpan.FromSeconds(20);
        var monitorInterval = TimeSpan.FromSeconds(10);
        for (var i = 0; i < nodes; i++)
        {
            var resource = new Resource(
                i,
                $"r{i + 1}",
                "ocf:heartbeat:Dummy",
                Parameters: [],
                monitorInterval,
                timeout,
                timeout,
                timeout,
                MigrationThreshold: 0,
                TimeSpan.Zero);
            var nodeScores = new int[nodes];
            groups[i] = new ResourceGroup(i, resource.Id, [resource], nodeScores, Stickiness: 0, Started: true);
        }

        var nodeConfigurations = new NodeConfiguration[nodes];
        for (var i = 0; i < nodes; i++) nodeConfigurations[i] = new NodeConfiguration($"n{i + 1}");
        var allNodes = NodeSet.FirstNodes(nodes);
        return new ClusterConfiguration(
            "bench", nodeConfigurations, new QuorumOptions(), TimingOptions.Default, ClusterProperties.Default,
            [new FencingDevice(
                Index: 0, "pdu", "sim:power-switch", allNodes, Parameters: [], timeout, new TimeSpan[nodes])],
            groups);
    }
}
