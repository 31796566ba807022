using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A verb with which an operator undoes a <see cref="Move"/>, so that the scores alone place the group again.
/// </summary>
/// <param name="Group">Index in <c>ClusterConfiguration.Groups</c>.</param>
public sealed record Unmove(int Group) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "unmove", VerbFamily.Operator,
        """
        description: An operator withdraws the move and the bans of a resource. The scores decide again.
        $ref: "#/definitions/id"
        examples:
          - vip
        """,
        (reading, value) => reading.ResolveGroup(value) is { } group ? new Unmove(group) : null)
    {
        Role = VerbRole.Cure,
    };

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => MappingBuilder.CreateScalar(steps.Cluster.Groups[Group].Id);

    internal override Action Execute(IScenarioHost host)
    {
        host.Report("unmove", node: null, $"{host.Cluster.Groups[Group].Id} may go where its scores say");
        host.Injector.SendCommand(OperatorAction.Unmove, node: default, Group);
        return NoUndo;
    }
}
