using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>A verb that runs a subcommand of <c>ocf database</c>, such as a restart, restore or upgrade.</summary>
/// <param name="Resource">Index in <c>ClusterConfiguration.Resources</c>.</param>
/// <param name="Goal">Null to cancel. The simulator fills in the time of a restore that has none.</param>
internal sealed record DatabaseVerb(int Resource, DatabaseGoal? Goal) : DirectVerb
{
    /// <summary>A sentinel for the cancel command, which has no goal.</summary>
    private static readonly DatabaseGoal CancelSentinel = new((DatabaseTask)(-1));

    private static readonly (string Word, DatabaseGoal Value)[] GoalNames =
    [
        ("restart", new(DatabaseTask.Restart)), ("restore", new(DatabaseTask.Restore)),
        ("restore-latest", new(DatabaseTask.Restore, DatabaseGoal.Latest)),
        ("undo-restore", DatabaseGoal.RestoreTo(RestoreTarget.SetAside)), ("upgrade", new(DatabaseTask.Upgrade)),
        ("undo-upgrade", new(DatabaseTask.Undo)), ("cancel", CancelSentinel),
    ];

    internal static VerbKind Definition { get; } = new(
        "database", VerbFamily.Operator,
        """
        description: An operator runs 'ocf database', and does not retry if it is refused. Only in the simulator.
        type: object
        required: [id, do]
        additionalProperties: false
        properties:
          id:
            $ref: "#/definitions/id"
            description: A resource with the agent ocf:ocf:postgresql. On any other the step has no effect.
          do:
            enum: [restart, restore, restore-latest, undo-restore, upgrade, undo-upgrade, cancel]
            description: The command.
            enumDescriptions:
              - >-
                The standbys restart, and one takes over. If the resource has the parameter 'settings', the database has
                unlogged rows. If 'settings' names max_connections, the primary restarts in place to lower that value.
              - The database goes back to when two thirds of its writes were done. Needs the parameter 'pgbackrest'.
              - The database is restored from the archive and from the WAL of one node. Also needs 'pgbackrest'.
              - The database goes back to the data from before the last restore.
              - The database is upgraded from version 15 to 16.
              - The database goes back to the data from before the upgrade.
              - The procedure that is under way ends.
        examples:
          - {id: vip, do: restart}
        """,
        Read);

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.OrderDatabase];

    private string Command => Array.Find(GoalNames, each => each.Value == (Goal ?? CancelSentinel)).Word;

    internal override YamlNode Write(StepWriter steps) =>
        new MappingBuilder().Add("id", steps.Cluster.Resources[Resource].Id).Add("do", Command).Mapping;

    internal override Action Execute(IScenarioHost host)
    {
        host.Report(
            Kind.Name, node: null, $"an operator runs 'database {Command} {host.Cluster.Resources[Resource].Id}'");
        host.Injector.SetDatabaseGoal(Resource, Goal);
        return NoUndo;
    }

    private static DatabaseVerb? Read(VerbParseContext reading, YamlNode value)
    {
        if (reading.ReadMapping(value) is not { } step) return null;
        var resource = reading.ResolveResource(step.Require("id"));
        var goal = reading.Values.Word(step.Require("do"), "'do'", CancelSentinel, GoalNames);
        step.Finish();
        return resource is { } resourceIndex
            ? new DatabaseVerb(resourceIndex, goal == CancelSentinel ? null : goal)
            : null;
    }
}
