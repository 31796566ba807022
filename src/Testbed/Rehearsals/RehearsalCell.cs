using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// One cell of a rehearsal: one fault on one node. It builds and runs the scenario for that fault, and measures the
/// outage of each of the given services. The cluster first settles, and the fault then strikes at a time that the seed
/// picks within a window. The run ends when nothing has changed for long enough.
/// </summary>
internal sealed class RehearsalCell(
    RehearsedCluster cluster, RehearsedFault fault, IReadOnlyList<RehearsedService> services, NodeId node)
{
    private const int MaxNameLength = 63;
    private const int MaxTitleLength = 100;

    private static readonly TimeSpan ShortestBoot = new WorldOptions().BootTime.First;

    /// <summary>Monitor intervals and failure timeouts longer than this are not waited for.</summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromHours(1);

    /// <summary>
    /// The length of the time window for the fault, which lets it fall into any phase of the monitor or heartbeat
    /// cycle.
    /// </summary>
    private TimeSpan FaultWindowLength =>
        DetectionTime < cluster.Cluster.Timing.Token ? cluster.Cluster.Timing.Token : DetectionTime;

    /// <summary>
    /// The longest time that monitors need to notice the death of a resource: the interval, times the number of bad
    /// results that make a failure. <c>Victims</c> are the resources that the fault kills. Zero for the other faults.
    /// </summary>
    private TimeSpan DetectionTime => LongestWaitAfterDeath(service =>
        service.Victims.Max(each => service.GetMonitorInterval(each) * each.Watch.Failures));

    /// <summary>
    /// How long nothing must change for the run to end, while all services are up. <c>HoldTime</c> is how long the
    /// cluster may take to react to a fault, and <c>Latency</c> is how long this fault takes to have any effect.
    /// </summary>
    private TimeSpan QuietTimeWhileUp => cluster.HoldTime + fault.Latency + DetectionTime;

    /// <summary>
    /// How long nothing must change for the run to end, while a service is down. <c>Timeout</c> is how long a recovery
    /// may show no progress. A killed resource may also start again only when its failure timeout has expired.
    /// </summary>
    private TimeSpan QuietTimeWhileDown =>
        cluster.Timeout + fault.Latency + DetectionTime
            + LongestWaitAfterDeath(service => service.Victims.First().FailureTimeout);

    /// <summary>A generous limit of the simulated time, meant to stop a cluster that never settles.</summary>
    private TimeSpan RunLimit => 4 * cluster.SettleTime + FaultWindowLength + 3 * QuietTimeWhileDown;

    /// <summary>False only if the cluster both ignores the loss of quorum and has no fencing.</summary>
    private bool NeedsQuorum =>
        cluster.Cluster.Properties is not { NoQuorumPolicy: NoQuorumPolicy.Ignore, FencingEnabled: false };

    /// <summary>Returns the cell as a scenario file that claims the recovery of one service.</summary>
    /// <param name="limit">The limit on downtime that the rehearsal has exceeded; null if it has not.</param>
    public string WriteScenario(RehearsedService service, SeedSet seeds, TimeSpan? limit = null)
    {
        // In a pair without wait-for-all, a fenced node has quorum after its boot and may fence its peer in turn. The
        // next round of that loop may come long after the service is back, so the service must stay up for longer.
        var mayLoopFencing = cluster.Cluster.Quorum is { TwoNode: true, Waits: false };
        var requiredUptime = mayLoopFencing ? QuietTimeWhileDown : QuietTimeWhileUp;
        var name = $"{service.Id}-{fault.Name}";
        var title = fault.Title[..Math.Min(fault.Title.Length, MaxTitleLength)];
        var from = TimeText.Write(cluster.SettleTime);
        var until = TimeText.Write(cluster.SettleTime + FaultWindowLength);

        // The fault may expand to several steps. The first gets the time window and the id 'fault', which the claims
        // refer to. The others follow it at once.
        string[] steps =
        [
            .. fault.StepsBefore.SelectMany(ExpandPlaceholders).Select(verb => $"at: {from}, {verb}"),
            .. ExpandPlaceholders(fault.Verb).Select((verb, i) =>
                (i == 0 ? $"at: {from}..{until}, id: fault, " : "after: 0s, ") + verb),
            .. fault.StepsAfter.SelectMany(ExpandPlaceholders),
        ];
        return $"""
            ocf: 1
            name: {name[..Math.Min(name.Length, MaxNameLength)]}
            summary: "A rehearsal: what happens to {service.Id} when {title}?"
            seeds: {seeds}
            limit: {TimeText.Write(RunLimit)}

            {cluster.Models.ScenarioText.TrimEnd()}

            steps:
            {RehearsedFault.InitialSteps(cluster.Original)}{string.Concat(steps.Select(step => $"  - {{{step}}}\n"))}
            expect:
              {Hazards.Expectation}
              sometimes:
                - id: ran
                  that: "{service.UpCondition}"
                  until: fault
              eventually:
                - id: back
                  that: "{service.UpCondition}"
                  after: fault
                  within: {TimeText.Write(QuietTimeWhileDown + cluster.SettleTime)}
                  hold: {TimeText.Write(requiredUptime)}
            {DowntimeLimit.Write(limit)}
            """;
    }

    /// <summary>Returns the scenario without its claims, because the observer judges all services at once.</summary>
    public Scenario BuildScenario()
    {
        var scenario = RehearsedCluster.ParseWithSafetyInvariants(WriteScenario(services[0], SeedSet.One));
        return scenario with { Expect = scenario.Expect with { Claims = [] } };
    }

    public TimelineRun RecordTimeline(ulong seed) =>
        TimelineRun.Record(BuildScenario(), seed, CreateRunOptions(new RunObserver(services)), withChanges: false);

    /// <summary>Runs the scenario with one seed.</summary>
    /// <returns>For each service: where it ran before the fault, and how long and why it was down.</returns>
    public Outage[] Run(Scenario scenario, ulong seed)
    {
        var observer = new RunObserver(services);
        var violationRecorder = new ViolationRecorder();
        var options = violationRecorder.AttachTo(CreateRunOptions(observer)) with { KeepsLastStatus = true };
        var run = ScenarioRunner.Run(scenario, seed, options);
        if (run.Bug != "") throw new InvariantViolation($"{fault.Title}, seed {seed}: {run.Bug}");

        // Deeds are the faults and commands that the run injected, and Promises are the results of its invariants.
        var faultTime = run.Deeds.FirstOrDefault(action => action.Step.Id == "fault")?.At ?? TimeSpan.Zero;
        var violations = run.Promises.Where(each => each.Verdict == Verdict.Failed).ToList();
        // The nodes that could take a service over. The faults "stop" (a failed stop) and "standby" put the node in
        // standby, so it does not count.
        var remainingNodes = fault.Name is "stop" or "standby" ? observer.Reachable - node : observer.Reachable;

        // Fencing is the run's log of fencing requests (Asked) and of power changes (Cut and Restored).
        var wasFenced = run.Fencing.Any(entry => entry.Kind == FencingKind.Asked);
        // After a failed stop the node is still a member and never becomes unclean. So only the log shows that its
        // fencing failed: a device was asked, but no node's power was cut or restored after the fault.
        var hasPowerChanged = run.Fencing
            .Any(each => each.Time > faultTime.Ticks && each.Kind is FencingKind.Cut or FencingKind.Restored);
        var hasFencingFailed = wasFenced && fault.Name == "stop" && !hasPowerChanged;
        var clusterWideCause = FindClusterWideCause(observer, hasFencingFailed);

        // For each fenced node that has rejoined: the earliest time at which its boot can have ended. An outage that
        // spans such a time counts as having waited for the boot.
        var earliestBootEnds = run.Fencing
            .Where(each => each.Kind == FencingKind.Restored && observer.Quorate.Contains(each.Target))
            .Select(each => each.Time + ShortestBoot.Ticks).ToList();
        return [.. services.Select(MeasureOutage)];

        Outage MeasureOutage(RehearsedService service)
        {
            var outageSpans = observer.OutagesSince(service, faultTime);
            var lastOutageEnd = outageSpans.Length == 0 ? 0 : outageSpans[^1].Until;
            var isStillDown = lastOutageEnd == run.VirtualTime.Ticks;
            // The run never settled, and the service went down at least three times.
            var keepsFailing = run.VirtualTime >= scenario.Limit && outageSpans.Length > 2;
            return new Outage(
                this, service, seed, observer.GetServingNodesBefore(service, faultTime), faultTime, outageSpans)
            {
                Cause = keepsFailing
                    ? OutageCause.Recurs
                    : FindOutageCause(service, isStillDown, remainingNodes, clusterWideCause),
                RemainingNodes = remainingNodes,
                // The last standstill is the last record of what the nodes were waiting for.
                Obstacle = isStillDown ? FindObstacle(service, run.Standstills[^1]) : null,
                // The first invariant that the run violated, and the first whose violation concerns this service.
                FirstViolationInRun = violations.FirstOrDefault(),
                BlamedViolation = violations.Find(each => violationRecorder.IsBlamed(service, each.Promise)),
                WasFenced = wasFenced,
                AwaitedBoot =
                    earliestBootEnds.Exists(boot => outageSpans.Any(span => span.From < boot && boot < span.Until)),
            };
        }
    }

    /// <summary>Returns why the service is still down at the end of the run, or <c>None</c> if it is up.</summary>
    private OutageCause FindOutageCause(
        RehearsedService service, bool isStillDown, NodeSet remainingNodes, OutageCause clusterWideCause)
    {
        if (!isStillDown) return OutageCause.None;
        // The service is confined if nodes remain, but its constraints allow none of them.
        var isConfined =
            !remainingNodes.IsEmpty && !new Bans(cluster.Cluster).AllowedNodes(service).Overlaps(remainingNodes);
        return isConfined ? OutageCause.Confined : clusterWideCause;
    }

    /// <summary>Returns the cause that the cluster's final state gives for any service that is still down.</summary>
    private OutageCause FindClusterWideCause(RunObserver observer, bool hasFencingFailed)
    {
        // Only a node with an unplugged cable has quorum, so no reachable node can take over.
        if (observer.Quorate.IsEmpty && observer.HasUnpluggedNodeQuorum) return OutageCause.LostRace;
        if (observer.Reachable.IsEmpty) return OutageCause.NoNode;
        if (observer.Quorate.IsEmpty && NeedsQuorum) return OutageCause.NoQuorum;
        if (!observer.UncleanNodes.IsEmpty && cluster.Cluster.Properties.FencingEnabled) return OutageCause.Unfenced;
        return hasFencingFailed ? OutageCause.Unfenced : OutageCause.NotStarted;
    }

    /// <summary>
    /// Returns what blocks the service, or else what blocks its address, which may be missing even though the service
    /// runs.
    /// </summary>
    private static string? FindObstacle(RehearsedService service, Standstill finalStandstill) =>
        finalStandstill.FindWaitReason(service.Id)
            ?? service.Addresses.Select(address => finalStandstill.FindWaitReason(address.Id))
                .FirstOrDefault(each => each is not null);

    private RunOptions CreateRunOptions(RunObserver observer) =>
        observer.CreateRunOptions(cluster.SettleTime + FaultWindowLength, QuietTimeWhileUp, QuietTimeWhileDown);

    /// <summary>
    /// Returns the longest of the services' waits, ignoring any above <see cref="LongestWait"/>. Zero unless the fault
    /// is the death of a resource.
    /// </summary>
    private TimeSpan LongestWaitAfterDeath(Func<RehearsedService, TimeSpan> wait) =>
        fault.IsDeath ? services.Select(wait).Where(each => each <= LongestWait).DefaultIfEmpty().Max() : default;

    /// <summary>Fills in a step's placeholders. A step that names a resource is repeated for each target.</summary>
    private IEnumerable<string> ExpandPlaceholders(string pattern)
    {
        var text = pattern.Replace(RehearsedFault.NodePlaceholder, cluster.Cluster.NameOf(node));
        return text.Contains(RehearsedFault.ResourcePlaceholder, StringComparison.Ordinal)
            ? services.SelectMany(fault.TargetsIn)
                .Select(each => text.Replace(RehearsedFault.ResourcePlaceholder, each.Id))
            : [text];
    }
}
