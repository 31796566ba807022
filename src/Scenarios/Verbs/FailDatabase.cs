namespace Ocf.Scenarios;

/// <summary>
/// The scenario step <c>fail-database</c>, which injects a fault into copies of a database that Ocf's PostgreSQL agent
/// manages. The machine and the agent keep working.
/// </summary>
/// <param name="Resource">Index in <c>ClusterConfiguration.Resources</c>.</param>
internal sealed record FailDatabase(int Resource, NodeSelector Nodes, DatabaseFault Fault) : DirectVerb
{
    public static readonly (string Word, DatabaseFault Value)[] FaultNames =
    [
        ("refuses-sessions", DatabaseFault.RefusesSessions), ("ignores-reload", DatabaseFault.IgnoresReload),
        ("replay-hangs", DatabaseFault.ReplayHangs), ("replay-stalls", DatabaseFault.ReplayStalls),
        ("cannot-flush", DatabaseFault.CannotFlush), ("loses-tablespace", DatabaseFault.LosesTablespace),
        ("rolled-back", DatabaseFault.RolledBack), ("disk-full", DatabaseFault.DiskFull),
        ("archive-fails", DatabaseFault.ArchiveFails),
    ];

    internal static VerbKind Definition { get; } = new(
        "fail-database", VerbFamily.Outside,
        """
        description: A copy of a database has a fault until the step's 'for' time ends. Only in the simulator.
        type: object
        required: [id, how]
        additionalProperties: false
        properties:
          id:
            $ref: "#/definitions/id"
            description: A resource with the agent ocf:ocf:postgresql. On any other the step has no effect.
          node:
            $ref: "#/definitions/nodes"
            description: The nodes that are affected. The default is all nodes.
          how:
            enum:
              - refuses-sessions
              - ignores-reload
              - replay-hangs
              - replay-stalls
              - cannot-flush
              - loses-tablespace
              - rolled-back
              - disk-full
              - archive-fails
            description: The kind of the fault.
            enumDescriptions:
              - As a standby, the copy admits no session. It can stream and be promoted, but sends no WAL.
              - The server ignores changes of its upstream server and of its synchronous standbys.
              - A standby replays nothing until it is restarted.
              - A standby replays nothing, and after a restart admits no session either.
              - The copy cannot write WAL to its disk.
              - A tablespace is missing. A standby that runs meanwhile has useless data afterwards.
              - The server dies once, and its data is replaced by a backup older than any state that the copy reported.
              - Its data disk is full. A primary takes no writes, and a standby replays nothing.
              - As the primary it archives nothing, so only the copies have the newest WAL.
        examples:
          - {id: vip, node: n2, how: refuses-sessions}
        """,
        Read)
    {
        // The step may have a 'for' time, after which the fault ends.
        For = UseOfFor.Allowed,
    };

    public override VerbKind Kind => Definition;

    /// <summary>A rollback happens once. Every other fault lasts until the step ends it.</summary>
    public override Lasting Lasts => Fault == DatabaseFault.RolledBack ? Lasting.AtOnce : Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.BreakDatabase];

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder()
        .Add("id", steps.Cluster.Resources[Resource].Id)
        .Add("node", steps.Nodes.Write(Nodes))
        .Add("how", Words.Of(FaultNames, Fault))
        .Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveRunning(Nodes) }];

    /// <summary>
    /// Returns false if the resource is not a database. Otherwise returns null, which leaves the answer to the caller's
    /// default rule.
    /// </summary>
    internal override bool? HasEffectOn(IFacts facts) =>
        facts is ITruth truth && !truth.Cluster.Resources[Resource].IsDatabase ? false : null;

    /// <summary>Injects the fault, and returns the action that ends it.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        var description = $"the fault {Words.Of(FaultNames, Fault)} of {host.Cluster.Resources[Resource].Id}";
        if (host.GetTargets(Nodes, description).IsEmpty) return NoUndo;
        host.Report(Kind.Name, node: null, $"{description} begins on {host.Cluster.NamesOf(Nodes.Named)}");
        var endFault = host.Injector.BreakDatabase(Nodes.Named, Resource, Fault);
        if (Lasts == Lasting.AtOnce) return NoUndo;
        return () =>
        {
            endFault();
            host.Report(node: null, new Healed($"{description} ends"));
        };
    }

    private static FailDatabase? Read(VerbParseContext context, YamlNode value)
    {
        if (context.ReadMapping(value) is not { } mapping) return null;
        var resource = context.ResolveResource(mapping.Require("id"));
        var nodes = context.ReadNodes(mapping.Get("node"), "'node'") ?? NodeSelector.All;
        var how = context.Values.Word(mapping.Require("how"), "'how'", DatabaseFault.RefusesSessions, FaultNames);
        mapping.Finish();
        return resource is { } resourceIndex ? new FailDatabase(resourceIndex, nodes, how) : null;
    }
}
