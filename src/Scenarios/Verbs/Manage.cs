using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The scenario step <c>manage</c>: an operator lets the cluster start and stop a resource group again. It undoes an
/// <see cref="Unmanage"/>, or overrides <c>is-managed: false</c>.
/// </summary>
/// <param name="Group">The index of the group in the cluster's configuration.</param>
internal sealed record Manage(int Group) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "manage", VerbFamily.Operator,
        """
        description: An operator lets the cluster start and stop a resource or group again.
        $ref: "#/definitions/id"
        examples:
          - vip
        """,
        (parseContext, value) => parseContext.ResolveGroup(value) is { } group ? new Manage(group) : null)
    {
        Role = VerbRole.Cure,

        // How a swarm generates this step at random. "Early" means before an unmanage step would have ended by itself.
        Faults =
        [
            ChaosKind.ForCommand(
                "manage", "An operator manages a resource again early.", ChaosNeeds.ManagedGroups,
                verb => verb is Manage, draw => new Manage(draw.RandomManagedGroup), isUndone: false),
        ],
    };

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => MappingBuilder.CreateScalar(steps.Cluster.Groups[Group].Id);

    internal override Action Execute(IScenarioHost host)
    {
        host.Report(Unmanage.Definition.Name, node: null, $"{host.Cluster.Groups[Group].Id} is managed again");
        host.Injector.SendCommand(OperatorAction.Manage, node: default, Group);
        return NoUndo;
    }
}
