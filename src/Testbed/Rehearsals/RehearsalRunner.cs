using System.Collections.Concurrent;
using Ocf.Cli;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Runs the simulations of a rehearsal on all processors, and shows the progress on standard error.
/// </summary>
/// <param name="resourceCount">The number of resources in the cluster.</param>
internal sealed class RehearsalRunner(Terminal terminal, SeedSet seeds, int resourceCount, CancellationToken stop)
{
    /// <summary>
    /// Progress is written to a log only if resources times seeds reaches this number. A smaller rehearsal ends
    /// quickly.
    /// </summary>
    private const ulong MinLoggedSize = 25;

    private int _runs;

    public SeedSet Seeds => seeds;

    /// <summary>The longest downtime that the user accepts; null for any.</summary>
    public TimeSpan? MaxDowntime { get; init; }

    public int Runs => _runs;

    /// <summary>
    /// Rehearses one fault, and returns a row for each service that runs on a node that the fault can affect.
    /// </summary>
    /// <param name="phase">The label of the progress line; empty for a short trial run.</param>
    public List<RehearsalRow> Run(RehearsedCluster cluster, RehearsedFault fault, SeedSet runSeeds, string phase) =>
        Run(cluster, [fault], runSeeds, phase);

    /// <summary>
    /// Rehearses several faults together. Running them one by one with a single seed would keep only one processor
    /// busy.
    /// </summary>
    public List<RehearsalRow> Run(RehearsedCluster cluster, RehearsedFault[] faults, SeedSet runSeeds, string phase)
    {
        var outages = faults.ToDictionary(fault => fault, _ => new List<Outage>());
        // Each batch is a set of services that can be measured in one run. There is one job for each batch and seed.
        Batch[] batches =
        [
            .. from fault in faults
               from services in fault.GroupIntoBatches(cluster.RunningServices)
               select new Batch(cluster, fault, services),
        ];
        RunInParallel(
            phase,
            total: batches.Length * (long)runSeeds.Count,
            jobs: batches.SelectMany(_ => runSeeds.All(), (batch, seed) => (batch, seed)),
            work: job => (job.batch.Fault, Outages: MeasureOutages(job.batch, job.seed)),
            onResult: result => outages[result.Fault].AddRange(result.Outages));
        return
        [
            .. from fault in faults
               from serviceOutages in Outage.AttributeViolations(outages[fault]).GroupBy(each => each.Service)
               select new RehearsalRow(cluster, serviceOutages.Key, fault, [.. serviceOutages], MaxDowntime),
        ];
    }

    /// <summary>Runs the swarm's scenario of random faults with each seed, and adds the results to the swarm.</summary>
    public void Run(RehearsalSwarm swarm, IEnumerable<ulong> runSeeds, long total, string phase)
    {
        var scenario = swarm.Scenario;
        RunInParallel(phase, total, runSeeds, seed => ScenarioRunner.Run(scenario, seed), swarm.Add);
        _runs += swarm.Runs;
    }

    /// <summary>
    /// Runs other jobs that need simulations in parallel, and returns their results in the order of the jobs.
    /// </summary>
    public List<TResult> Map<TJob, TResult>(string phase, TJob[] jobs, Func<TJob, TResult> work)
    {
        var results = new List<TResult>();
        if (jobs.Length > 0) RunInParallel(phase, jobs.Length, jobs, work, results.Add, isAlwaysLogged: true);
        return results;
    }

    private void RunInParallel<TJob, TResult>(
        string phase, long total, IEnumerable<TJob> jobs, Func<TJob, TResult> work, Action<TResult> onResult,
        bool isAlwaysLogged = false)
    {
        var isLogged = isAlwaysLogged || seeds.Count * (ulong)resourceCount >= MinLoggedSize;
        if (phase != "" && !terminal.IsErrorInteractive && isLogged)
            terminal.Error.WriteLine(phase);
        using var progress = new ProgressLine(terminal, total);
        var done = 0L;
        progress.Advance(phase, count: 0);
        OrderedWork<TJob, TResult>.Run(jobs, work, HandleResult, Environment.ProcessorCount, stop);

        void HandleResult(TResult result)
        {
            onResult(result);
            done++;
            // Random faults that run for a given time can exceed the expected total.
            progress.Advance(phase, done <= total ? 1 : 0);
        }
    }

    /// <summary>
    /// Injects the fault into one node after another, until each service of the batch has been on an affected node.
    /// </summary>
    private List<Outage> MeasureOutages(Batch batch, ulong seed)
    {
        var (cluster, fault, services) = batch;
        var measuredOutages = new List<Outage>();
        var unmeasuredServices = services.ToHashSet();
        var untriedNodes = fault.Nodes;
        // For each unmeasured service, the nodes on which it runs. The first estimate is from a run without faults.
        var serviceNodes = services.Select(cluster.BaselineNodesOf);
        while (true)
        {
            // Continue with the service that runs on the fewest untried nodes.
            var candidates = serviceNodes.Select(each => each & untriedNodes).Where(each => !each.IsEmpty);
            var nextNodes = candidates.OrderBy(each => each.Count).FirstOrDefault();
            if (nextNodes.IsEmpty) break;

            // A fault with a single target hits the one of these nodes that the seed picks. Any other fault affects all
            // untried nodes in one run.
            var node =
                fault.TargetsOneNode ? nextNodes.Select(each => each)[seed % (ulong)nextNodes.Count] : nextNodes.Lowest;
            var affectedNodes = fault.TargetsOneNode ? NodeSet.Of(node) : untriedNodes;
            var outages = batch.Run(node, seed);
            Interlocked.Increment(ref _runs);
            untriedNodes -= affectedNodes;

            // A service is measured if it ran on an affected node, or if it ran nowhere before the fault.
            foreach (var outage in outages.Where(each => each.NodesBeforeFault.Overlaps(affectedNodes)))
                if (unmeasuredServices.Remove(outage.Service))
                    measuredOutages.Add(outage);
            foreach (var outage in outages.Where(each => each.NodesBeforeFault.IsEmpty))
                if (unmeasuredServices.Remove(outage.Service))
                    measuredOutages.Add(outage with { Cause = OutageCause.NeverRan });

            // Continue with the nodes on which the remaining services ran in this run.
            serviceNodes =
                outages.Where(each => unmeasuredServices.Contains(each.Service)).Select(each => each.NodesBeforeFault);
        }

        return measuredOutages;
    }

    /// <summary>The services that one run of a fault measures together. It caches the scenario for each node.</summary>
    private sealed record Batch(RehearsedCluster Cluster, RehearsedFault Fault, RehearsedService[] Services)
    {
        // A "cell" builds and runs the scenario for the fault on one node.
        private readonly ConcurrentDictionary<NodeId, RehearsalCell> _cells = [];
        private readonly ConcurrentDictionary<NodeId, Lazy<Scenario>> _scenarios = [];

        public Outage[] Run(NodeId node, ulong seed)
        {
            var cell = _cells.GetOrAdd(node, new RehearsalCell(Cluster, Fault, Services, node));
            return cell.Run(_scenarios.GetOrAdd(node, new Lazy<Scenario>(cell.BuildScenario)).Value, seed);
        }
    }
}
