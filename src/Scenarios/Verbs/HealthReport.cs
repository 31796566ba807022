using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A verb with which a client reports the health of a resource to its node, like <c>ocf resource report</c>.
/// </summary>
internal sealed record HealthReport(int Resource, NodeSelector Nodes, ResourceHealth Health) : DirectVerb
{
    private static readonly (string Word, ResourceHealth Value)[] HealthNames =
    [
        ("ok", ResourceHealth.Ok), ("degraded", ResourceHealth.Degraded), ("failed", ResourceHealth.Failed),
        ("failed-here", ResourceHealth.FailedHere),
    ];

    internal static VerbKind Definition { get; } = new(
        "report", VerbFamily.Operator,
        """
        description: A client reports the health of a resource to its node.
        type: object
        required: [resource, node]
        additionalProperties: false
        properties:
          resource: {$ref: "#/definitions/id", description: A resource whose 'watch' accepts health reports.}
          node: {$ref: "#/definitions/nodes", description: The nodes of the clients.}
          health:
            enum: [ok, degraded, failed, failed-here]
            default: failed
            description: The health that the client reports.
            enumDescriptions:
              - The resource works.
              - The resource works badly, and the cluster does not recover it.
              - The resource has failed, and the cluster recovers it as after a failed monitor.
              - The resource has failed on this node, and the cluster recovers it on another.
        examples:
          - {resource: vip, node: owner(vip), health: degraded}
        """,
        Read)
    {
        // How a swarm generates this verb at random.
        Faults =
        [
            ChaosKind.ForCommand(
                "report", "A client reports that a resource has failed.", ChaosNeeds.HealthReports,
                verb => verb is HealthReport, CreateRandom, isUndone: false),
        ],
    };

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => steps.CreateNodeMapping(Nodes)
        .Add("resource", steps.Cluster.Resources[Resource].Id)
        .Add("health", Words.Of(HealthNames, Health))
        .Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveRunning(Nodes) }];

    internal override Action Execute(IScenarioHost host)
    {
        var id = host.Cluster.Resources[Resource].Id;
        var health = Words.Of(HealthNames, Health);
        var command = $"report {id} {health}";
        foreach (var node in host.GetTargets(Nodes, command))
        {
            if (!host.CheckReachable(node, command)) continue;

            // stage.Report writes an entry to the run's timeline. The health report itself is the request below.
            host.Report(Definition.Name, node, $"gets the report '{health}' about {id}");
            host.Injector.SendRequest(node, new ReportHealth(id, Token: 0, Health, Reason: "", Evidence: ""), answer =>
            {
                if (answer is HealthNoted { Outcome: not HealthOutcome.Accepted and var outcome })
                    host.Report(node: null, CommandTimelineEntries.NoEffect(command, DescribeRejection(outcome)));
            });
        }

        return NoUndo;
    }

    private static string DescribeRejection(HealthOutcome outcome) => outcome switch
    {
        HealthOutcome.NotWatched => "the node is under maintenance",
        HealthOutcome.NotAllowed => "the resource takes no reports",
        _ => "the resource does not run on that node",
    };

    /// <summary>Creates a report that a random resource has failed, sent on a node that runs that resource.</summary>
    private static HealthReport CreateRandom(ChaosDraw draw)
    {
        var resource = draw.OneOf<Resource>([.. draw.Cluster.Resources.Where(each => each.Watch.TakesReports)]).Index;
        var owner = new NodeSelector([new NodeChoice(ChoiceKind.AnyOwner, Nodes: default, resource)]);
        return new HealthReport(resource, owner, ResourceHealth.Failed);
    }

    private static Verb? Read(VerbParseContext reading, YamlNode value) =>
        reading.ReadNodeMapping(value, (nodes, mapping) =>
        {
            var health = reading.Values.Word(mapping.Get("health"), "'health'", ResourceHealth.Failed, HealthNames);
            return reading.ResolveResource(mapping.Require("resource")) is { } index
                ? new HealthReport(index, nodes, health)
                : null;
        });
}
