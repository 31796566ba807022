using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// Finds the parts of a scenario that a lab of namespaces cannot carry out, and explains why. It runs before anything
/// is built.
/// </summary>
public static class LabLimits
{
    private const string NotForReal = "cannot be done for real";

    /// <summary>A sentence for each part of the scenario that cannot be carried out here.</summary>
    public static IReadOnlyList<string> Of(Scenario scenario) => Of(scenario, isComparison: false);

    /// <summary>
    /// Like <see cref="Of(Scenario)"/>. If <paramref name="isComparison"/> is true, the scenario runs on both Pacemaker
    /// and Ocf (<c>ocf real compare</c>), and its steps may then also change resource groups.
    /// </summary>
    internal static IReadOnlyList<string> Of(Scenario scenario, bool isComparison)
    {
        var refusals = new List<string>();
        CheckNetwork(scenario, refusals);
        CheckFencing(scenario, refusals);
        CheckResources(scenario, refusals);
        CheckSteps(scenario, isComparison, refusals);
        CheckWorkloads(scenario, refusals);
        return [.. refusals.Distinct()];
    }

    private static void CheckNetwork(Scenario scenario, List<string> refusals)
    {
        var network = scenario.Network;
        var shapingReason = WhyUnsupported(Act.ShapeLinks);
        // The lab can only drop packets, so all other properties of a link must have their defaults.
        if (network.Default with { Loss = default, DropLarger = 0 } != LinkQuality.Default)
            refusals.Add($"{scenario.FileName}:{network.Line}: 'default' of 'network' {NotForReal}: {shapingReason}");
        foreach (var rule in network.Links
            .Where(rule => ChangeLink.GetRequiredCapability(rule.Change) == Act.ShapeLinks))
            refusals.Add($"{scenario.FileName}:{rule.Line}: this link of 'network' {NotForReal}: {shapingReason}");

        // A node's 'number' key may leave gaps in the numbering, but the lab's machines are numbered consecutively.
        if (scenario.Cluster.AllNodes != NodeSet.FirstNodes(scenario.Cluster.AllNodes.Count))
            refusals.Add($"{scenario.FileName}: a 'number' {NotForReal}: the lab numbers its machines itself");
        // A colon marks an IPv6 address.
        foreach (var router in scenario.Cluster.Properties.Routers.Where(router => router.Contains(':')))
            refusals.Add($"{scenario.FileName}: the router {router} {NotForReal}: a lab has only IPv4");
    }

    private static void CheckFencing(Scenario scenario, List<string> refusals)
    {
        foreach (var device in scenario.Cluster.Fencing.Where(device => device.IsWatchdog))
            refusals.Add(
                $"{scenario.FileName}: '{device.Id}' {NotForReal}: the nodes share the machine's one watchdog");
        foreach (var device in scenario.Cluster.Fencing)
            if (device.IsHeuristic || device.Agent == SimulatedCluster.UnfencingAgent)
                refusals.Add($"{scenario.FileName}: '{device.Id}' {NotForReal}: a lab has one agent for all devices");
    }

    private static void CheckResources(Scenario scenario, List<string> refusals)
    {
        if (scenario.Cluster.ArbitratedTickets.Count > 0)
            refusals.Add($"{scenario.FileName}: 'tickets' {NotForReal}: {WhyUnsupported(Act.OtherSites)}");
        foreach (var resource in scenario.Cluster.Resources)
            if (resource.Watch.IsPassive || resource.Watch.HeartbeatLimit > TimeSpan.Zero)
                refusals.Add(
                    $"{scenario.FileName}: 'watch' of '{resource.Id}' {NotForReal}: the resources of a lab have no "
                    + "process that could end or send heartbeats");
        foreach (var (agent, _) in scenario.Agents.All.Where(each => each.Value.IsPrimaryUntilStopped))
            refusals.Add(
                $"{scenario.FileName}: 'primary-until-stopped' of '{agent}' {NotForReal}: the agents of a lab demote");
        foreach (var group in scenario.Cluster.Groups)
            if (group.Instance?.Owner is { Network.Count: > 0 } bundle)
                refusals.Add($"{scenario.FileName}: 'network' of '{bundle.Id}' {NotForReal}: a lab moves no addresses");
    }

    private static void CheckSteps(Scenario scenario, bool isComparison, List<string> refusals)
    {
        foreach (var step in scenario.Steps)
            foreach (var transition in Transition.FindReferencedBy(step.Trigger.When))
                refusals.Add(
                    $"{scenario.FileName}:{step.Line}: '{transition.Name}' {NotForReal}: a lab does not see each step "
                    + "of its nodes");
        foreach (var step in scenario.Steps)
            foreach (var verb in step.Verb.GetParts(scenario.Cluster))
                foreach (var reason in FindReasonsAgainst(verb, scenario, isComparison).OfType<string>())
                    refusals.Add($"{scenario.FileName}:{step.Line}: {verb.Kind} {NotForReal}: {reason}");
    }

    private static void CheckWorkloads(Scenario scenario, List<string> refusals)
    {
        // A workload that runs a command, or that is portable, works in the lab as in the simulator.
        foreach (var workload in scenario.Workloads.Where(each => each.Kind.Command is null))
        {
            if (PortableWorkloads.Supports(workload.Kind)) continue;
            var reason = workload.Kind == WorkloadKind.KvRegister
                ? "the agents of a lab serve no clients"
                : $"clients of the kind {workload.Kind.Name} need a simulated node";
            refusals.Add(
                $"{scenario.FileName}:{workload.Line}: workload '{workload.Id}' cannot be run for real: " + reason);
        }
    }

    /// <summary>Returns why the lab cannot do an action, or null if it can.</summary>
    internal static string? WhyUnsupported(Act act) => act switch
    {
        Act.ShapeLinks => "delaying, doubling, reordering and corrupting packets and narrowing links need the kernel's "
            + "netem; only loss can be made here, of all packets or of large ones",
        Act.RejectPackets => "packets are filtered on the bridge, where nothing answers them; 'drop' can be done",
        Act.SetClock or Act.DriftClock => "the nodes share the machine's one clock, and live by its monotonic time",
        Act.FreezeClock => "the nodes share the machine's one clock, which goes on for all of them",
        Act.SuspendMachine =>
            "the machine's one clock would go on for a node that sleeps; 'pause' stops the process",
        Act.SlowMachine => "the nodes share the machine's processors, and nothing here takes them from one process",
        Act.KillAgent => "no agent is known to run when the step comes",
        Act.SlowDisk => "the nodes share the machine's disk, and nothing here makes one of them slow",
        Act.FillDisk => "the nodes share the machine's disk, and no one of them can fill it alone",
        Act.BreakDisk => "it needs a block device of its own for each node, and the kernel's device mapper to break it",
        Act.DamageStore => "nothing here damages the file of a node; the tests of the store do, byte for byte",
        Act.BlockAgent => "no process here is deaf to the signal that ends it; 'how: hang' can be done",
        Act.BreakAgentProcess => "the agents of a lab always start, describe themselves and report what they have done",
        Act.OtherSites or Act.CopyCluster => "a lab has one cluster",
        Act.ChangeGroups => GroupChange.UnsupportedMessage,
        Act.BreakDatabase => "only a simulated database has these faults",
        Act.OrderDatabase => "a lab runs no PostgreSQL; the tests of 'ocf database' do",
        Act.RotateKey => "the lab writes one key into all its files; the tests of 'ocf config' rotate real ones",
        Act.RemoveNode => "the lab judges by a fixed set of nodes; the tests of 'ocf config' add and remove real ones",
        _ => null,
    };

    /// <summary>Returns why the lab cannot do each action of a verb, with null for those that it can do.</summary>
    private static IEnumerable<string?> FindReasonsAgainst(Verb verb, Scenario scenario, bool isComparison)
    {
        if (verb is FailWitness fail) return [LabWitnesses.WhyUnsupported(fail.Fault, scenario.Cluster)];
        if (verb is Reconfigure { Change.Tickets: not null }) return [WhyUnsupported(Act.OtherSites)];

        return verb.RequiredOperations.Where(act => !isComparison || act != Act.ChangeGroups).Select(WhyUnsupported);
    }
}
