using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>A verb that injects a fault into an arbiter, a quorum disk or the heuristics.</summary>
internal sealed record FailWitness(WitnessFault Fault) : DirectVerb
{
    private static readonly (string Word, WitnessFaultKind Value)[] KindNames =
    [
        ("down", WitnessFaultKind.Down), ("hang", WitnessFaultKind.Hang), ("cut", WitnessFaultKind.Cut),
        ("slow", WitnessFaultKind.Slow), ("crash-on-write", WitnessFaultKind.CrashOnWrite),
        ("wipe", WitnessFaultKind.Wipe), ("heuristics", WitnessFaultKind.Heuristics),
    ];

    /// <summary>The nodes that the fault affects.</summary>
    public NodeSelector From { get; init; } = NodeSelector.All;

    internal static VerbKind Definition { get; } = new(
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
            CreateFaultKind("witness-down", "The arbiter or a quorum disk is down.", weight: 3, WitnessFaultKind.Down),
            CreateFaultKind("witness-hang", "The arbiter or a quorum disk hangs.", weight: 2, WitnessFaultKind.Hang),
            CreateFaultKind(
                "witness-cut", "Nodes do not reach the arbiter or a quorum disk.", weight: 4, WitnessFaultKind.Cut),
            CreateFaultKind("witness-slow", "The arbiter or a quorum disk is slow.", weight: 3, WitnessFaultKind.Slow),
            CreateFaultKind(
                "witness-crash-on-write", "The arbiter or a quorum disk writes, and fails to answer.", weight: 2,
                WitnessFaultKind.CrashOnWrite),
            CreateFaultKind(
                "witness-wipe", "The arbiter or a quorum disk loses its votes.", weight: 1, WitnessFaultKind.Wipe),
            CreateFaultKind(
                "heuristics-fail", "The heuristics of some nodes fail.", weight: 2, WitnessFaultKind.Heuristics),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Fault.Kind == WitnessFaultKind.Wipe ? Lasting.AtOnce : Lasting.UntilEnded;

    internal override FailureDomain Domain =>
        Fault.Kind is WitnessFaultKind.Down or WitnessFaultKind.Hang or WitnessFaultKind.Cut
            ? FailureDomain.ForSharedComponent(From)
            : base.Domain;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.BreakWitness];

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder()
        .Add("how", Words.Of(KindNames, Fault.Kind))
        .AddUnless(Fault.Name == "", "name", Fault.Name)
        .Add("from", From == NodeSelector.All ? null : steps.Nodes.Write(From))
        .AddSpan("takes", Fault.Delay)
        .Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        From == NodeSelector.All ? [this] : [this with { From = resolver.ResolveAny(From) }];

    internal override Action Execute(IScenarioHost host)
    {
        var fault = From == NodeSelector.All ? Fault : Fault with { AffectedNodes = From.Named };
        var subject = fault.Name == "" ? "the witness" : $"the witness {fault.Name}";
        var text = fault.Kind switch
        {
            WitnessFaultKind.Down => $"{subject} is down",
            WitnessFaultKind.Hang => $"{subject} hangs",
            WitnessFaultKind.Cut => $"{subject} is unreachable",
            WitnessFaultKind.Slow => $"{subject} is slow",
            WitnessFaultKind.CrashOnWrite => $"{subject} fails after each write",
            WitnessFaultKind.Wipe => $"{subject} loses its store",
            _ => "the heuristics fail",
        };
        if (fault.AffectedNodes is { } nodes) text += $" for {host.Cluster.NamesOf(nodes)}";
        host.Report(Kind.Name, node: null, text);
        var endFault = host.Injector.BreakWitness(fault);
        return () =>
        {
            endFault();
            host.Report(node: null, new Healed($"this fault ends: {text}"));
        };
    }

    /// <summary>Whether the fault can be limited to some nodes with <c>from</c>.</summary>
    private static bool CanTargetNodes(WitnessFaultKind faultKind) =>
        faultKind is WitnessFaultKind.Hang or WitnessFaultKind.Cut or WitnessFaultKind.Slow
            or WitnessFaultKind.Heuristics;

    /// <summary>Returns the quorum arbiter's host or the quorum disks' paths, and the tickets' arbiters.</summary>
    private static string[] GetWitnessNames(ClusterConfiguration cluster) =>
    [
        .. cluster.Quorum.Device is { } device ? [device.Arbiter.Host] : cluster.Quorum.Disk?.Devices ?? [],
        .. cluster.ArbitratedTickets.SelectMany(each => each.Arbiters).Select(each => each.Host),
    ];

    private static FailWitness? Read(VerbParseContext context, YamlNode value)
    {
        if (context.ReadMapping(value) is not { } fault) return null;
        context.ReadFor(fault);
        var faultKind = context.Values.Word(fault.Get("how"), "'how'", WitnessFaultKind.Down, KindNames);
        var name = context.Values.Scalar(fault.Get("name"), "'name'");
        var from = context.ReadNodes(fault.Get("from"), "'from'");
        var delay = context.ReadSlowDuration(fault, faultKind == WitnessFaultKind.Slow, "'how: slow'");
        fault.Finish();
        if (from is not null && !CanTargetNodes(faultKind))
            context.ReportError(
                value.Place, Codes.Contradiction, "'from' belongs to hang, cut, slow and heuristics only");
        if (faultKind == WitnessFaultKind.Wipe && context.Duration is not null)
            context.ReportError(value.Place, Codes.Contradiction, "'how: wipe' cannot be undone; remove 'for'");

        // Accept any name if the cluster has no witness, because a later step may add one.
        if (name is not null && GetWitnessNames(context.Cluster) is [_, ..] witnessNames
            && !witnessNames.Contains(name.Value))
            context.ReportError(
                name.Place, Codes.UnknownDevice,
                $"unknown witness '{name.Value}'.{Suggestion.Hint(name.Value, witnessNames, "witnesses")}");
        var witnessFault =
            new WitnessFault(faultKind, name?.Value ?? "", Delay: faultKind == WitnessFaultKind.Slow ? delay : null);
        return new FailWitness(witnessFault) { From = from ?? NodeSelector.All };
    }

    /// <summary>Defines a kind of fault for swarms: how to recognize its verb, and how to draw one at random.</summary>
    private static ChaosKind CreateFaultKind(string name, string description, int weight, WitnessFaultKind faultKind) =>
        new(
            name, description, weight, ChaosNeeds.Witness, IsSafe: true,
            verb => verb is FailWitness failWitness && failWitness.Fault.Kind == faultKind,
            draw =>
            {
                // With several witnesses, hit one of them or all. The empty name stands for all.
                var target =
                    GetWitnessNames(draw.Cluster) is [_, _, ..] names ? draw.OneOf<string>(["", .. names]) : "";
                var delay = faultKind == WitnessFaultKind.Slow ? draw.UpTo(leastMs: 20, mostMs: 3_000) : null;

                // Where possible, two faults in three affect only one node.
                var from = CanTargetNodes(faultKind) && draw.Between(0, 2) > 0 ? draw.Node : NodeSelector.All;
                return new ChaosDeed(
                    new FailWitness(new WitnessFault(faultKind, target, Delay: delay)) { From = from },
                    faultKind == WitnessFaultKind.Wipe ? null : draw.Lasts(leastMs: 300, mostMs: 25_000));
            });
}
