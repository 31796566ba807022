using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.TestbedCli;

/// <summary>
/// A fault that a rehearsal injects into a service, its node or the whole cluster. <c>ListForCluster</c> lists those
/// that apply to a cluster.
/// </summary>
/// <param name="Name">The machine-readable name, which is also used in file names.</param>
/// <param name="Title">The description in the table of the report.</param>
/// <param name="Verb">
/// The scenario step that causes the fault. <see cref="NodePlaceholder"/> is a placeholder for the service's node, and
/// <see cref="ResourcePlaceholder"/> for the affected member resource.
/// </param>
internal sealed record RehearsedFault(string Name, string Title, string Verb)
{
    public const string NodePlaceholder = "$home";
    public const string ResourcePlaceholder = "$part";

    /// <summary>
    /// The maximum number of fence devices that are made to fail. Further devices are assumed to behave alike.
    /// </summary>
    public const int MaxFailedDevices = 8;

    /// <summary>
    /// Up to this many services, each is killed in a run of its own. With more, see <see cref="GroupIntoBatches"/>.
    /// </summary>
    public const int MaxSeparateServices = 12;

    /// <summary>Steps that run before the fault, and have no effect until it happens.</summary>
    public IReadOnlyList<string> StepsBefore { get; private init; } = [];

    /// <summary>Steps that follow the fault.</summary>
    public IReadOnlyList<string> StepsAfter { get; private init; } = [];

    /// <summary>How long the fault may take to have an effect.</summary>
    public TimeSpan Latency { get; private init; }

    /// <summary>The nodes that the fault can affect; all by default.</summary>
    public NodeSet Nodes { get; private init; } = new(ulong.MaxValue);

    /// <summary>Whether the downtime includes a boot, whose duration is never measured.</summary>
    public bool AwaitsBoot { get; private init; }

    /// <summary>Whether this is the fault that kills a resource, and leaves its node healthy.</summary>
    public bool IsDeath => Name == "death";

    /// <summary>
    /// Returns the member resource that the fault hits in each replica: for a death the one whose failure takes longest
    /// to notice, and otherwise the last one.
    /// </summary>
    public IEnumerable<Resource> TargetsIn(RehearsedService service) => IsDeath ? service.Victims : service.LastMembers;

    public bool TargetsOneNode => Verb.Contains(NodePlaceholder, StringComparison.Ordinal);

    private Func<RehearsedService, bool> AppliesTo { get; init; } = _ => true;

    /// <summary>
    /// Whether the fault is rehearsed only because the cluster has a <see cref="FencingGap"/>: a fencing level that
    /// leaves a resource running. Such a fault is repeated unchanged after a remedy, although the gap may be gone.
    /// </summary>
    private bool ExposesFencingGap { get; init; }

    /// <summary>Returns this fault for a changed cluster, or nothing if it cannot happen there.</summary>
    public IEnumerable<RehearsedFault> FindEquivalentIn(ClusterConfiguration changed) =>
        ExposesFencingGap ? [this] : ListForCluster(changed).Where(each => each.Name == Name);

    /// <summary>Returns the faults that can happen in a cluster.</summary>
    public static IEnumerable<RehearsedFault> ListForCluster(ClusterConfiguration cluster)
    {
        var power = PowerLoss("power", "its node loses power", NodePlaceholder, cluster);
        yield return power;
        // Give the kdump devices 10 to 20 s to report the panic. Without such a device, there is no panic fault.
        var kdumpSteps = BreakDevices(cluster.Fencing.Where(each => each.IsKdump), "slow, takes: 10s..20s");
        if (kdumpSteps.Length > 0)
            yield return power with
            {
                Name = "panic", Title = "its kernel panics, and kdump reports that", StepsBefore = kdumpSteps,
                AwaitsBoot = true,
            };
        yield return new("process", "the cluster process of its node dies", $"kill: {NodePlaceholder}");
        yield return new(
            "hang", "its node hangs for a minute", $"{HangVerbFor(cluster)}: {{node: {NodePlaceholder}, for: 60s}}");
        yield return new("network", "its node loses the network", $"unplug: {NodePlaceholder}")
        {
            // An unplugged node cannot reach the fence devices that are on the network.
            StepsBefore =
                BreakDevices(cluster.Fencing.Where(DeviceKinds.NeedsNetwork), $"error, from: {NodePlaceholder}"),
        };
        // Losing the route matters only to services that depend on a resource which is placed by its connectivity.
        var placedByConnectivity = new RuleAttributes(cluster).FindResourcesPlacedByConnectivity().ToList();
        if (placedByConnectivity.Count > 0)
            yield return new("route", "its node loses the route to its clients", $"lose-route: {NodePlaceholder}")
            {
                AppliesTo = service => service.Dependencies.Any(
                    need => placedByConnectivity.Exists(id => need.Id == id || need.Groups[0].Has(id))),
                Latency = cluster.Resources.Max(each => each.Monitor),
            };
        yield return new(
            "death", "it dies", $"fail-resource: {{id: {ResourcePlaceholder}, node: {NodePlaceholder}, how: die}}");
        if (cluster.AllNodes.Count > 1)
        {
            yield return new("stop", "it cannot be stopped", $"standby: {NodePlaceholder}")
            {
                StepsBefore = [$"fail-resource: {{id: {ResourcePlaceholder}, node: {NodePlaceholder}, action: stop}}"],
            };
            yield return new("standby", "its node is put in standby", $"standby: {NodePlaceholder}");
            yield return new("split", "the network between the nodes splits in two", "partition: halves");
        }

        yield return new("blackout", "all nodes lose power for 10 s", "power-off: all")
        {
            StepsAfter = ["after: 10s, power-on: all"], AwaitsBoot = true,
        };
        foreach (var fault in SharedComponentFaults(cluster)) yield return fault;
    }

    /// <summary>
    /// Returns the verb for a node that hangs. "suspend" freezes the whole machine, which would stop its watchdog too,
    /// so a cluster with watchdogs gets "pause".
    /// </summary>
    public static string HangVerbFor(ClusterConfiguration cluster) =>
        cluster.Fencing.Any(device => device.IsWatchdog) ? "pause" : "suspend";

    /// <summary>
    /// Returns the steps that begin every scenario. They make management boards lose power with their nodes, and give
    /// the tickets to this site only.
    /// </summary>
    public static string InitialSteps(ClusterConfiguration cluster)
    {
        var boardSteps = BreakDevices(cluster.Fencing.Where(DeviceKinds.IsManagementBoard), "board-dead")
            .Select(verb => $"  - {{at: 1s, {verb}}}\n");
        var grantSteps = cluster.Tickets.Select(each => each.Ticket).Distinct()
            .Select(ticket => $"  - {{at: 10s, grant: {{ticket: {ticket}}}}}\n");
        var otherSiteStep = cluster.ArbitratedTickets.Count > 0 ? "  - {at: 11s, other-site: crash}\n" : "";
        return string.Concat(boardSteps) + string.Concat(grantSteps) + otherSiteStep;
    }

    /// <summary>
    /// Groups the services into batches, each of which is measured in one run. Services that fail in the same run must
    /// not depend on each other.
    /// </summary>
    public IEnumerable<RehearsedService[]> GroupIntoBatches(IReadOnlyList<RehearsedService> services)
    {
        return services.Where(AppliesTo).GroupBy(BatchKeyOf).Select(batch => batch.ToArray());

        int BatchKeyOf(RehearsedService service)
        {
            // A special on-fail may affect the whole node, so such a service gets a run of its own.
            var isAlone = services.Count <= MaxSeparateServices
                || TargetsIn(service).First().OnFail != FailurePolicy.Default;
            // Only these two faults hit a single service. For any other, one run measures all services.
            if (Name is not ("death" or "stop")) return 0;
            // This key is unique, because the counts below are at least 1: they include the service itself.
            if (isAlone) return -service.Index;
            // If A depends on B, then A has more transitive dependencies than B. So equal counts imply independence.
            return service.Dependencies.Count;
        }
    }

    private static IEnumerable<RehearsedFault> SharedComponentFaults(ClusterConfiguration cluster)
    {
        var quorum = new QuorumSurvey(cluster);
        return
        [
            .. quorum.Arbiters.Select((host, i) =>
                LossOfWitness($"arbiter-{i + 1}", "arbiter", host) with { Latency = quorum.LongestLease }),
            .. quorum.Disks.Select((path, i) => LossOfWitness($"disk-{i + 1}", "quorum disk", path)),
            .. quorum.Sites.Select(site => LossOfSite(site.Name, site.Nodes, cluster)),
            .. cluster.Fencing.Where(device => device.IsPoisonPill).Select(pill =>
                new RehearsedFault(
                    $"disk-of-{pill.Id}", $"the disk of {pill.Id} is lost", BreakDevices([pill], "error")[0])),
            .. cluster.Fencing.Where(DeviceKinds.IsPowerSupply).Take(MaxFailedDevices)
                .Select(each => PowerDeviceFailure(each, cluster)),
            .. FencingGap.FindAll(cluster).Select(gap => gap.Level).Distinct()
                .SelectMany(level => FallbackLevelFaults(level, cluster)),
        ];
    }

    /// <summary>
    /// Returns a fault that breaks the devices of all earlier fencing levels, so that the cluster must fall back on the
    /// given level. Only then can a run show that this level leaves a resource running. Empty for a first level.
    /// </summary>
    private static IEnumerable<RehearsedFault> FallbackLevelFaults(FencingLevel level, ClusterConfiguration cluster)
    {
        var earlierDevices = cluster.AllNodes.Select(cluster.LevelsOf)
            .SelectMany(levels => levels.Any(each => each.Id == level.Id)
                ? levels.TakeWhile(each => each.Id != level.Id)
                : [])
            .SelectMany(each => each.FencingSwitches).DistinctBy(device => device.Id).ToList();
        if (earlierDevices.Count == 0) yield break;
        var device = level.FencingSwitches[0];
        yield return new(
            $"process-with-{device.Id}", $"its cluster process dies, and only {level.Id} can fence",
            $"kill: {NodePlaceholder}")
        {
            StepsBefore = BreakDevices(earlierDevices, "error"), Nodes = device.Targets, ExposesFencingGap = true,
        };
    }

    /// <summary>
    /// Returns a power loss. If a fence device reboots machines, the power cut is repeated before a boot can finish, so
    /// that the dead machine stays down.
    /// </summary>
    private static RehearsedFault PowerLoss(string name, string title, string nodes, ClusterConfiguration cluster) =>
        new(name, title, $"power-off: {nodes}")
        {
            StepsAfter = cluster.Fencing.Any(device => device.Reboots)
                ? [$"after: 4s, every: 4s, times: {CountPowerCuts(cluster)}, power-off: {nodes}"]
                : [],
        };

    /// <summary>
    /// Returns how many power cuts, one every 4 s, outlast the fencing: three tokens, and for each fencing level its
    /// timeout and a minute.
    /// </summary>
    private static long CountPowerCuts(ClusterConfiguration cluster)
    {
        const int SecondsBetweenCuts = 4;
        var longestFencingSeconds = cluster.AllNodes
            .Select(node => cluster.LevelsOf(node).Sum(level => level.Timeout.TotalSeconds + 60))
            .Max();
        var totalSeconds = (long)(3 * cluster.Timing.Token.TotalSeconds + longestFencingSeconds);
        return 1 + totalSeconds / SecondsBetweenCuts;
    }

    /// <summary>Returns the steps that make the fence devices fail in the given way.</summary>
    public static string[] BreakDevices(IEnumerable<FencingDevice> devices, string failureMode) =>
        [.. devices.Select(device => $"fail-device: {{device: {device.Id}, how: {failureMode}}}")];

    private static RehearsedFault LossOfWitness(string name, string kind, string witness) => new(
        name, $"the {kind} {witness} is lost", $"fail-witness: {{how: down, name: '{witness.Replace("'", "''")}'}}");

    /// <summary>
    /// Returns the loss of a site. A device that fences only that site's nodes is located there and fails too, except a
    /// watchdog, which need not respond.
    /// </summary>
    private static RehearsedFault LossOfSite(string site, NodeSet nodes, ClusterConfiguration cluster) => PowerLoss(
        $"site-{site.Replace('/', '-')}", $"the site {site} is lost with its fence devices",
        $"[{string.Join(", ", nodes.Select(cluster.NameOf))}]", cluster) with
    {
        StepsBefore =
            BreakDevices(cluster.Fencing.Where(device => nodes.Contains(device.Targets) && !device.IsWatchdog), "hang"),
    };

    /// <summary>
    /// Returns a fault in which a device that supplies power fails, and then the node needs fencing. If every level
    /// with this device has a second supply, the machine stays powered, so the fault makes it hang. Otherwise the
    /// machine loses its power.
    /// </summary>
    private static RehearsedFault PowerDeviceFailure(FencingDevice device, ClusterConfiguration cluster)
    {
        var isRedundant = device.Targets.Select(cluster.LevelsOf).SelectMany(levels => levels).All(level =>
            level.Devices.All(each => each.Id != device.Id) || level.Devices.Count(DeviceKinds.IsPowerSupply) > 1);
        var fault = isRedundant
            ? new RehearsedFault(
                $"hang-with-{device.Id}", $"{device.Id} fails, and then its node hangs",
                $"{HangVerbFor(cluster)}: {{node: {NodePlaceholder}, for: 24h}}")
            : PowerLoss($"power-with-{device.Id}", $"its node loses power, and {device.Id} fails too", NodePlaceholder,
                cluster);
        return fault with { StepsBefore = BreakDevices([device], "hang"), Nodes = device.Targets };
    }
}
