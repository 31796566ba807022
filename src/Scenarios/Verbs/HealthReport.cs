using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A verb with which a client reports the health of a resource to its node, like <c>ocf resource report</c>.
/// </summary>
internal sealed record HealthReport(int Resource, NodeSelector Nodes, ResourceHealth Health) : DirectVerb
{
    private static readonly (string Word, ResourceHealth Value)[] Healths =
    [
        ("ok", ResourceHealth.Ok), ("degraded", ResourceHealth.Degraded), ("failed", ResourceHealth.Failed),
        ("failed-here", ResourceHealth.FailedHere),
    ];

    internal static VerbKind Word { get; } = new(
        "report", VerbFamily.Operator,
        """
        description: A client reports the health of a resource to its node.
        type: object
        required: [resource, node]
        additionalProperties: false
        properties:
          resource: {$ref: "#/definitions/id", description: A resource whose watch takes reports.}
          node: {$ref: "#/definitions/nodes", description: The nodes of the clients.}
          health:
            enum: [ok, degraded, failed, failed-here]
            default: failed
            description: How the resource is.
            enumDescriptions:
              - It works.
              - It works badly. Nothing is recovered.
              - It is recovered as after a failed monitor.
              - It is recovered on another node.
        examples:
          - {resource: vip, node: owner(vip), health: degraded}
        """,
        Read)
    {
        Faults =
        [
            ChaosKind.OfCommand(
                "report", "A client reports that a resource has failed.", ChaosNeeds.HealthReports,
                verb => verb is HealthReport, Draw, isUndone: false),
        ],
    };

    public override VerbKind Kind => Word;

    internal override IReadOnlyList<Act> Needs => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => steps.Node(Nodes)
        .Add("resource", steps.Cluster.Resources[Resource].Id)
        .Add("health", Words.Of(Healths, Health))
        .Mapping;

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [this with { Nodes = choose.Up(Nodes) }];

    internal override Action Do(IStage stage)
    {
        var id = stage.Cluster.Resources[Resource].Id;
        var health = Words.Of(Healths, Health);
        var command = $"report {id} {health}";
        foreach (var node in stage.Targets(Nodes, command))
        {
            if (!stage.IsReachable(node, command)) continue;
            stage.Report(Word.Name, node, $"gets the report '{health}' about {id}");
            stage.Acts.Ask(node, new ReportHealth(id, Token: 0, Health, Reason: "", Evidence: ""), answer =>
            {
                if (answer is HealthNoted { Outcome: not HealthOutcome.Accepted and var outcome })
                    stage.Report(node: null, CommandStory.NoEffect(command, WhyIgnored(outcome)));
            });
        }

        return Nothing;
    }

    private static string WhyIgnored(HealthOutcome outcome) => outcome switch
    {
        HealthOutcome.NotWatched => "the node is under maintenance",
        HealthOutcome.NotAllowed => "the resource takes no reports",
        _ => "the resource does not run on that node",
    };

    private static HealthReport Draw(ChaosDraw draw)
    {
        var resource = draw.OneOf<Resource>([.. draw.Cluster.Resources.Where(each => each.Watch.TakesReports)]).Index;
        var owner = new NodeSelector([new NodeChoice(ChoiceKind.AnyOwner, Nodes: default, resource)]);
        return new HealthReport(resource, owner, ResourceHealth.Failed);
    }

    private static Verb? Read(VerbReading reading, YamlNode value) => reading.Mapped(value, (nodes, given) =>
    {
        var health = reading.Values.Word(given.Get("health"), "'health'", ResourceHealth.Failed, Healths);
        return reading.Resource(given.Require("resource")) is { } found ? new HealthReport(found, nodes, health) : null;
    });
}
