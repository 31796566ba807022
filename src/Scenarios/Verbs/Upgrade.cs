using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A verb that installs the newest release of Ocf. The cluster process keeps running the previous release until it is
/// restarted. In a scenario with this verb, all nodes begin with an earlier release.
/// </summary>
public sealed record Upgrade(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "upgrade", VerbFamily.Operator,
        """
        description: >-
          Installs the newest release of the program, which runs from the next start of the node on; for that, let
          a restart follow. All nodes of a scenario with this verb begin with an earlier release; protocol-levels says
          with which. In the lab that is a commit, which the first such run builds from the history of the repository.
        $ref: "#/definitions/nodes"
        examples: [n1, all]
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new Upgrade(nodes) : null);

    public override VerbKind Kind => Definition;

    /// <summary>Whether the nodes of a scenario begin with an earlier release.</summary>
    public static bool IsIn(Scenario scenario) =>
        scenario.Steps.Any(step => step.Verb.GetParts(scenario.Cluster).OfType<Upgrade>().Any());

    /// <summary>
    /// Returns the newest protocol level of a node before and after its upgrade. The default is fixed and does not
    /// follow the releases, because the claims in scenario files refer to levels by number.
    /// </summary>
    internal static LevelRange GetProtocolLevels(Scenario scenario) =>
        scenario.ProtocolLevels
            ?? (IsIn(scenario) ? new(Oldest: 1, Newest: 2) : new(ProtocolLevel.Newest, ProtocolLevel.Newest));

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Upgrade];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Upgrade(resolver.ResolveAny(Nodes))];

    internal override Action Execute(IScenarioHost stage)
    {
        foreach (var node in Nodes.Named)
        {
            stage.Report("upgrade", node, "gets the newest release, for its next start");
            stage.Injector.Upgrade(node);
        }

        return NoUndo;
    }
}
