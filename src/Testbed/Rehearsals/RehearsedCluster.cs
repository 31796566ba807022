using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// A cluster prepared for a rehearsal. It has the timing models of the agents and a baseline run without faults, from
/// which it derives where each service runs and how long runs must wait.
/// </summary>
internal sealed class RehearsedCluster
{
    /// <summary>A service counts as lost after this time without progress, plus the timeouts of the cluster.</summary>
    public static readonly TimeSpan BaseTimeout = TimeSpan.FromMinutes(3);

    private readonly KnownTimes _knownTimes;
    private readonly NodeSet[] _baselineNodes;

    /// <exception cref="CommandFailure">The cluster has a setting that Ocf refuses.</exception>
    private RehearsedCluster(ClusterConfiguration original, KnownTimes knownTimes)
    {
        Original = original;
        _knownTimes = knownTimes;
        Models = new RehearsalModels(original, knownTimes);
        Baseline = ParseWithSafetyInvariants($$"""
            ocf: 1
            name: baseline
            limit: 6h
            {{Models.ScenarioText}}
            steps:
            {{RehearsedFault.InitialSteps(original)}}  - {at: 5h, stop: {} }
            expect:
              sometimes:
                - that: stable
            """);

        // Run the baseline once, and record where each service ends up.
        Services = RehearsedService.ListFor(Cluster);
        var observer = new RunObserver(Services);
        ScenarioRunner.Run(Baseline, seed: 1, observer.CreateRunOptions(TimeSpan.Zero, HoldTime, Timeout));
        _baselineNodes = [.. Services.Select(service => observer.GetServingNodesBefore(service, TimeSpan.MaxValue))];
        RunningServices = [.. Services.Where(service => !BaselineNodesOf(service).IsEmpty)];

        // Allow twice the time of the baseline run, because other seeds may be that much slower. Add the slowest start,
        // HoldTime (a watchdog is armed only when it gets its first lease), and a margin.
        const int marginSeconds = 5;
        var slowestStart = Cluster.Resources.Max(each => Baseline.Agents.Of(each.Agent).Of(AgentAction.Start).High);
        var startupTime = 2 * observer.LastActivity + slowestStart + HoldTime;
        SettleTime = TimeSpan.FromSeconds(marginSeconds + (long)startupTime.TotalSeconds);
    }

    /// <summary>The configuration as given, with the parameters and the real names of the agents.</summary>
    public ClusterConfiguration Original { get; }

    /// <summary>The configuration as it is simulated, with the agent names of <see cref="Models"/>.</summary>
    public ClusterConfiguration Cluster => Baseline.Cluster;

    public RehearsalModels Models { get; }

    public Scenario Baseline { get; }

    public IReadOnlyList<RehearsedService> Services { get; }

    /// <summary>The services that run in the baseline without faults.</summary>
    public IReadOnlyList<RehearsedService> RunningServices { get; }

    /// <summary>The time by which everything has started.</summary>
    public TimeSpan SettleTime { get; }

    /// <summary>The attributes that were added to all nodes, because some services do not run without them.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> AssumedAttributes { get; private init; } = [];

    /// <summary>How long the nodes may take to notice a fault, and to agree on it.</summary>
    public TimeSpan ReactionTime
    {
        get
        {
            // Dampening is the delay before a changed node attribute takes effect.
            var attributes = Baseline.Agents.All.SelectMany(each => each.Value.Attributes);
            var longestDampening = attributes.Select(attribute => attribute.Dampen).DefaultIfEmpty().Max();
            return 5 * Cluster.Timing.Token + Cluster.Timing.Consensus + TimeSpan.FromSeconds(2) + longestDampening;
        }
    }

    /// <summary>
    /// How long a fault may go without an effect on a resource or a machine, if the fence devices work: the time to
    /// notice the fault, the delays that decide a fence race, and the fencing itself.
    /// </summary>
    public TimeSpan HoldTime =>
        ReactionTime + Cluster.Properties.PriorityFencingDelay + PairHeadStart.GetDefaultHeadStart(Cluster)
            + LongestFencingTime(device => device.IsWatchdog || device.IsKdump ? device.Timeout : PowerOffTime(device));

    /// <summary>
    /// How long a service may be down without any progress. It allows for every fence device to time out, and for
    /// arbiters to delay the grant of a ticket (<c>LongestReservation</c>).
    /// </summary>
    public TimeSpan Timeout =>
        BaseTimeout + HoldTime + LongestFencingTime(device => device.Timeout)
            + new QuorumSurvey(Original).LongestReservation;

    /// <summary>
    /// Prepares a cluster for a rehearsal. Unmanaged resources are made managed, because they run on real nodes but
    /// would never start in the simulator.
    /// </summary>
    public static RehearsedCluster Prepare(ClusterConfiguration original, KnownTimes knownTimes)
    {
        var managed =
            SimulatedCluster.MapGroups(original, group => group with { IsManaged = true, IsUnderMaintenance = false })
                with { Properties = original.Properties with { MaintenanceMode = false } };
        var withoutAssumptions = new RehearsedCluster(managed, knownTimes);
        // Placement rules may read node attributes that the file does not set. These values would satisfy the rules.
        var assumedAttributes = new RuleAttributes(original).ChooseUndefinedAttributeValues();
        if (withoutAssumptions.RunningServices.Count == withoutAssumptions.Services.Count
            || assumedAttributes.Length == 0)
            return withoutAssumptions;
        // Some services do not run. Try again with those values on every node, except for unused node numbers (Gap).
        var nodes = original.Nodes.Select(node =>
            node == NodeConfiguration.Gap
                ? node
                : node with { Attributes = [.. node.Attributes, .. assumedAttributes] });
        var withAssumptions =
            new RehearsedCluster(
                managed with { Nodes = [.. nodes] }, knownTimes) { AssumedAttributes = assumedAttributes };
        return withAssumptions.RunningServices.Count > withoutAssumptions.RunningServices.Count
            ? withAssumptions
            : withoutAssumptions;
    }

    /// <summary>
    /// Parses a scenario, keeping only the invariants that judge the cluster file rather than Ocf itself.
    /// </summary>
    public static Scenario ParseWithSafetyInvariants(string text)
    {
        var scenario = ParseScenario(text);
        var safety = scenario.Expect.Promises.Where(Hazards.IsUnsafe);
        return scenario with { Expect = scenario.Expect with { Promises = [.. safety] } };
    }

    /// <summary>Parses a scenario with all its invariants.</summary>
    public static Scenario ParseScenario(string text)
    {
        var read = ScenarioReader.Read(text, "rehearsal");
        return read.Value ?? throw new CommandFailure(
            ExitCode.Usage,
            $"{read.FirstError}. For a cluster of Pacemaker, "
            + "'ocf import' writes a file and shows the place; fix that file, and rehearse it");
    }

    /// <summary>Returns the cluster with a remedy applied; null if Ocf refuses the changed configuration.</summary>
    public RehearsedCluster? TryApply(Remedy remedy)
    {
        try
        {
            return new RehearsedCluster(remedy.Apply(Original), _knownTimes);
        }
        catch (CommandFailure)
        {
            return null;
        }
    }

    /// <summary>Returns the nodes on which a service runs in the baseline.</summary>
    public NodeSet BaselineNodesOf(RehearsedService service) => _baselineNodes[service.Index];

    /// <summary>Returns the longest time that a working device needs to power a node off.</summary>
    public TimeSpan PowerOffTime(FencingDevice device) =>
        Baseline.Devices[device.Index].OffTakes.High + device.AgentDelay;

    /// <summary>
    /// Returns the time to go through all fencing levels of a node, for the node where that is longest. A level takes
    /// as long as its slowest heuristic (a check that must succeed first) plus its slowest device.
    /// </summary>
    private TimeSpan LongestFencingTime(Func<FencingDevice, TimeSpan> durationOf)
    {
        return new TimeSpan(Cluster.AllNodes.Select(node => Cluster.LevelsOf(node).Sum(TicksOf)).Max());

        long TicksOf(FencingLevel level)
        {
            var slowestHeuristic = level.Heuristics.Select(durationOf).DefaultIfEmpty().Max();
            var slowestDevice = level.Devices.Max(device => durationOf(device) + device.LongestDelay);
            return slowestHeuristic.Ticks + slowestDevice.Ticks;
        }
    }
}
