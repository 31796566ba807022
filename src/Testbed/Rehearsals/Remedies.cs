using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>A configuration change that may fix a problem found by a rehearsal.</summary>
/// <param name="Text">The advice for the user, as an imperative without a full stop: "give each node one vote".</param>
/// <param name="Fixes">The same change as data, from which the commands for Pacemaker are written.</param>
/// <param name="Apply">Makes the change in a configuration, so that the rehearsal can try it.</param>
internal sealed record Remedy(
    string Text, IReadOnlyList<Fix> Fixes, Func<ClusterConfiguration, ClusterConfiguration> Apply)
{
    /// <summary>Identifies the remedy. The text cannot, because it abbreviates long lists of names.</summary>
    public string Key => field ??= string.Join('\n', Fixes);

    public Remedy And(Remedy next) =>
        new($"{Text}; and {next.Text}", [.. Fixes, .. next.Fixes], cluster => next.Apply(Apply(cluster)));
}

/// <summary>
/// Proposes the configuration changes that are worth trying for a failure, the cheapest first. None of them sacrifices
/// safety.
/// </summary>
/// <remarks>
/// A rehearsal injects one fault at a time, and records a row for each service: whether it recovered, and its worst
/// outage. This class only proposes candidates for a bad row. The caller applies each candidate, and rehearses again to
/// see whether it helps. A "pair" is a two-node cluster, and a service's "victims" are the resources that the rehearsal
/// kills.
/// </remarks>
/// <param name="origin">The Pacemaker cluster that was imported; null if the input is a <c>cluster.yaml</c>.</param>
internal sealed class Remedies(RehearsedCluster rehearsed, PacemakerOrigin? origin = null)
{
    public static readonly TimeSpan DefaultMonitor = TimeSpan.FromSeconds(10);
    public static readonly TimeSpan DefaultFailureTimeout = TimeSpan.FromMinutes(1);
    public static readonly TimeSpan DefaultDelay = TimeSpan.FromSeconds(5);

    private readonly ClusterConfiguration _cluster = rehearsed.Original;

    private bool IsPair => _cluster.MemberNodes.Count == 2;

    private bool HasWatchdog => _cluster.Fencing.Any(device => device.IsWatchdog);

    private string PowerAgent => Platform.PowerAgentOf(_cluster);

    /// <summary>
    /// Whether another power device can help. Virtual machines have only one way to be powered off, so a second device
    /// adds nothing.
    /// </summary>
    private bool CanAddPowerSwitch => !_cluster.Fencing.Any(DeviceKinds.IsVirtual);

    private Remedy ArbiterRemedy => new(
        "add an arbiter outside the cluster ('device' under 'quorum')"
        + (_cluster.Quorum.TwoNode ? " in place of 'two-node'" : "")
        + (_cluster.Quorum.HasRules ? " in place of the other quorum rules" : ""),
        [new Fix.AddArbiter()],
        cluster => cluster with
        {
            Quorum = new QuorumOptions { Device = new QuorumDeviceOptions(new ArbiterAddress("arbiter")) },
        });

    /// <summary>Whether nothing decides which node of a Pacemaker pair fences the other first.</summary>
    public static bool HasUndecidedFenceRace(ClusterConfiguration cluster) =>
        cluster is { MemberNodes.Count: 2, Quorum.Witness: null, Properties.PriorityFencingDelay.Ticks: 0 };

    /// <summary>Returns the remedies that fit the cause of an outage, in the order in which to try them.</summary>
    /// <remarks>A row without a worst outage is a service that never ran.</remarks>
    /// <param name="rows">The rows of one fault, all with the same cause.</param>
    public IEnumerable<Remedy> ProposeForOutage(IReadOnlyList<RehearsalRow> rows)
    {
        var fault = rows[0].Fault;
        var services = rows.Select(row => row.Service).ToList();
        // The service comes back safely, so all that is left to improve is the speed. IsDeath means that the fault
        // kills a resource, which only a monitor notices.
        if (rows[0].RecoversSafely)
            return fault.IsDeath
                ? ProposeShorterMonitors(services.FindAll(HasSlowMonitor))
                : [.. ProposeShorterTimeouts(rows), .. ProposeShorterToken()];

        // Whether the fault itself takes out a fence device or a whole site. Another power switch is then not proposed.
        // The first kind is named like "power-with-DEVICE", and the second like "site-NAME".
        var faultBreaksFenceDevice = fault.Name.Contains("-with-", StringComparison.Ordinal)
            || fault.Name.StartsWith("site-", StringComparison.Ordinal);
        return rows[0].WorstOutage switch
        {
            // The service never ran.
            null => ProposeMoreNodes(services),
            // An invariant was violated.
            { BlamedViolation: not null } => ProposeForSafety(),
            // The constraints allow the service on none of the remaining nodes.
            { Cause: OutageCause.Confined } => ProposeForConfinedServices(services, faultBreaksFenceDevice),
            // A node was unplugged. A fencing delay is not proposed, because it might favour the unplugged node.
            { Cause: OutageCause.LostRace or OutageCause.NoQuorum or OutageCause.NoNode }
                when fault.Name == "network" =>
                [.. ProposeQuorumChanges(),
                    .. CombinePairs(ProposeQuorumChanges(), ProposeFallbackFencing(faultBreaksFenceDevice: false))],
            { Cause: OutageCause.NoQuorum } =>
                [.. ProposeDelay(), .. ProposeQuorumChanges(),
                    .. CombinePairs(ProposeQuorumChanges(), ProposeFallbackFencing(faultBreaksFenceDevice))],
            { Cause: OutageCause.Unfenced } => ProposeFallbackFencing(faultBreaksFenceDevice),
            { Cause: OutageCause.NoNode or OutageCause.Recurs } =>
                [.. ProposeDelay(), .. ProposePowerSwitchDelay(), .. ProposeQuorumChanges()],
            _ when fault.IsDeath => [.. ProposeRestartSettings(services), .. ProposeShorterMonitors(services)],
            _ when fault.Name == "stop" => ProposeForFailedStop(services),
            // The distributed lock manager (DLM) cannot recover without fencing.
            _ when services.Exists(each => each.UsesDlm) =>
                [.. ProposeEnablingFencing(), .. ProposeMoreNodes(services), .. ProposeTicketArbiters()],
            _ => [.. ProposeMoreNodes(services), .. ProposeTicketArbiters()],
        };
    }

    /// <summary>Returns the remedies to try for a failure under random faults.</summary>
    /// <param name="service">The service that stays down after random faults; null if they were unsafe.</param>
    public IEnumerable<Remedy> ProposeForRandomFaults(RehearsedService? service) =>
        service is null ? ProposeForSafety() : [.. ProposeRestartSettings(service.Dependencies),
            .. ProposeFallbackFencing(faultBreaksFenceDevice: false), .. ProposeQuorumChanges()];

    /// <summary>
    /// Returns the remedies for services that the constraints allow on none of the remaining nodes. Allowing more nodes
    /// may not suffice, because those nodes also need quorum and working fencing to take a service over.
    /// </summary>
    private IEnumerable<Remedy> ProposeForConfinedServices(
        IReadOnlyList<RehearsedService> services, bool faultBreaksFenceDevice)
    {
        IEnumerable<Remedy> takeover = _cluster.Properties.FencingEnabled
            ? [.. ProposeFallbackFencing(faultBreaksFenceDevice), .. ProposeQuorumChanges()]
            : ProposeEnablingFencing();
        return [.. ProposeMoreNodes(services), .. CombinePairs(ProposeMoreNodes(services), takeover)];
    }

    private IEnumerable<Remedy> ProposeForFailedStop(IReadOnlyList<RehearsedService> services) =>
    [
        .. ProposeEnablingFencing(),
        .. ProposeFenceOnStop(services),
        .. CombinePairs(ProposeEnablingFencing(), ProposeFenceOnStop(services)),
        .. ProposeMoreNodes(services),
        .. ProposeQuorumChanges(),
        .. ProposeFallbackFencing(faultBreaksFenceDevice: false),
    ];

    /// <summary>
    /// Returns whether the default monitor interval would save enough time to be worth a trial. This is decided from
    /// the intervals, because a trial can also appear to gain time by luck, as the agents' durations are random.
    /// </summary>
    private static bool HasSlowMonitor(RehearsedService service) =>
        service.Victims.Any(each => service.GetMonitorInterval(each) - DefaultMonitor >= Adviser.MinDowntimeGain);

    /// <summary>Combines each first remedy with each second one, unless they have a fix in common.</summary>
    private static IEnumerable<Remedy> CombinePairs(IEnumerable<Remedy> firsts, IEnumerable<Remedy> seconds) =>
        firsts.SelectMany(first => seconds.Where(each => !each.Fixes.Any(first.Fixes.Contains)).Select(first.And));

    /// <summary>
    /// Returns the remedies for a violated invariant: each safer setting alone, all of them together, each change of
    /// quorum or fencing, and finally each pair of a setting and such a change.
    /// </summary>
    private IEnumerable<Remedy> ProposeForSafety()
    {
        Remedy[] settingRemedies = [.. ProposeSafeSettings()];
        Remedy[] combined =
            settingRemedies.Length < 2 ? [] : [settingRemedies.Aggregate((first, next) => first.And(next))];
        return [.. settingRemedies, .. combined, .. ProposeSafeQuorum(),
            .. CombinePairs(settingRemedies, ProposeSafeQuorum())];
    }

    private IEnumerable<Remedy> ProposeSafeSettings()
    {
        if (_cluster.Properties is { FencingEnabled: true, StartupFencing: false })
            yield return new(
                "remove 'startup-fencing: false'", [new Fix.StartupFencing()],
                cluster => cluster with { Properties = cluster.Properties with { StartupFencing = true } });
        if (FencingGap.FindAll(_cluster).Any())
            yield return new(
                $"fence by power, as with '{PowerAgent}', in the place of the storage devices",
                [new Fix.FenceByPower()], cluster => WithDevices(cluster, ToPowerDevice));
        var asynchronous = ProposeResourceSetting(
            rehearsed.Services, "synchronous replication, unless it can afford the loss",
            (_, each) => each.HasLocalData && each.Parameters.Any(UnsafeSetting.IsAsynchronous), MakeSynchronous,
            id => new Fix.SynchronousReplication(id));
        foreach (var remedy in asynchronous) yield return remedy;

        FencingDevice ToPowerDevice(FencingDevice device) => device.Cuts != FencingScope.Storage ? device
            : device with { Agent = PowerAgent, Cuts = FencingScope.Power, Resources = [], Parameters = [] };

        static Resource MakeSynchronous(Resource database) => database with
        {
            Parameters =
            [
                .. database.Parameters.Where(each => each.Key != DatabaseSettings.MaxLagKey)
                    .Select(each => UnsafeSetting.IsAsynchronous(each) ? new(each.Key, "sync") : each),
            ],
        };
    }

    private static ClusterConfiguration WithDevices(
        ClusterConfiguration cluster, Func<FencingDevice, FencingDevice> change) => cluster with
    {
        Fencing = [.. cluster.Fencing.Select(change)],
        Topology =
            [.. cluster.Topology.Select(level => new FencingLevel(level.Target, [.. level.Devices.Select(change)]))],
    };

    /// <summary>
    /// Returns the changes of quorum and fencing that can restore safety. A pair without <c>wait-for-all</c> needs
    /// special ones, because each of its nodes has quorum on its own as soon as it boots.
    /// </summary>
    private IEnumerable<Remedy> ProposeSafeQuorum()
    {
        if (_cluster.Quorum is not { TwoNode: true, Waits: false }) return ProposeEnablingFencing();
        var wait = new Remedy(
            "write 'wait-for-all: true' under 'quorum'", [new Fix.WaitForAll()],
            cluster => cluster with { Quorum = cluster.Quorum with { WaitForAll = true } });
        return _cluster.Properties.FencingEnabled
            ? [wait, .. CombinePairs([wait], ProposeDelay()), .. ProposeQuorumChanges()]
            : [.. ProposeEnablingFencing(), .. CombinePairs(ProposeEnablingFencing(), [wait])];
    }

    /// <summary>Proposes ways to turn fencing on; none if it is on already.</summary>
    private IEnumerable<Remedy> ProposeEnablingFencing()
    {
        if (_cluster.Properties.FencingEnabled) return [];
        var enableFencing = new Remedy(
            "turn fencing on ('fencing-enabled: true')", [new Fix.EnableFencing()],
            cluster => cluster with { Properties = cluster.Properties with { FencingEnabled = true } });
        var options = new List<Remedy>();
        if (_cluster.Fencing.Count > 0) options.Add(enableFencing);
        if (CanAddPowerSwitch) options.Add(enableFencing.And(CreatePowerSwitchRemedy()));
        return [.. options, .. CombinePairs(options, ProposeQuorumChanges())];
    }

    private IEnumerable<Remedy> ProposeQuorumChanges()
    {
        if (IsPair && _cluster.Quorum is { TwoNode: false, HasRules: false })
            yield return new(
                "write 'two-node: true' under 'quorum'", [new Fix.TwoNode()],
                cluster => cluster with { Quorum = QuorumOptions.Exactly(twoNode: true, waitForAll: true) });
        if (_cluster.Nodes.Any(node => node.Votes > 1))
            yield return new("give each node one vote", [new Fix.EqualVotes()], cluster => cluster with
            {
                Nodes = [.. cluster.Nodes.Select(node => node with { Votes = Math.Min(1, node.Votes) })],
            });
        if (_cluster.Quorum.Witness is null && _cluster.MemberNodes.Count > 1) yield return ArbiterRemedy;
    }

    /// <summary>Proposes a further fencing level: a power switch, or the nodes' watchdogs.</summary>
    private IEnumerable<Remedy> ProposeFallbackFencing(bool faultBreaksFenceDevice)
    {
        if (!faultBreaksFenceDevice && CanAddPowerSwitch) yield return CreatePowerSwitchRemedy();
        if (HasWatchdog) yield break;
        var timeout =
            TimeSpan.FromSeconds(Math.Max(30, Math.Ceiling(MinWatchdogTimeout(_cluster.Timing).TotalSeconds)));
        var watchdog = CreateLastLevelRemedy(
            "add the nodes' watchdogs as the last fencing level "
            + $"('fence_watchdog', 'timeout: {TimeText.Write(timeout)}')",
            FencingDevice.WatchdogAgent, timeout, new Fix.AddWatchdogs(timeout));
        // With 'two-node' both nodes keep quorum in a split, so neither would let its watchdog expire.
        yield return _cluster.Quorum.TwoNode ? ArbiterRemedy.And(watchdog) : watchdog;
    }

    /// <summary>
    /// Returns the remedy that adds a power switch. A Pacemaker pair also gets a delay, whereas an Ocf pair gives one
    /// node a head start by itself.
    /// </summary>
    private Remedy CreatePowerSwitchRemedy()
    {
        var device = PowerAgent == Platform.PduAgent ? "a switched PDU, such as" : "the fence agent of your cloud,";
        var added = CreateLastLevelRemedy(
            $"add {device} '{PowerAgent}', as the last fencing level", PowerAgent,
            _cluster.Properties.FencingTimeout, new Fix.AddPowerSwitch());
        if (origin is null || !HasUndecidedFenceRace(_cluster)) return added;
        // The last node waits before it fences, so that the first one wins the race.
        var node = _cluster.MemberNodes.Select(each => each)[^1];
        var delays = new TimeSpan[_cluster.Nodes.Count];
        delays[node.Index] = DefaultDelay;
        return new(
            $"{added.Text}, with 'delay: {{{_cluster.NameOf(node)}: {TimeText.Write(DefaultDelay)}}}'", added.Fixes,
            cluster => WithDelay(added.Apply(cluster)));

        ClusterConfiguration WithDelay(ClusterConfiguration next) =>
            next with { Fencing = [.. next.Fencing.SkipLast(1), next.Fencing[^1] with { Delays = delays }] };
    }

    /// <summary>Returns the remedy that adds a device for all nodes as their last fencing level.</summary>
    private static Remedy CreateLastLevelRemedy(string text, string agent, TimeSpan timeout, Fix fix) =>
        new(text, [fix], cluster =>
        {
            var device = new FencingDevice(
                cluster.Fencing.Count, $"added-{agent}", agent, cluster.AllNodes, Parameters: [], timeout,
                new TimeSpan[cluster.Nodes.Count]);
            // Only the nodes with configured levels need an entry. For the others, each device is a level anyway.
            var levels = cluster.Topology.Select(level => level.Target).Distinct()
                .Select(node => new FencingLevel(node, [device]));
            return cluster with { Fencing = [.. cluster.Fencing, device], Topology = [.. cluster.Topology, .. levels] };
        });

    /// <summary>
    /// Proposes a poison pill delay for a pair. In a split each node writes a pill for the other, so both reset. With a
    /// delay, one node reads its own pill and resets before it has written the other's.
    /// </summary>
    private IEnumerable<Remedy> ProposeDelay() =>
        _cluster.Fencing.Where(each => _cluster.Quorum.TwoNode && each.IsPoisonPill)
            .Take(1).Select(pill => ProposeDelay(pill, pill.Timeout / 3));

    /// <summary>
    /// Proposes a delay that makes one node of a pair wait until the other has had time to switch it off.
    /// </summary>
    private IEnumerable<Remedy> ProposePowerSwitchDelay()
    {
        if (!IsPair || HasWatchdog) yield break;
        var devices = _cluster.LevelsOf(_cluster.MemberNodes.Lowest).SelectMany(level => level.Devices);
        if (devices.FirstOrDefault(each => !each.IsKdump) is { } device)
            yield return ProposeDelay(device, rehearsed.PowerOffTime(device) + TimeSpan.FromSeconds(5));
    }

    /// <summary>Returns the remedy that makes the last node wait before it fences, so the first node wins.</summary>
    private Remedy ProposeDelay(FencingDevice device, TimeSpan minDelay)
    {
        var node = _cluster.MemberNodes.Select(each => each)[^1];
        var delays = new TimeSpan[_cluster.Nodes.Count];
        var time = TimeSpan.FromSeconds(Math.Ceiling(minDelay.TotalSeconds));
        delays[node.Index] = time;
        return CreateDeviceRemedy(
            $"give {device.Id} 'delay: {{{_cluster.NameOf(node)}: {TimeText.Write(time)}}}' as its only delay",
            [device], id => new Fix.Delay(id, _cluster.MemberNodes.Lowest, time),
            each => each with { Delays = delays, DelayMax = default });
    }

    /// <summary>
    /// Proposes the default token and a shorter watchdog wait, for an imported cluster whose only device is the
    /// watchdog. Ocf's wait must last a certain number of tokens, so the import lengthens it if Corosync has a long
    /// token.
    /// </summary>
    private IEnumerable<Remedy> ProposeShorterToken()
    {
        if (origin?.WatchdogWait is not { } wait) yield break;
        if (_cluster.Fencing is not [{ Agent: FencingDevice.WatchdogAgent } watchdog]) yield break;
        var timing = TimingOptions.Default;
        var timeout =
            TimeSpan.FromSeconds(Math.Ceiling(Math.Max(wait.TotalSeconds, MinWatchdogTimeout(timing).TotalSeconds)));
        if (watchdog.Timeout - timeout >= Adviser.MinDowntimeGain)
            yield return new(
                $"remove 'timing' if the network allows a token of {TimeText.Write(timing.Token)}, "
                + $"and give {watchdog.Id} 'timeout: {TimeText.Write(timeout)}'", [new Fix.ShortenToken()],
                cluster => cluster with { Timing = timing, Fencing = [watchdog with { Timeout = timeout }] });
    }

    private TimeSpan MinWatchdogTimeout(TimingOptions timing) => _cluster.Quorum.Witness is { } witness
        ? WatchdogTimes.GetMinimumWaitWithWitness(witness, timing)
        : timing.Token * WatchdogTimes.LeastTokens;

    /// <summary>
    /// Proposes shorter timeouts for devices that have a later level to fall back on. The new timeouts stay far above
    /// the time that the devices need.
    /// </summary>
    private IEnumerable<Remedy> ProposeShorterTimeouts(IReadOnlyList<RehearsalRow> rows)
    {
        var worstDowntime = rows.Max(row => row.WorstDowntime);
        // The devices before the last level. One whose timeout exceeds the downtime cannot have been waited out.
        var earlyDevices = _cluster.AllNodes.Select(_cluster.LevelsOf).SelectMany(levels => levels.SkipLast(1))
            .SelectMany(level => level.Devices).Where(each => !each.IsWatchdog && each.Timeout <= worstDowntime)
            .DistinctBy(each => each.Id).ToList();
        if (earlyDevices.Count == 0 || !rows.Any(row => row.WorstOutage is { WasFenced: true })) yield break;
        var timeout = TimeSpan.FromSeconds(earlyDevices.Max(GetProposedSeconds));
        earlyDevices.RemoveAll(each => each.Timeout <= timeout);
        if (earlyDevices.Count > 0)
            yield return CreateDeviceRemedy(
                $"give {Rehearsal.FormatList(earlyDevices.Select(each => each.Id))} 'timeout: "
                + $"{TimeText.Write(timeout)}', "
                + "if a test shows that this is enough", earlyDevices, id => new Fix.DeviceTimeout(id, timeout),
                device => device with { Timeout = timeout });

        double GetProposedSeconds(FencingDevice fenceDevice)
        {
            // A kdump device gets 30 s. Any other gets 2.5 times its power-off time, rounded up to a multiple of 10 s.
            if (fenceDevice.IsKdump) return 30;
            var powerOffSeconds = rehearsed.PowerOffTime(fenceDevice).TotalSeconds;
            return 10 * Math.Ceiling(powerOffSeconds / 4);
        }
    }

    /// <summary>Returns the remedy that applies a change to each of the given fence devices.</summary>
    private static Remedy CreateDeviceRemedy(
        string text, List<FencingDevice> affected, Func<string, Fix> fix, Func<FencingDevice, FencingDevice> change) =>
        new(text, affected.ConvertAll(each => fix(each.Id)), cluster => cluster with
        {
            Fencing = [.. cluster.Fencing
                .Select(each => affected.Exists(device => device.Id == each.Id) ? change(each) : each)],
        });

    /// <summary>Proposes settings that let a dead resource be restarted: each alone, and then all together.</summary>
    private static IEnumerable<Remedy> ProposeRestartSettings(IReadOnlyList<RehearsedService> services)
    {
        Remedy[] all =
        [
            .. ProposeResourceSetting(
                services, "'monitor: 10s'", (_, each) => !each.IsWatched && !RehearsedService.IsSapHelper(each),
                WithDefaultMonitor, id => new Fix.Monitor(id)),
            .. ProposeResourceSetting(
                services, "'on-fail: {monitor: restart}'",
                (_, each) => each.OnFail.Monitor is OnFail.Ignore or OnFail.Block or OnFail.Stop,
                each => each with { OnFail = each.OnFail with { Monitor = OnFail.Restart } },
                id => new Fix.SetOnFail(id, "monitor", OnFail.Restart)),
            .. ProposeResourceSetting(
                services, "'failure-timeout: 1m'",
                // A failure timeout of zero means that failures never expire.
                (_, each) => each is { MigrationThreshold: > 0, FailureTimeout.TotalMinutes: 0 or > 1 },
                each => each with { FailureTimeout = DefaultFailureTimeout }, id => new Fix.FailureTimeout(id)),
        ];
        return all.Length < 2 ? all : [.. all, all.Aggregate((first, next) => first.And(next))];
    }

    private static IEnumerable<Remedy> ProposeShorterMonitors(IReadOnlyList<RehearsedService> services) =>
        ProposeResourceSetting(
            services, "'monitor: 10s'",
            (service, each) => service.Victims.Contains(each) && service.GetMonitorInterval(each) > DefaultMonitor,
            WithDefaultMonitor, id => new Fix.Monitor(id));

    private static Resource WithDefaultMonitor(Resource resource) => resource with { Monitor = DefaultMonitor };

    private static IEnumerable<Remedy> ProposeFenceOnStop(IReadOnlyList<RehearsedService> services) =>
        ProposeResourceSetting(
            services, "'on-fail: {stop: fence}'", (_, each) => each.OnFail.Stop == OnFail.Block,
            each => each with { OnFail = each.OnFail with { Stop = OnFail.Fence } },
            id => new Fix.SetOnFail(id, "stop", OnFail.Fence));

    /// <summary>
    /// Returns the remedy that applies <paramref name="change"/> to every member resource that <paramref name="lacks"/>
    /// the setting; nothing if none does.
    /// </summary>
    private static IEnumerable<Remedy> ProposeResourceSetting(
        IReadOnlyList<RehearsedService> services, string setting, Func<RehearsedService, Resource, bool> lacks,
        Func<Resource, Resource> change, Func<string, Fix> fix)
    {
        var ids = services.SelectMany(service => service.Members.Where(each => lacks(service, each)))
            .Select(GetConfiguredId).Distinct().ToList();
        if (ids.Count > 0)
            yield return new(
                $"give {Rehearsal.FormatList(ids)} {setting}", [.. ids.Select(fix)],
                cluster => SimulatedCluster.MapGroups(cluster, group => group with
                {
                    Members =
                        [.. group.Members.Select(each => ids.Contains(GetConfiguredId(each)) ? change(each) : each)],
                }));

        // The id as the cluster file has it, without the suffix of a clone instance.
        static string GetConfiguredId(Resource each) =>
            each.Instance is null ? each.Id : each.Id[..each.Id.LastIndexOf('-')];
    }

    /// <summary>
    /// Proposes ways to allow the services on more nodes. A ban left behind by a move comes first, because any other
    /// ban may be intentional.
    /// </summary>
    private IEnumerable<Remedy> ProposeMoreNodes(IReadOnlyList<RehearsedService> services)
    {
        const string Proviso = "if the other nodes can run it";
        var bans = new Bans(rehearsed.Cluster);
        var neededServices = services.SelectMany(each => each.Dependencies).Distinct().ToList();
        Remedy[] all =
        [
            .. ProposeAllowing(ids => $"remove the ban that a move of {ids} has left behind",
                each => bans.AvoidedNodes(each) & (origin?.GetNodesWithOnlyLeftoverBans(each.Id) ?? NodeSet.Empty),
                removesBan: true),
            .. ProposeAllowing(
                ids => $"remove the ban of {ids}, {Proviso}", each => bans.AvoidedNodes(each), removesBan: true),
            .. ProposeAllowing(ids => $"give {ids} a 'prefer' for each node, {Proviso}",
                each => bans.NotAdmittedNodes(each) - bans.AvoidedNodes(each), removesBan: false),
        ];
        return all.DistinctBy(each => each.Key);

        // Returns one remedy that opens the given nodes to every needed service that has any: by removing its bans, or
        // else by giving it a positive score there, which an opt-in cluster requires.
        IEnumerable<Remedy> ProposeAllowing(
            Func<string, string> text, Func<RehearsedService, NodeSet> nodes, bool removesBan)
        {
            var affected = neededServices.FindAll(each => !nodes(each).IsEmpty);
            if (affected.Count == 0) yield break;
            var description = text(Rehearsal.FormatList(affected.Select(each => each.Id)));
            var fixes = affected.ConvertAll<Fix>(service =>
                removesBan ? new Fix.Unban(service.Id, nodes(service)) : new Fix.Admit(service.Id, nodes(service)));
            yield return new(description, fixes, cluster => affected.Aggregate(cluster, AllowService));

            ClusterConfiguration AllowService(ClusterConfiguration current, RehearsedService service) => removesBan
                ? new Bans(current).Lift(service, nodes(service))
                : new Bans(current).RaiseScores(service, nodes(service), minScore: 1);
        }
    }

    private IEnumerable<Remedy> ProposeTicketArbiters()
    {
        if (_cluster.ArbitratedTickets.Any(ticket => ticket.Arbiters.Count < 3))
            yield return new(
                "give each ticket three arbiters at three sites", [new Fix.AddTicketArbiters()],
                cluster =>
                    cluster with { ArbitratedTickets = [.. cluster.ArbitratedTickets.Select(WithThreeArbiters)] });

        static ArbitratedTicket WithThreeArbiters(ArbitratedTicket ticket) => ticket with
        {
            Arbiters =
            [
                .. ticket.Arbiters,
                .. Enumerable.Range(1, 3).Skip(ticket.Arbiters.Count).Select(i => new ArbiterAddress($"added-{i}")),
            ],
        };
    }
}
