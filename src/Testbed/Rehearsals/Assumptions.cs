using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>Lists, as sentences for the report, the assumptions behind the rehearsal results of one cluster.</summary>
/// <param name="configuration">The configuration as the administrator wrote it.</param>
/// <param name="cluster">The cluster as it is rehearsed.</param>
internal sealed class Assumptions(ClusterConfiguration configuration, RehearsedCluster cluster)
{
    public IReadOnlyList<string> ListAll() =>
    [
        .. ListServiceAssumptions(), .. ListUnmanagedAndDisabledAssumptions(), .. ListScopeAssumptions(),
        .. ListAttributeAssumptions(), .. ListFencingAssumptions(),
    ];

    private IEnumerable<string> ListServiceAssumptions()
    {
        yield return "A service is up while its agents have it started on a node that clients can reach, with all "
            + "that it needs and its address. Crash recovery and the reconnection of clients come on top.";
        yield return "A downtime sums all outages of a run, including a move back to a node that has rebooted.";
        yield return "A service outlives the cluster process of its node, until that is fenced. "
            + "A stop that fails returns an error; one that hangs adds its 'stop-timeout'.";
        var clones = JoinServiceIds(each => each is { IsReplicated: true, NeedsPrimary: false });
        if (clones != "")
            yield return $"{clones}: up while any one instance is. A quorum among the instances is not modelled.";
        var containers = JoinServiceIds(each => each.Members.Any(member => member.AgentType is "podman" or "docker"));
        if (containers != "")
            yield return $"{containers}: only the containers are rehearsed, not a start or a promotion inside them.";
        var primaries = JoinServiceIds(each => each.NeedsPrimary && !HasModelOfData(each.Members.First()));
        if (primaries != "")
            yield return $"{primaries}: up while an instance is promoted. Every replica is in sync and may take over, "
                + "and a former primary returns without an operator. The real agent may refuse both.";
        foreach (var each in configuration.Colocations)
        {
            // A finite score is only a preference, so the dependent also runs where there is no primary.
            var prefersPrimary = each.Score is > 0 and < Score.Infinity
                && each.PrimaryRole == Resources.Scheduling.Role.Promoted;
            if (prefersPrimary && !IsAddress(each.Dependent))
                yield return $"{each.Dependent}: up even while {each.Primary} has no primary. Clients need both.";
        }

        // The DLM is the Linux kernel's distributed lock manager, which cluster file systems use.
        var dlmServiceIds = JoinServiceIds(each => each.UsesDlm);
        if (dlmServiceIds != "")
            yield return $"{dlmServiceIds}: blocked on all nodes from the loss of one until its fencing is confirmed, "
                + "and without quorum, as the kernel's DLM is. The replay of a journal comes on top. "
                + "A real node that returns before its fencing is fenced all the same.";
        if (KernelDlm.ExplainWeakFencing(configuration) is { } objection)
            yield return $"The DLM is rehearsed as running, but would not start on Ocf: {objection}.";
    }

    private IEnumerable<string> ListUnmanagedAndDisabledAssumptions()
    {
        var unmanaged =
            configuration.Groups.Where(each => !each.IsLookedAfter || configuration.Properties.MaintenanceMode);
        var unmanagedIds = Rehearsal.FormatList(unmanaged.Select(ClientService.GetServiceId));
        if (unmanagedIds != "")
            yield return $"{unmanagedIds}: rehearsed as managed. While unmanaged or in maintenance, nothing "
                + $"is recovered.";
        var rehearsedIds = cluster.Services.Select(each => each.Id);
        var disabledIds = configuration.Groups.Select(ClientService.GetServiceId).Except(rehearsedIds);
        var disabled = Rehearsal.FormatList(disabledIds);
        if (disabled != "")
            yield return $"{disabled}: disabled, and not rehearsed.";
        // StartedMembers counts the members of a group that come before its first disabled one.
        foreach (var group in configuration.Groups.Where(each => each is { Started: true, StartedMembers: > 0 }))
        {
            var idleMemberIds = group.Members.Skip(group.StartedMembers).Select(each => each.Id).ToList();
            if (idleMemberIds is [var firstDisabledId, ..])
                yield return $"{Rehearsal.FormatList(idleMemberIds)}: never started, because {firstDisabledId} "
                    + $"is disabled. "
                    + $"{group.Id} counts as up while the members before {firstDisabledId} run.";
        }
    }

    /// <summary>Lists the cases that the rehearsal does not try separately, or not at all.</summary>
    private IEnumerable<string> ListScopeAssumptions()
    {
        // With many services, one run injects the fault into several of them at once.
        if (cluster.RunningServices.Count > RehearsedFault.MaxSeparateServices)
            yield return "Independent services of a node die, or fail to stop, in one run. One alone may be quicker.";
        if (configuration.Tickets.Count > 0)
            yield return "This cluster is granted its tickets, and no other site takes over.";
    }

    private IEnumerable<string> ListAttributeAssumptions()
    {
        // The node attributes that location rules read, and the resources whose agents set them.
        var rules = new RuleAttributes(cluster.Original);
        foreach (var resource in configuration.Resources)
        foreach (var each in rules.GetAttributesSetBy(resource))
            yield return $"{resource.Id} sets {each.Name} to {each.Started} where it runs"
                + (each.Promoted is null ? "" : $", and to {each.Promoted} where it is promoted")
                + (each.Unreachable is null ? "." : $", and to {each.Unreachable} on a node without its route.");
        foreach (var clone in configuration.Resources.Where(each => each.IsPromotable))
        {
            // A rule makes these resources prefer the node of the clone's primary, but does not ban other nodes.
            var attracted = Rehearsal.FormatList(rules.FindResourcesAttractedTo(clone));
            if (attracted != "")
                yield return $"{attracted}: up even while {clone.Id} has no primary. Clients need both.";
        }

        foreach (var (name, value) in cluster.AssumedAttributes)
            yield return $"Nothing known sets {name}, which a rule needs. It is taken as {value} on all nodes.";
        foreach (var name in rules.UndefinedAttributes)
            yield return $"Nothing known sets {name}, which a constraint reads. It is taken as undefined.";
        if (rules.ReadsDates) yield return "Rules with dates see the simulator's calendar, not today's date.";
    }

    private IEnumerable<string> ListFencingAssumptions()
    {
        if (configuration.Quorum.Device is { } arbiter)
            yield return $"An Ocf arbiter on {arbiter.Arbiter.Host} gives the deciding vote. Until 'ocf arbiter' runs "
                + "there that vote is missing: corosync-qnetd cannot give it.";
        if (configuration.Quorum.Witness is { Heuristics.Commands.Count: > 0 })
            yield return "Quorum heuristics always pass.";
        if (!configuration.Properties.FencingEnabled && configuration.Quorum.TwoNode
            && cluster.Services.Any(each => each.NeedsPrimary))
            yield return "Without fencing, one node of a pair cannot commit node attributes alone. "
                + "An agent waits two tokens for each write, and a real one may write often, or fail.";
        if (!configuration.Properties.FencingEnabled) yield break;
        var boards = JoinDeviceIds(DeviceKinds.IsManagementBoard);
        if (boards != "")
            yield return $"{boards}: a management board loses power with its node, and then confirms nothing.";
        var apiDeviceIds = JoinDeviceIds(each => each.IsCloud() || each.IsHostManager());
        if (apiDeviceIds != "")
            yield return $"{apiDeviceIds}: the API always answers, also for a machine that is lost.";
        // Once a node is cut off from its storage, its resources count as stopped, with the exceptions below.
        var storageFenceIds = JoinDeviceIds(each => each.Cuts == FencingScope.Storage);
        if (storageFenceIds != "")
            yield return $"{storageFenceIds}: all but addresses and replicated databases count as ended with "
                + $"the storage.";
        var networkFenceIds = JoinDeviceIds(each => each is { Cuts: FencingScope.Network, Resources: [] });
        if (networkFenceIds != "")
            yield return $"{networkFenceIds}: the storage of a node is taken to be behind the port that is shut.";
        var kdumpIds = JoinDeviceIds(each => each.IsKdump);
        if (kdumpIds != "")
            yield return $"{kdumpIds}: confirms only a kernel panic, after a guessed 10 to 20 s. "
                + "Any other loss of a node costs its whole timeout.";
        foreach (var device in configuration.Fencing)
        {
            if (device.IsWatchdog)
                yield return $"{device.Id}: the survivors {(device.IsPoisonPill ? "write a poison pill and " : "")}"
                    + $"wait {HumanFormat.ExactDuration(device.Timeout)} for the watchdog of a lost node, which "
                    + $"always fires. "
                    + "A node that boots and rejoins ends that wait, so a slower boot means more downtime.";
            else if (device.AgentDelay is { Ticks: > 0 } delay)
                yield return $"{device.Id}: the agent sleeps for its 'delay' of {HumanFormat.ExactDuration(delay)} "
                    + $"before it fences.";
        }

        if (configuration.Fencing.Any(DeviceKinds.NeedsNetwork))
            yield return "An unplugged node cannot use a networked fence device. In a split both sides can.";
        if (configuration.Fencing.Count(DeviceKinds.IsPowerSupply) > RehearsedFault.MaxFailedDevices)
            yield return $"Only the first {RehearsedFault.MaxFailedDevices} fence devices are made to fail.";
        if (configuration.Quorum.TwoNode && HasFenceRaceWithoutDelay())
            yield return "No delay decides the fence race after a split. Real devices may switch off both nodes, "
                + "even where one survives here.";
        else if (configuration.Quorum.TwoNode && cluster.Original.Fencing.Any(IsSlowerThanDelays))
            yield return "Fencing takes longer than its delay. After a split real devices may switch off both nodes, "
                + "even where one survives here.";
    }

    /// <summary>
    /// Returns whether the nodes of a pair can power each other off, and neither has a head start. After a split both
    /// nodes try to fence each other. A head start is a delay that holds one of them back, so that the other wins.
    /// </summary>
    private bool HasFenceRaceWithoutDelay()
    {
        var headStart =
            configuration.Properties.PriorityFencingDelay + PairHeadStart.GetDefaultHeadStart(cluster.Cluster);
        return headStart == TimeSpan.Zero
            && configuration.Fencing.Any(CutsPower)
            && configuration.Fencing.All(each => each.LongestDelay + each.AgentDelay == TimeSpan.Zero);
    }

    /// <summary>Returns whether powering a node off takes longer than the longest head start of either node.</summary>
    private bool IsSlowerThanDelays(FencingDevice device)
    {
        if (!CutsPower(device)) return false;
        // The power-off time includes the agent's own delay, which counts as part of the head start instead.
        var switchingTime = cluster.PowerOffTime(device) - device.AgentDelay;
        var headStart = configuration.Properties.PriorityFencingDelay
            + PairHeadStart.GetDefaultHeadStart(cluster.Cluster)
            + configuration.Fencing.Max(each => each.LongestDelay + each.AgentDelay);
        return switchingTime > headStart;
    }

    private static bool CutsPower(FencingDevice device) =>
        device is { LeavesPower: false, IsWatchdog: false, IsKdump: false };

    /// <summary>Returns whether the simulator models the replicated data of the resource.</summary>
    private static bool HasModelOfData(Resource resource) =>
        resource.IsDatabase || resource.Parameters.Any(UnsafeSetting.IsAsynchronous);

    /// <summary>Returns whether the resource belongs to a group that consists only of IP addresses.</summary>
    private bool IsAddress(string id) =>
        configuration.FindGroupWith(id) is >= 0 and var group
            && configuration.Groups[group].Members.All(member => member.IsAddress);

    private string JoinServiceIds(Func<RehearsedService, bool> predicate) =>
        Rehearsal.FormatList(cluster.Services.Where(predicate).Select(each => each.Id));

    private string JoinDeviceIds(Func<FencingDevice, bool> predicate) =>
        Rehearsal.FormatList(configuration.Fencing.Where(predicate).Select(each => each.Id));
}
