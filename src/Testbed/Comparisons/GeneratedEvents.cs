using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Generates a scenario for comparing Ocf with Pacemaker: random resources, one random event, and its repair.
/// </summary>
internal static class GeneratedEvents
{
    /// <summary>The step that lets the cluster settle, which ends a phase of the comparison.</summary>
    private const string WaitUntilStable = "wait: {until: stable, for: 3s}";

    /// <summary>Returns the YAML text of the scenario for a seed.</summary>
    public static string GenerateScenario(ulong seed)
    {
        var random = new RandomSource(new SeededChoices(seed), "comparison", owner: "");
        var resources = new GeneratedResources(random);
        var (summary, steps) = ChooseEvent(random, random.OneOf<GeneratedResources.Item>([.. resources.Items]));
        // Each step becomes a YAML mapping. The first waits for a stable cluster, and the others follow at once.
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
    private static (string Summary, string[] Steps) ChooseEvent(RandomSource random, GeneratedResources.Item item)
    {
        var id = random.OneOf<string>(item.Members);
        var node = random.OneOf("n1", "n1", "n2", "n3");
        var others = string.Join(", ", ((string[])["n1", "n2", "n3"]).Where(each => each != node));
        // The node that the event hits. The selectors owner(ID) and primary(ID) name the node that runs the resource,
        // or its promoted instance, when the step executes.
        var isPromotable = item.Shape == GeneratedResources.Shape.Promotable;
        var targetUnlessPromotable = item.IsClone ? node : $"owner({id})";
        var targetNode = isPromotable ? $"primary({id})" : targetUnlessPromotable;
        var failureMode = random.OneOf("hang", "fail");
        var cleanup = $"config: {{cleanup: {id}}}";
        var killResource = $"fail-resource: {{id: {id}, node: {targetNode}, how: die}}";
        var (upAction, downAction) = isPromotable && random.CoinFlip() ? ("promote", "demote") : ("start", "stop");
        return random.Below(14) switch
        {
            0 => ("A node goes into standby and back.", [$"standby: {targetNode}", WaitUntilStable, "unstandby: all"]),
            1 =>
                ("A node loses its power and returns.", [$"power-off: {targetNode}", WaitUntilStable, "power-on: all"]),
            2 or 3 => ("A node is isolated, and returns after its fencing.",
                [$"partition: [[{node}], [{others}]]", WaitUntilStable, "heal: all", "power-on: all"]),
            4 => ("All nodes are isolated.", ["partition: [[n1], [n2], [n3]]"]),
            5 => ("A node leaves and returns.", [$"leave: {node}", WaitUntilStable, $"restart: {node}"]),
            6 => ("The cluster processes of a node die.", [$"kill: {targetNode}", WaitUntilStable, "power-on: all"]),
            7 => ("A resource dies.", [killResource, WaitUntilStable, cleanup]),
            8 => ($"A monitor {failureMode}s.", [FailActionOnce("monitor"), WaitUntilStable, cleanup]),
            9 => ($"The action {upAction} {failureMode}s.",
                [FailActionOnce(upAction), killResource, WaitUntilStable, cleanup]),
            10 => ($"The action {downAction} {failureMode}s.",
                [FailActionOnce(downAction), $"ban: {{resource: {item.Id}, node: {targetNode}}}"]),
            11 => ("A resource is disabled and enabled.",
                [$"config: {{disable: {item.Id}}}", WaitUntilStable, $"config: {{enable: {item.Id}}}"]),
            12 => ("A resource is banned from its node for a while.",
                [$"ban: {{resource: {item.Id}, node: {targetNode}}}", WaitUntilStable, $"unmove: {item.Id}"]),
            _ => ("A parameter changes.", [$"edit: resource update {id} {random.OneOf("port", "reloadable")}=1"]),
        };

        string FailActionOnce(string action) =>
            $"fail-resource: {{id: {id}, node: {targetNode}, action: {action}, how: {failureMode}, count: 1}}";
    }
}
