using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>A verb that injects a fault into an arbiter, a quorum disk or the heuristics.</summary>
internal sealed record FailWitness(WitnessFault Fault) : DirectVerb
{
    private static readonly (string Word, WitnessFaultKind Value)[] Kinds =
    [
        ("down", WitnessFaultKind.Down), ("hang", WitnessFaultKind.Hang), ("cut", WitnessFaultKind.Cut),
        ("slow", WitnessFaultKind.Slow), ("crash-on-write", WitnessFaultKind.CrashOnWrite),
        ("wipe", WitnessFaultKind.Wipe), ("heuristics", WitnessFaultKind.Heuristics),
    ];

    /// <summary>The nodes that the fault affects.</summary>
    public NodeSelector From { get; init; } = NodeSelector.All;

    internal static VerbKind Word { get; } = new(
        "fail-witness", VerbFamily.Outside,
        """
        description: An arbiter or a quorum disk has a fault. Partitions between nodes do not affect either.
        type: object
        additionalProperties: false
        properties:
          how:
            enum: [down, hang, cut, slow, crash-on-write, wipe, heuristics]
            description: The kind of the fault.
            default: down
            enumDescriptions:
              - The arbiter crashes, and starts again when the fault ends. A disk answers with errors.
              - Requests wait, and are carried out when the fault ends, even if they have timed out.
              - Requests and answers are lost.
              - Requests and answers are delayed.
              - >-
                The arbiter restarts between each write and its answer. A disk reports an error for each
                write that it has carried out.
              - The arbiter restarts with an empty store. A disk is initialised again.
              - The heuristics fail.
          name:
            type: string
            description: The host of an arbiter, or the path of a disk. The default is all of them.
          from:
            $ref: "#/definitions/nodes"
            description: The affected nodes, for hang, cut, slow and heuristics. The default is all nodes.
          takes: {$ref: "#/definitions/span", description: The delay in each direction; required for slow.}
          for: {$ref: "#/definitions/span", description: The fault ends after this time.}
        examples:
          - {how: down, for: 5s}
          - {how: cut, from: n1}
        """,
        Read)
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            Generated("witness-down", "The arbiter or a quorum disk is down.", weight: 3, WitnessFaultKind.Down),
            Generated("witness-hang", "The arbiter or a quorum disk hangs.", weight: 2, WitnessFaultKind.Hang),
            Generated(
                "witness-cut", "Nodes do not reach the arbiter or a quorum disk.", weight: 4, WitnessFaultKind.Cut),
            Generated("witness-slow", "The arbiter or a quorum disk is slow.", weight: 3, WitnessFaultKind.Slow),
            Generated("witness-crash-on-write", "The arbiter or a quorum disk writes, and fails to answer.", weight: 2,
                WitnessFaultKind.CrashOnWrite),
            Generated(
                "witness-wipe", "The arbiter or a quorum disk loses its votes.", weight: 1, WitnessFaultKind.Wipe),
            Generated("heuristics-fail", "The heuristics of some nodes fail.", weight: 2, WitnessFaultKind.Heuristics),
        ],
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Fault.How == WitnessFaultKind.Wipe ? Lasting.AtOnce : Lasting.UntilEnded;

    internal override FailureDomain Domain =>
        Fault.How is WitnessFaultKind.Down or WitnessFaultKind.Hang or WitnessFaultKind.Cut
            ? FailureDomain.OfSharedPart(From)
            : base.Domain;

    internal override IReadOnlyList<Act> Needs => [Act.BreakWitness];

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder()
        .Add("how", Words.Of(Kinds, Fault.How))
        .AddUnless(Fault.Name == "", "name", Fault.Name)
        .Add("from", From == NodeSelector.All ? null : steps.Nodes.Write(From))
        .AddSpan("takes", Fault.Takes)
        .Mapping;

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) =>
        From == NodeSelector.All ? [this] : [this with { From = choose.Any(From) }];

    internal override Action Do(IStage stage)
    {
        var fault = From == NodeSelector.All ? Fault : Fault with { From = From.Named };
        var subject = fault.Name == "" ? "the witness" : $"the witness {fault.Name}";
        var text = fault.How switch
        {
            WitnessFaultKind.Down => $"{subject} is down",
            WitnessFaultKind.Hang => $"{subject} hangs",
            WitnessFaultKind.Cut => $"{subject} is unreachable",
            WitnessFaultKind.Slow => $"{subject} is slow",
            WitnessFaultKind.CrashOnWrite => $"{subject} fails after each write",
            WitnessFaultKind.Wipe => $"{subject} loses its store",
            _ => "the heuristics fail",
        };
        if (fault.From is { } nodes) text += $" for {stage.Cluster.NamesOf(nodes)}";
        stage.Report(Kind.Name, node: null, text);
        var end = stage.Acts.BreakWitness(fault);
        return () =>
        {
            end();
            stage.Report(node: null, new Healed($"this fault ends: {text}"));
        };
    }

    private static bool IsByNode(WitnessFaultKind how) =>
        how is WitnessFaultKind.Hang or WitnessFaultKind.Cut or WitnessFaultKind.Slow or WitnessFaultKind.Heuristics;

    private static string[] NamesIn(ClusterConfiguration cluster) =>
    [
        .. cluster.Quorum.Device is { } device ? [device.Arbiter.Host] : cluster.Quorum.Disk?.Devices ?? [],
        .. cluster.ArbitratedTickets.SelectMany(each => each.Arbiters).Select(each => each.Host),
    ];

    private static FailWitness? Read(VerbReading reading, YamlNode value)
    {
        if (reading.Mapping(value) is not { } fault) return null;
        reading.ReadFor(fault);
        var how = reading.Values.Word(fault.Get("how"), "'how'", WitnessFaultKind.Down, Kinds);
        var name = reading.Values.Scalar(fault.Get("name"), "'name'");
        var from = reading.Nodes(fault.Get("from"), "'from'");
        var takes = reading.ReadSlowDuration(fault, how == WitnessFaultKind.Slow, "'how: slow'");
        fault.Finish();
        if (from is not null && !IsByNode(how))
            reading.Error(value.Place, Codes.Contradiction, "'from' belongs to hang, cut, slow and heuristics only");
        if (how == WitnessFaultKind.Wipe && reading.For is not null)
            reading.Error(value.Place, Codes.Contradiction, "'how: wipe' cannot be undone; remove 'for'");

        // Accept any name if the cluster has no witness, because a later step may add one.
        if (name is not null && NamesIn(reading.Cluster) is [_, ..] known && !known.Contains(name.Value))
            reading.Error(
                name.Place, Codes.UnknownDevice,
                $"unknown witness '{name.Value}'.{Suggestion.Hint(name.Value, known, "witnesses")}");
        var read = new WitnessFault(how, name?.Value ?? "", Takes: how == WitnessFaultKind.Slow ? takes : null);
        return new FailWitness(read) { From = from ?? NodeSelector.All };
    }

    private static ChaosKind Generated(string name, string meaning, int weight, WitnessFaultKind how) => new(
        name, meaning, weight, ChaosNeeds.Witness, IsSafe: true, verb =>
            verb is FailWitness each && each.Fault.How == how,
        draw =>
        {
            // The empty name means all witnesses.
            var target = NamesIn(draw.Cluster) is [_, _, ..] names ? draw.OneOf<string>(["", .. names]) : "";
            var takes = how == WitnessFaultKind.Slow ? draw.UpTo(leastMs: 20, mostMs: 3_000) : null;
            var from = IsByNode(how) && draw.Between(0, 2) > 0 ? draw.Node : NodeSelector.All;
            return new ChaosDeed(
                new FailWitness(new WitnessFault(how, target, Takes: takes)) { From = from },
                how == WitnessFaultKind.Wipe ? null : draw.Lasts(leastMs: 300, mostMs: 25_000));
        });
}
