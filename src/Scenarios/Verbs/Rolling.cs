using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A verb that runs a list of steps for one node after another. Each step starts as soon as the previous one is done: a
/// clean restart is done when the node is a member again, and a wait when its condition holds.
/// </summary>
/// <param name="Order">The order of the nodes, or empty for their order in the configuration.</param>
/// <param name="Nodes">The nodes to visit. Ignored if <paramref name="Order"/> is not empty.</param>
/// <param name="Each">The steps to run for each node.</param>
public sealed record Rolling(NodeSelector Nodes, IReadOnlyList<NodeSelector> Order, IReadOnlyList<Step> Each) : Verb
{
    internal static VerbKind Definition { get; } = new(
        "rolling", VerbFamily.Operator,
        """
        description: >-
          Runs the same steps for one node after another. Each step begins when the previous step is done: a
          restart when the node is a member again, a wait when its condition holds. A kill or a crash is done at once,
          so without after or a wait it hits all nodes together.
        type: object
        required: [each]
        additionalProperties: false
        properties:
          nodes:
            $ref: "#/definitions/nodes"
            description: The nodes in question. The default is all nodes.
          order:
            type: array
            description: The order of the nodes. The default is their order in the cluster.
          each:
            type: array
            minItems: 1
            items: {$ref: "#/definitions/step"}
            description: "The steps for each node: a verb, with after and for where needed."
        examples:
          - {each: [{restart: {node: $node, down-for: 5s}}, {wait: {until: member($node), within: 2m}}]}
        """,
        Read)
    {
        Role = VerbRole.Course, // The verb controls the flow of the run, and injects no fault itself.
        HoldsUp = true, // The scenario's next step waits until all nodes are done.
    };

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [];

    internal override IEnumerable<Verb> GetParts(ClusterConfiguration cluster) =>
        Each.SelectMany(step => step.Verb.GetParts(cluster));

    internal override YamlNode Write(StepWriter steps)
    {
        var mapping = new MappingBuilder().Add("nodes", steps.Nodes.Write(Nodes));
        if (Order.Count > 0)
            mapping.Add("order", new YamlSequence(Place: default, [.. Order.Select(steps.Nodes.Write)]));
        return mapping.Add("each", new YamlSequence(Place: default, [.. Each.Select(steps.WriteRollingStep)])).Mapping;
    }

    internal override void Run(StepExecution run, Action onDone)
    {
        var resolver = new NodeSelectorResolver(run.Host, run.RandomSource, loopNode: default);
        var nodes = new List<NodeId>();
        foreach (var selector in Order.Count > 0 ? Order : [Nodes])
            foreach (var node in resolver.ResolveAny(selector).Named)
                nodes.Add(node);
        RunStep(nodeIndex: 0, stepIndex: 0);

        void RunStep(int nodeIndex, int stepIndex)
        {
            if (stepIndex == Each.Count)
            {
                nodeIndex++;
                stepIndex = 0;
            }
            if (nodeIndex >= nodes.Count || Each.Count == 0)
            {
                onDone();
                return;
            }

            var step = Each[stepIndex];
            var delay = run.RandomSource.DrawTime(step.Trigger.After);
            run.Host.Schedule(
                delay,
                () => StepExecution.Start(
                    run.Host, step, run.RandomSource, nodes[nodeIndex], () => RunStep(nodeIndex, stepIndex + 1)));
        }
    }

    private static Rolling? Read(VerbParseContext reading, YamlNode value)
    {
        if (reading.InRolling)
            reading.ReportError(value.Place, Codes.Contradiction, "'rolling' cannot stand inside another 'rolling'");
        if (reading.InRolling || reading.ReadMapping(value) is not { } rolling) return null;
        var nodes = reading.ReadNodes(rolling.Get("nodes"), "'nodes'") ?? NodeSelector.All;
        var order = new List<NodeSelector>();
        foreach (var item in reading.Values.List(rolling.Get("order"), "'order'"))
            if (reading.ReadNodes(item, "'order'") is { } selector)
                order.Add(selector);
        var stepsYaml = rolling.Require("each");
        var steps = new StepReader(reading.Context).ReadRollingSteps(reading.Values.List(stepsYaml, "'each'"));
        if (stepsYaml is YamlSequence { Items.Count: 0 })
            reading.ReportError(stepsYaml.Place, Codes.WrongType, "'each' is empty: nothing is done to any node");
        rolling.Finish();
        return new Rolling(nodes, order, steps);
    }
}
