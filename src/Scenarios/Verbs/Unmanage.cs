using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A verb with which an operator makes a group unmanaged for the duration of <see cref="Step.For"/>. The cluster then
/// neither starts nor stops it.
/// </summary>
/// <param name="Group">Index in <c>ClusterConfiguration.Groups</c>.</param>
public sealed record Unmanage(int Group) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "unmanage", VerbFamily.Operator,
        """
        description: An operator takes a resource out of the hands of the cluster, which only watches it.
        $ref: "#/definitions/id"
        examples:
          - vip
        """,
        (reading, value) => reading.ResolveGroup(value) is { } group ? new Unmanage(group) : null)
    {
        // A scenario may give this verb a duration ('for'), and a swarm may draw it as a random fault.
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.ForCommand(
                "unmanage", "An operator unmanages a resource.", ChaosNeeds.ManagedGroups,
                verb => verb is Unmanage, draw => new Unmanage(draw.RandomManagedGroup)),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    public override bool IsEndedBy(Verb later) => later is Manage manage && manage.Group == Group;

    internal override YamlNode Write(StepWriter steps) => MappingBuilder.CreateScalar(steps.Cluster.Groups[Group].Id);

    /// <summary>Sends the command, and returns the action that undoes it when the duration is over.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        host.Report(Definition.Name, node: null, $"{host.Cluster.Groups[Group].Id} is unmanaged");
        host.Injector.SendCommand(OperatorAction.Unmanage, node: default, Group);
        return () => new Manage(Group).Execute(host);
    }
}
