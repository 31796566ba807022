using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// A cluster prepared for a rehearsal. It has the timing models of the agents and a baseline run without faults, from
/// which it derives where each service runs and how long runs must wait.
/// </summary>
internal sealed class RehearsedCluster
{
    /// <summary>A service counts as lost after this time without progress, plus the timeouts of the cluster.</summary>
    public static readonly TimeSpan LeastTimeout = TimeSpan.FromMinutes(3);

    private readonly KnownTimes _known;
    private readonly NodeSet[] _homes;

    /// <exception cref="CommandFailure">The cluster has a setting that Ocf refuses.</exception>
    private RehearsedCluster(ClusterConfiguration given, KnownTimes known)
    {
        Given = given;
        _known = known;
        Models = new RehearsalModels(given, known);
        Baseline = Read($$"""
            ocf: 1
            name: baseline
            limit: 6h
            {{Models.Text}}
            steps:
            {{RehearsedFault.InitialSteps(given)}}  - {at: 5h, stop: {} }
            expect:
              sometimes:
                - that: stable
            """);
        Services = RehearsedService.In(Cluster);
        var observer = new RunObserver(Services);
        ScenarioRunner.Run(Baseline, seed: 1, observer.Options(TimeSpan.Zero, Hold, Timeout));
        _homes = [.. Services.Select(service => observer.NodesBefore(service, TimeSpan.MaxValue))];
        Running = [.. Services.Where(service => !HomeOf(service).IsEmpty)];
        // Other seeds may take up to twice as long, and a watchdog is armed only by its first lease.
        var slowest = Cluster.Resources.Max(each => Baseline.Agents.Of(each.Agent).Of(AgentAction.Start).High);
        AtRest = TimeSpan.FromSeconds(5 + (long)(2 * observer.LastActivity + slowest + Hold).TotalSeconds);
    }

    /// <summary>The configuration as given, with the parameters and the real names of the agents.</summary>
    public ClusterConfiguration Given { get; }

    /// <summary>The configuration as it is simulated, with the agent names of <see cref="Models"/>.</summary>
    public ClusterConfiguration Cluster => Baseline.Cluster;

    public RehearsalModels Models { get; }

    public Scenario Baseline { get; }

    public IReadOnlyList<RehearsedService> Services { get; }

    /// <summary>The services that run in the baseline without faults.</summary>
    public IReadOnlyList<RehearsedService> Running { get; }

    /// <summary>The time by which everything has started.</summary>
    public TimeSpan AtRest { get; }

    /// <summary>The attributes that were added to all nodes, because some services do not run without them.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Assumed { get; private init; } = [];

    /// <summary>How long the nodes may take to notice a fault, and to agree on it.</summary>
    public TimeSpan Reaction
    {
        get
        {
            var attributes = Baseline.Agents.All.SelectMany(each => each.Value.Attributes);
            var longestDampening = attributes.Select(attribute => attribute.Dampen).DefaultIfEmpty().Max();
            return 5 * Cluster.Timing.Token + Cluster.Timing.Consensus + TimeSpan.FromSeconds(2) + longestDampening;
        }
    }

    /// <summary>How long a fault may go without an effect on a resource or a machine, if the devices work.</summary>
    public TimeSpan Hold => Reaction + Cluster.Properties.PriorityFencingDelay + PairLead.Of(Cluster)
        + OverLevels(device => device.IsWatchdog || device.IsKdump ? device.Timeout : OffTakes(device));

    /// <summary>How long a service may be down without any progress. Arbiters may hold its ticket back.</summary>
    public TimeSpan Timeout =>
        LeastTimeout + Hold + OverLevels(device => device.Timeout) + new QuorumSurvey(Given).LongestReservation;

    /// <summary>
    /// Prepares a cluster for a rehearsal. Unmanaged resources are made managed, because they run on real nodes but
    /// would never start in the simulator.
    /// </summary>
    public static RehearsedCluster Of(ClusterConfiguration given, KnownTimes known)
    {
        var managed = SimulatedCluster.Map(given, group => group with { IsManaged = true, IsUnderMaintenance = false })
            with { Properties = given.Properties with { MaintenanceMode = false } };
        var plain = new RehearsedCluster(managed, known);
        var values = new RuleAttributes(given).Admitting();
        if (plain.Running.Count == plain.Services.Count || values.Length == 0) return plain;
        // Some services do not run. Try again with values for the unknown attributes that their rules read.
        var nodes = given.Nodes.Select(node =>
            node == NodeConfiguration.Gap ? node : node with { Attributes = [.. node.Attributes, .. values] });
        var assumed = new RehearsedCluster(managed with { Nodes = [.. nodes] }, known) { Assumed = values };
        return assumed.Running.Count > plain.Running.Count ? assumed : plain;
    }

    /// <summary>
    /// Parses a scenario, keeping only the invariants that judge the cluster file rather than Ocf itself.
    /// </summary>
    public static Scenario Read(string text)
    {
        var scenario = ReadWhole(text);
        var safety = scenario.Expect.Promises.Where(Hazards.IsUnsafe);
        return scenario with { Expect = scenario.Expect with { Promises = [.. safety] } };
    }

    /// <summary>Parses a scenario with all its invariants.</summary>
    public static Scenario ReadWhole(string text)
    {
        var read = ScenarioReader.Read(text, "rehearsal");
        return read.Value ?? throw new CommandFailure(
            ExitCode.Usage,
            $"{read.FirstError}. For a cluster of Pacemaker, "
            + "'ocf import' writes a file and shows the place; fix that file, and rehearse it");
    }

    /// <summary>Returns the cluster with a remedy applied; null if Ocf refuses the changed configuration.</summary>
    public RehearsedCluster? With(Remedy remedy)
    {
        try
        {
            return new RehearsedCluster(remedy.Apply(Given), _known);
        }
        catch (CommandFailure)
        {
            return null;
        }
    }

    /// <summary>Returns the nodes on which a service runs in the baseline.</summary>
    public NodeSet HomeOf(RehearsedService service) => _homes[service.Index];

    /// <summary>Returns the longest time that a working device needs to power a node off.</summary>
    public TimeSpan OffTakes(FencingDevice device) =>
        Baseline.Devices[device.Index].OffTakes.High + device.AgentDelay;

    /// <summary>
    /// Returns the time to go through all fencing levels of a node, for the node where that is longest. A level takes
    /// as long as its slowest guard plus its slowest device.
    /// </summary>
    private TimeSpan OverLevels(Func<FencingDevice, TimeSpan> takes)
    {
        return new TimeSpan(Cluster.AllNodes.Select(node => Cluster.LevelsOf(node).Sum(TicksOf)).Max());

        long TicksOf(FencingLevel level)
        {
            var slowestGuard = level.Guards.Select(takes).DefaultIfEmpty().Max();
            var slowestDevice = level.Devices.Max(device => takes(device) + device.LongestDelay);
            return slowestGuard.Ticks + slowestDevice.Ticks;
        }
    }
}
