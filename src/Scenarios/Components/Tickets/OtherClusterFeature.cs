namespace Ocf.Scenarios;

/// <summary>
/// The swarm feature that simulates the site <c>south</c> as a whole cluster, with its own faults. That site competes
/// with the scenario's own cluster for the ticket <c>geo</c>. Runs without this feature use a simplified model of the
/// other site, which always has the slowest clock and the slowest stop.
/// </summary>
internal static class OtherClusterFeature
{
    private const string Timeouts = "monitor: 3s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s";

    /// <summary>
    /// Generates a site's resources and constraints: <c>leased</c> needs the ticket, and <c>front</c> starts after it.
    /// </summary>
    public static (string[] Resources, string[] Constraints) DrawService(ScenarioDraft draft)
    {
        var isPromotable = draft.ChooseOneOf("plain", "promotable") != "plain";
        const string plainAgent = "agent: 'ocf:heartbeat:Dummy'";
        const string promotableAgent = "agent: 'ocf:pacemaker:Stateful', clone: {promotable: true}";
        return (
            [$"id: leased, {(isPromotable ? promotableAgent : plainAgent)}, {Timeouts}",
                $"id: front, {plainAgent}, {Timeouts}"],
            [
                $"order: {(isPromotable ? "promote" : "start")} leased then start front",
                isPromotable ? "ticket: promoted leased needs geo, loss-policy: demote" : "ticket: leased needs geo",
            ]);
    }

    /// <summary>
    /// Adds the cluster <c>south</c> to the scenario, with one to three nodes, and the steps that inject its faults.
    /// </summary>
    public static void Add(ScenarioDraft draft)
    {
        var nodes = draft.ChooseOneOf("s1", "s1 s2", "s1 s2 s3", "s1 s2 s3").Split(' ');
        // On average, one node in three gets a clock that runs 9% slow.
        var nodeEntries = nodes.Select(node => $"{node}: {{{draft.ChooseOneOf("", "", "clock: {drift: -90000ppm}")}}}");
        var (resources, constraints) = DrawService(draft);
        draft.SetIfAbsent(
            "other-cluster",
            $"{{name: south, nodes: {{{string.Join(", ", nodeEntries)}}}, {DrawFencing(nodes, draft)}, "
            + $"resources: {FormatMappings(resources)}, constraints: {FormatMappings(constraints)}}}");
        draft.AddStep("at: 4s, for: 40s, other-site: {chaos: {mean-gap: 5s}}");

        // Add longer faults, because the swarm's own are too short for a lease to pass to another site.
        for (var i = 0; i < 2; i++)
        {
            // "dc" selects whichever node is the coordinator.
            var node = draft.ChooseOneOf(draft.ChooseOneOf(nodes), "dc");
            var duration = "for: 15s..70s";
            draft.AddStep("at: 4s..40s, " + draft.ChooseOneOf(
                "other-site: {grant: {ticket: geo}}",
                $"{duration}, other-site: {{unplug: {node}}}",
                $"{duration}, other-site: {{pause: {node}}}",
                $"{duration}, other-site: {{disk: {{node: {node}, how: stall}}}}",
                $"{duration}, other-site: {{fail-witness: {{how: cut, from: {node}}}}}",
                $"other-site: {{{draft.ChooseOneOf("kill", "crash")}: {{node: all, down-for: 100ms..20s}}}}"));
        }
    }

    /// <summary>
    /// Generates the YAML entries for fencing, with a device that suits the number of nodes. Two nodes also get
    /// two-node quorum, and a delay that decides their fencing race.
    /// </summary>
    private static string DrawFencing(string[] nodes, ScenarioDraft draft)
    {
        const string powerDevice = "id: pdu, agent: 'sim:power-switch'";
        const string storageDevice = "id: san, agent: fence_scsi";
        const string watchdogDevice = "id: dog, agent: fence_watchdog, timeout: 12s";
        return nodes.Length switch
        {
            2 =>
                $"quorum: {{two-node: true}}, fencing: "
                + $"[{{{draft.ChooseOneOf(powerDevice, powerDevice, storageDevice)}, "
                + $"delay: {{s1: 6s}}}}]",
            3 => $"fencing: [{{{draft.ChooseOneOf(powerDevice, storageDevice, watchdogDevice)}}}]",
            _ => $"fencing: [{{{powerDevice}}}]",
        };
    }

    /// <summary>Formats the items as a YAML list of mappings, as in <c>[{id: a}, {id: b}]</c>.</summary>
    private static string FormatMappings(string[] items) =>
        $"[{string.Join(", ", items.Select(each => $"{{{each}}}"))}]";
}
