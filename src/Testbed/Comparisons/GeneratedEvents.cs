using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Generates a scenario for comparing Ocf with Pacemaker: random resources, one random event, and its repair.
/// </summary>
internal static class GeneratedEvents
{
    /// <summary>The step that lets the cluster settle, which ends a phase of the comparison.</summary>
    private const string Rest = "wait: {until: stable, for: 3s}";

    /// <summary>Returns the YAML text of the scenario for a seed.</summary>
    public static string Write(ulong seed)
    {
        var random = new RandomSource(new SeededChoices(seed), "comparison", owner: "");
        var resources = new GeneratedResources(random);
        var (summary, steps) = Draw(random, random.OneOf<GeneratedResources.Item>([.. resources.Items]));
        var lines = steps.Select((step, i) => $"{{{(i == 0 ? "when: stable" : "after: 0s")}, {step}}}");
        // The stickiness is never 0, because Ocf treats 0 as 1 and would break ties differently.
        return $$"""
            ocf: 1
            name: generated-{{seed}}
            summary: {{summary}}
            limit: 3m

            cluster:
              nodes: [n1, n2, n3]
              timing: {token: 3s}
              properties:
                resource-stickiness: {{random.OneOf(1, 256, 256)}}
                no-quorum-policy: {{random.OneOf("stop", "stop", "demote", "freeze")}}
              fencing:
                - {id: pdu, agent: "sim:power-switch", off-takes: 2s}
              resources:
                - {{string.Join("\n    - ", resources.Resources)}}
              constraints:
                - {{string.Join("\n    - ", resources.Constraints)}}

            steps:
              - {{string.Join("\n  - ", lines)}}

            expect:
              sometimes:
                - {id: started, that: "active({{resources.Items[0].Id}}) > 0"}

            """;
    }

    /// <summary>Chooses a random event for the item. Returns its description, and its scenario steps as YAML.</summary>
    private static (string Summary, string[] Steps) Draw(RandomSource random, GeneratedResources.Item item)
    {
        var id = random.OneOf<string>(item.Members);
        var node = random.OneOf("n1", "n1", "n2", "n3");
        var others = string.Join(", ", ((string[])["n1", "n2", "n3"]).Where(each => each != node));
        var hasRoles = item.Shape == GeneratedResources.Shape.Promotable;
        var ordinaryHost = item.IsClone ? node : $"owner({id})";
        var host = hasRoles ? $"primary({id})" : ordinaryHost;
        var how = random.OneOf("hang", "fail");
        var cleanup = $"config: {{cleanup: {id}}}";
        var die = $"fail-resource: {{id: {id}, node: {host}, how: die}}";
        var (up, down) = hasRoles && random.CoinFlip() ? ("promote", "demote") : ("start", "stop");
        return random.Below(14) switch
        {
            0 => ("A node goes into standby and back.", [$"standby: {host}", Rest, "unstandby: all"]),
            1 => ("A node loses its power and returns.", [$"power-off: {host}", Rest, "power-on: all"]),
            2 or 3 => ("A node is isolated, and returns after its fencing.",
                [$"partition: [[{node}], [{others}]]", Rest, "heal: all", "power-on: all"]),
            4 => ("All nodes are isolated.", ["partition: [[n1], [n2], [n3]]"]),
            5 => ("A node leaves and returns.", [$"leave: {node}", Rest, $"restart: {node}"]),
            6 => ("The cluster processes of a node die.", [$"kill: {host}", Rest, "power-on: all"]),
            7 => ("A resource dies.", [die, Rest, cleanup]),
            8 => ($"A monitor {how}s.", [Fault("monitor"), Rest, cleanup]),
            9 => ($"The action {up} {how}s.", [Fault(up), die, Rest, cleanup]),
            10 => ($"The action {down} {how}s.", [Fault(down), $"ban: {{resource: {item.Id}, node: {host}}}"]),
            11 => ("A resource is disabled and enabled.",
                [$"config: {{disable: {item.Id}}}", Rest, $"config: {{enable: {item.Id}}}"]),
            12 => ("A resource is banned from its node for a while.",
                [$"ban: {{resource: {item.Id}, node: {host}}}", Rest, $"unmove: {item.Id}"]),
            _ => ("A parameter changes.", [$"edit: resource update {id} {random.OneOf("port", "reloadable")}=1"]),
        };

        string Fault(string action) =>
            $"fail-resource: {{id: {id}, node: {host}, action: {action}, how: {how}, count: 1}}";
    }
}
