using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A verb with which an operator asks to promote another instance of a clone. The cluster may refuse, and the request
/// is not repeated.
/// </summary>
/// <param name="Command">Either a switchover or a forced promotion. This record implements both verbs.</param>
/// <param name="Group">Index in <c>ClusterConfiguration.Groups</c>.</param>
/// <param name="To">The target is the first of these nodes. If there is none, nothing happens.</param>
internal sealed record Switchover(OperatorAction Command, int Group, NodeSelector To) : DirectVerb
{
    public static VerbKind Definition { get; } = CreateVerbKind(
        OperatorAction.Switchover,
        "An operator makes a standby the primary, and leaves no constraint. A refusal is not repeated.");

    public static VerbKind ForcePromoteDefinition { get; } = CreateVerbKind(
        OperatorAction.ForcePromote,
        "An operator promotes a copy of a database that has no primary, and gives up the writes that it lacks.");

    public override VerbKind Kind => Command == OperatorAction.Switchover ? Definition : ForcePromoteDefinition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder()
        .Add("resource", steps.Cluster.Groups[Group].Id)
        .Add("to", steps.Nodes.Write(To))
        .Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { To = resolver.ResolveRunning(To) }];

    internal override Action Execute(IScenarioHost host)
    {
        var id = host.Cluster.Groups[Group].Id;
        if (host.GetTargets(To, $"{Kind.Name} {id}").IsEmpty) return NoUndo;
        host.Report(Kind.Name, To.Named.Lowest, $"is to be the primary of {id}");
        host.Injector.SendCommand(Command, To.Named.Lowest, Group);
        return NoUndo;
    }

    private static VerbKind CreateVerbKind(OperatorAction command, string description) => new(
        OperatorActionKind.Of(command).Word, VerbFamily.Operator,
        $$"""
        description: {{description}}
        type: object
        required: [resource, to]
        additionalProperties: false
        properties:
          resource:
            $ref: "#/definitions/id"
            description: A promotable clone.
          to:
            $ref: "#/definitions/nodes"
            description: The node to promote. If the value selects several nodes, the first is used.
        examples:
          - {resource: vip, to: n2}
        """,
        (reading, value) => Read(command, reading, value));

    private static Switchover? Read(OperatorAction command, VerbParseContext reading, YamlNode value)
    {
        if (reading.ReadMapping(value) is not { } step) return null;
        var group = reading.ResolveGroup(step.Require("resource"));
        var to = reading.ReadNodes(step.Require("to"), "'to'");
        step.Finish();
        return group is { } found && to is not null ? new Switchover(command, found, to) : null;
    }
}
