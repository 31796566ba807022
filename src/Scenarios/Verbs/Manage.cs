using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>A verb that undoes an <see cref="Unmanage"/>, or overrides <c>is-managed: false</c>.</summary>
internal sealed record Manage(int Group) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "manage", VerbFamily.Operator,
        """
        description: An operator lets the cluster start and stop a resource or group again.
        $ref: "#/definitions/id"
        examples:
          - vip
        """,
        (reading, value) => reading.Group(value) is { } group ? new Manage(group) : null)
    {
        Role = VerbRole.Cure,
        Faults =
        [
            ChaosKind.OfCommand(
                "manage", "An operator manages a resource again early.", ChaosNeeds.ManagedGroups,
                verb => verb is Manage, draw => new Manage(draw.ManagedGroup), isUndone: false),
        ],
    };

    public override VerbKind Kind => Word;

    internal override IReadOnlyList<Act> Needs => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => MappingBuilder.Word(steps.Cluster.Groups[Group].Id);

    internal override Action Do(IStage stage)
    {
        stage.Report(Unmanage.Word.Name, node: null, $"{stage.Cluster.Groups[Group].Id} is managed again");
        stage.Acts.Command(OperatorAction.Manage, node: default, Group);
        return Nothing;
    }
}
