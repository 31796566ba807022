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
          Installs the newest release of Ocf. The node runs it from its next start, so add a restart step afterwards.
          In a scenario with this verb, all nodes begin with an earlier release, which protocol-levels selects.
          In the lab, the first such run builds that release from a commit in the repository's history.
        $ref: "#/definitions/nodes"
        examples: [n1, all]
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new Upgrade(nodes) : null);

    public override VerbKind Kind => Definition;

    /// <summary>
    /// Whether the scenario contains an upgrade step, in which case its nodes begin with an earlier release.
    /// </summary>
    public static bool IsIn(Scenario scenario) =>
        scenario.Steps.Any(step => step.Verb.GetParts(scenario.Cluster).OfType<Upgrade>().Any());

    /// <summary>
    /// Returns the highest protocol level that a node supports before its upgrade (<c>Oldest</c>) and after it
    /// (<c>Newest</c>).
    /// </summary>
    internal static LevelRange GetProtocolLevels(Scenario scenario)
    {
        if (scenario.ProtocolLevels is { } configuredLevels) return configuredLevels;

        // This default does not follow the releases, because the claims in scenario files refer to levels by number.
        if (IsIn(scenario)) return new(Oldest: 1, Newest: 2);
        return new(ProtocolLevel.Newest, ProtocolLevel.Newest);
    }

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Upgrade];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Upgrade(resolver.ResolveAny(Nodes))];

    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in Nodes.Named)
        {
            host.Report("upgrade", node, "gets the newest release, for its next start");
            host.Injector.Upgrade(node);
        }

        return NoUndo;
    }
}
