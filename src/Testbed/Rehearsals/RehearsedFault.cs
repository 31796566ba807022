using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>Something that happens to a service, or to the node on which it runs.</summary>
/// <param name="Name">For file names.</param>
/// <param name="Title">What happens, in the table of the report.</param>
/// <param name="Steps">
/// Steps of a scenario. WHEN stands for the time, HOME for the node of the service, PART for its last resource, and
/// HANG for <see cref="HangIn"/>.
/// </param>
/// <param name="Why">Why a service may stay down then.</param>
/// <param name="Cure">What would spare the users of the service that.</param>
internal sealed record RehearsedFault(string Name, string Title, string Steps, string Why, string Cure)
{
    /// <summary>A longer interval than that is worth a remark.</summary>
    private static readonly TimeSpan UsualMonitor = TimeSpan.FromSeconds(10);

    /// <summary>More devices than that are alike.</summary>
    private const int MostDevices = 4;

    private const string LostNode = "Nothing starts it elsewhere before the lost node is known to be off.";

    private const string AnotherDevice =
        "Give each node a second fence device that works without the first one and without the node's own power.";

    private const string WithoutDevice =
        "One device carries both the power and the fencing. Feed each node from two, in one level of "
        + "'fencing-topology' with another level behind it, or add 'fence_poison_pill'.";

    private const string LongTimeout =
        "The first fence device of the node does not answer then, and costs its whole 'timeout'. Shorten that, or put "
        + "a device first that works without the node's own power.";

    /// <summary>Management boards that get their power from the machine that they are to switch off.</summary>
    private static readonly string[] Boards =
        ["fence_ipmilan", "fence_idrac", "fence_ilo", "fence_drac", "fence_redfish", "fence_imm", "fence_rsa"];

    private static readonly RehearsedFault[] Usual =
    [
        new("power", "its node loses power", "- {at: WHEN, id: fault, power-off: HOME}", LostNode, AnotherDevice),
        new("process", "the cluster process of its node dies", "- {at: WHEN, id: fault, kill: HOME}", LostNode,
            AnotherDevice),
        new("hang", "its node hangs for a minute", "- {at: WHEN, id: fault, HANG: {node: HOME, for: 60s}}",
            LostNode, AnotherDevice),
        new("network", "its node loses the network",
            "- {at: WHEN, id: fault, drop: {from: HOME, to: all, both-ways: true}}", LostNode, AnotherDevice),
        new("death", "it dies", "- {at: WHEN, id: fault, fail-resource: {id: PART, node: HOME, how: die}}",
            "No node may run it after the failure.",
            "Give it a 'failure-timeout', so that a node may try again after some time."),
        new("stop", "it cannot be stopped",
            "- {at: 59s, fail-resource: {id: PART, action: stop}}\n  - {at: WHEN, id: fault, standby: HOME}",
            "What cannot be stopped may still run. Only fencing proves that it does not.", AnotherDevice),
        new("standby", "its node is put in standby", "- {at: WHEN, id: fault, standby: HOME}",
            "No other node may run it.", "Allow it on a second node."),
    ];

    private static readonly RehearsedFault Split = new(
        "split", "the network splits into halves", "- {at: WHEN, id: fault, partition: halves}", LostNode,
        AnotherDevice);

    private static readonly RehearsedFault Blackout = new(
        "blackout", "all nodes lose power for 10 s",
        "- {at: WHEN, id: fault, power-off: all}\n  - {after: 10s, power-on: all}",
        "The nodes did not all come back.", "Look at the run: this should not happen.");

    /// <summary>For a service that stays down.</summary>
    public (string Why, string Cure) AdviceFor(ResourceGroup service, ClusterConfiguration cluster) =>
        !Site.IsEmpty && new QuorumSurvey(cluster).IsConfined(service, Site)
            ? ("It may run only at the lost site.", "Allow it at another site, without a 'quorum-scope'.")
            : AdviceFor(service);

    private (string Why, string Cure) AdviceFor(ResourceGroup service) => (IsDeath, service.Members[^1]) switch
    {
        (true, { IsWatched: false }) => ("Nothing checks whether it still runs.", "Give it a 'monitor'."),
        (true, { OnFail.Monitor: OnFail.Ignore or OnFail.Block or OnFail.Stop }) =>
            ("Its 'on-fail' forbids a recovery.", "Choose 'restart', unless an operator is to look first."),
        (false, _) when service.Scores.Count(score => score >= 0) == 1 => (Usual[^1].Why, Usual[^1].Cure),
        _ => (Why, Cure),
    };

    /// <summary>What would bring the service back sooner; empty if nothing is known.</summary>
    /// <param name="fencing">How long the service has waited for fencing.</param>
    public string FasterFor(ResourceGroup service, ClusterConfiguration cluster, TimeSpan fencing)
    {
        if (Why == LostNode && cluster.Fencing.Any(device => device.Timeout <= fencing)) return LongTimeout;
        var monitor = service.Members[^1].Monitor;
        return IsDeath && monitor > UsualMonitor
            ? $"Its death is noticed by a 'monitor' every {Words.Exact(monitor)}. Shorten the interval."
            : "";
    }

    /// <summary>How long the fault may go without an effect.</summary>
    public TimeSpan Latency { get; private init; }

    private bool IsDeath => Name == "death";

    private bool IsNodeLoss => Name is "power" or "process" or "hang" or "network" or "stop";

    /// <summary>The nodes of the site that is lost; empty for other faults.</summary>
    private NodeSet Site { get; init; }

    /// <summary>What can happen in this cluster.</summary>
    public static IReadOnlyList<RehearsedFault> For(ClusterConfiguration cluster)
    {
        var quorum = new QuorumSurvey(cluster);
        var split = quorum.HasUndecidedTie ? Split.WithoutQuorum("Neither half has quorum.", quorum) : Split;
        var faults = new List<RehearsedFault>(cluster.AllNodes.Count > 1 ? [.. Usual, split] : Usual.Take(6));
        // A node that lost only its peers could still win the vote, and would count as serving.
        if (quorum.HasWitness)
            faults = faults.ConvertAll(each =>
                each.Name == "network" ? each with { Steps = "- {at: WHEN, id: fault, unplug: HOME}" } : each);
        if (quorum.CriticalNodes is [_, ..] critical)
        {
            var why = $"Without {string.Join(" or ", critical)} the other nodes have no quorum.";
            faults = faults.ConvertAll(each => each.IsNodeLoss ? each.WithoutQuorum(why, quorum) : each);
        }

        faults.Add(Blackout);
        faults.AddRange(quorum.Arbiters.Select((host, i) =>
            LossOfWitness($"arbiter-{i + 1}", "arbiter", host) with { Latency = quorum.LongestLease }));
        faults.AddRange(quorum.Disks.Select((path, i) => LossOfWitness($"disk-{i + 1}", "quorum disk", path)));
        faults.AddRange(quorum.Sites.Select(site => LossOfSite(site.Name, site.Nodes, cluster, quorum)));
        var shared = cluster.Fencing.Where(device => !IsBoard(device) && !device.IsKdump && !device.IsWatchdog);
        faults.AddRange(shared.Take(MostDevices).Select(device => FailureOf(device, cluster)));
        return faults;
    }

    /// <summary>The verb for a node that hangs. A suspended machine would stop its watchdog too.</summary>
    public static string HangIn(ClusterConfiguration cluster) =>
        cluster.Fencing.Any(device => device.IsWatchdog) ? "pause" : "suspend";

    /// <summary>A management board has no power when its node has none, and the site has its tickets.</summary>
    public static string InitialSteps(ClusterConfiguration cluster) => string.Concat(
        from device in cluster.Fencing
        where IsBoard(device)
        select $"  - {{at: 1s, fail-device: {{device: {device.Id}, how: board-dead}}}}\n") + string.Concat(
        from ticket in cluster.Tickets.Select(each => each.Ticket).Distinct()
        select $"  - {{at: 10s, grant: {{ticket: {ticket}}}}}\n");

    private RehearsedFault WithoutQuorum(string why, QuorumSurvey quorum) =>
        this with { Why = why, Cure = $"To keep quorum, {quorum.Remedy}." };

    /// <summary>Quorum outlasts its witness, so only a ticket can take a service down.</summary>
    private static RehearsedFault LossOfWitness(string name, string kind, string witness) => new(
        name, $"the {kind} {witness} is lost",
        $"- {{at: WHEN, id: fault, fail-witness: {{how: down, name: '{witness.Replace("'", "''")}'}}}}",
        "Its ticket expires without a majority of the arbiters.", "Give the ticket three arbiters at three sites.");

    /// <summary>A device that fences only nodes of the site stands there. A watchdog needs no answer.</summary>
    private static RehearsedFault LossOfSite(
        string site, NodeSet nodes, ClusterConfiguration cluster, QuorumSurvey quorum)
    {
        var devices = from device in cluster.Fencing
                      where nodes.Contains(device.Targets) && !device.IsWatchdog
                      select $"- {{at: 59s, fail-device: {{device: {device.Id}, how: hang}}}}\n  ";
        var names = string.Join(", ", nodes.Select(cluster.NameOf));
        var fault = new RehearsedFault(
            $"site-{site.Replace('/', '-')}", $"the site {site} is lost with its fence devices",
            $"{string.Concat(devices)}- {{at: WHEN, id: fault, power-off: [{names}]}}", LostNode,
            "Add 'fence_watchdog' as the last fence device: it needs no answer from a lost site.")
        {
            Site = nodes,
        };
        return quorum.Survives(nodes) ? fault : fault.WithoutQuorum("The other sites have no quorum.", quorum);
    }

    /// <summary>A machine with two power supplies survives the loss of one, but is harder to fence then.</summary>
    private static RehearsedFault FailureOf(FencingDevice device, ClusterConfiguration cluster)
    {
        var fails = $"- {{at: 59s, fail-device: {{device: {device.Id}, how: hang}}}}\n  ";
        return IsRedundantSupply(device, cluster)
            ? new($"hang-with-{device.Id}", $"{device.Id} fails, and then its node hangs",
                fails + "- {at: WHEN, id: fault, HANG: {node: HOME, for: 24h}}", LostNode, AnotherDevice)
            : new($"power-with-{device.Id}", $"{device.Id} fails, and its node loses power with it",
                fails + Usual[0].Steps, LostNode, WithoutDevice);
    }

    private static bool IsRedundantSupply(FencingDevice device, ClusterConfiguration cluster)
    {
        foreach (var node in device.Targets)
        foreach (var level in cluster.LevelsOf(node))
            if (level.Devices.Contains(device) && level.Devices.Count(IsSupply) < 2)
                return false;
        return IsSupply(device);
    }

    private static bool IsSupply(FencingDevice device) =>
        device is { LeavesPower: false, IsWatchdog: false } && !IsBoard(device);

    private static bool IsBoard(FencingDevice device) =>
        Boards.Any(board => device.Agent.StartsWith(board, StringComparison.Ordinal));
}
