namespace Ocf.Scenarios;

/// <summary>A verb that cuts a machine's power, which ends all its processes and loses every unsynced write.</summary>
/// <param name="DownFor">
/// The time after which the machine boots again, or null to wait for a <see cref="PowerOn"/>.
/// </param>
/// <param name="LoseUnsynced">False keeps the unsynced writes, as a lucky disk cache does.</param>
/// <param name="BootsIn">
/// How long this boot takes, which lets it finish before the other nodes notice. Null for the default boot time.
/// </param>
public sealed record Crash(NodeSelector Nodes, SpanDistribution? DownFor, bool LoseUnsynced, SpanDistribution? BootsIn)
    : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "crash", VerbFamily.Machines,
        """
        description: >-
          The machine loses its power, all its processes and every write that was not synced. It boots after
          down-for, or by power-on.
        $ref: "#/definitions/target"
        examples:
          - {node: any, down-for: 10s..30s}
        """,
        (reading, value) => reading.ReadNodesOrMapping(value, (nodes, crash) => Read(reading, nodes, crash)))
    {
        For = UseOfFor.DownFor,
        Cures = ["restart", "power-on"],
        // The faults that a swarm can generate. Each has two functions: the first recognises a verb of that kind, and
        // the second generates one. "Between(0, 3) > 0" loses the unsynced writes three times in four.
        Faults =
        [
            new(
                "blackout",
                "Every machine loses its power at once and boots again.",
                Weight: 1,
                ChaosNeeds.Nodes,
                IsSafe: true,
                verb => verb is Crash { Nodes.Choices: [{ Kind: ChoiceKind.All }] },
                draw => new(new Crash(
                    NodeSelector.All,
                    draw.DownFor(leastMs: 500, mostMs: 8_000),
                    LoseUnsynced: true,
                    BootsIn: null), For: null)),
            new(
                "fast-reboot",
                "A machine reboots before the other nodes notice.",
                Weight: 4,
                ChaosNeeds.Nodes,
                IsSafe: true,
                verb => verb is Crash { BootsIn: not null },
                draw => new(
                    new Crash(
                        draw.Node,
                        draw.DownFor(leastMs: 50, mostMs: 500),
                        LoseUnsynced: draw.Between(0, 3) > 0,
                        draw.UpTo(leastMs: 100, mostMs: 2_000)), For: null)),
            new("crash", "A machine loses its power and boots again.", Weight: 8, ChaosNeeds.Nodes, IsSafe: true,
                verb => verb is Crash,
                draw => new(new Crash(
                    draw.Node,
                    draw.DownFor(leastMs: 500, mostMs: 20_000),
                    LoseUnsynced: draw.Between(0, 3) > 0,
                    BootsIn: null), For: null)),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilBoot;

    internal override FailureDomain Domain => FailureDomain.ForNodes(Nodes);

    internal override IReadOnlyList<Act> RequiredOperations => [Act.SwitchPower];

    internal override YamlNode Write(StepWriter steps) => steps.CreateNodeMapping(Nodes)
        .AddSpan("down-for", DownFor)
        .AddFlag("lose-unsynced", LoseUnsynced, defaultValue: true)
        .AddSpan("boots-in", BootsIn)
        .Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) => resolver.CreateVerbsWithDowntime(
        resolver.ResolvePowered(Nodes), DownFor, (nodes, downtime) => this with { Nodes = nodes, DownFor = downtime });

    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in Nodes.Named)
        {
            host.Injector.CutPower(node, "crashes", keepsUnsynced: !LoseUnsynced);
            if (DownFor is not { } downtime) continue;
            // Resolve has drawn a fixed downtime from the distribution, which First holds.
            host.Schedule(downtime.First, () =>
            {
                if (!host.Facts.HasPower(node)) host.Injector.PowerOn(node, BootsIn);
            });
        }

        return NoUndo;
    }

    private static Crash Read(VerbParseContext reading, NodeSelector nodes, MappingReader? crash)
    {
        var downFor = reading.ReadDownFor(crash);
        var loseUnsynced = reading.Values.Flag(crash?.Get("lose-unsynced"), "'lose-unsynced'", otherwise: true);
        var bootsIn = reading.Values.Span(crash?.Get("boots-in"), "'boots-in'");
        if (crash is not null && bootsIn is not null && downFor is null)
            reading.ReportError(
                crash.Mapping.Place,
                Codes.Contradiction,
                "'boots-in' needs 'down-for': else nothing boots the machine");
        return new Crash(nodes, downFor, loseUnsynced, bootsIn);
    }
}
