using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>A scenario step (<c>fail-device</c>) that makes a fence device, or "power switch", faulty.</summary>
/// <param name="Device">Index in <c>ClusterConfiguration.Fencing</c>.</param>
/// <param name="Count">
/// The number of affected requests, or null for all until <see cref="Step.For"/> has passed.
/// </param>
/// <param name="Takes">
/// The device's delay, for <see cref="DeviceFaultKind.Slow"/> and <see cref="DeviceFaultKind.Late"/>.
/// </param>
public sealed record FailDevice(int Device, DeviceFaultKind How, int? Count, SpanDistribution Takes) : DirectVerb
{
    /// <summary>The nodes whose requests are affected.</summary>
    public NodeSelector From { get; init; } = NodeSelector.All;

    private static readonly (string Word, DeviceFaultKind Value)[] KindNames =
    [
        ("error", DeviceFaultKind.Error), ("hang", DeviceFaultKind.Hang), ("lie", DeviceFaultKind.Lie),
        ("slow", DeviceFaultKind.Slow), ("late", DeviceFaultKind.Late), ("wrong-outlet", DeviceFaultKind.WrongOutlet),
        ("board-dead", DeviceFaultKind.BoardDead), ("unshared", DeviceFaultKind.Unshared),
        ("partial", DeviceFaultKind.Partial), ("no-meta-data", DeviceFaultKind.NoMetaData),
        ("driver-error", DeviceFaultKind.DriverError), ("driver-slow", DeviceFaultKind.DriverSlow),
    ];

    internal static VerbKind Definition { get; } = new(
        "fail-device", VerbFamily.Outside,
        """
        description: A fence device has a fault.
        type: object
        required: [device]
        additionalProperties: false
        properties:
          device: {$ref: "#/definitions/id", description: The id of a fence device.}
          how:
            enum: [error, hang, lie, slow, late, wrong-outlet, board-dead, unshared, partial, no-meta-data,
              driver-error, driver-slow]
            description: The kind of the fault.
            default: error
            enumDescriptions:
              - The device answers with an error and does nothing.
              - The device never answers and does nothing.
              - The device reports the node off and does nothing. No cluster stays safe.
              - The device works but is slow.
              - The device turns the node off after the time in 'takes', even if the request has timed out.
              - >-
                The device turns off another of its targets, if it has one, and reports success. No cluster
                stays safe.
              - >-
                The device is a management board on the power supply of its node. It never answers while the
                node has no power.
              - Instead of the shared poison-pill disk, each affected node sees an empty disk of its own.
              - The device carries out the request, but its agent fails.
              - The agent fails to print its meta-data. All other actions work.
              - The driver of a node's watchdog fails each call. An armed watchdog keeps counting down.
              - The driver of a node's watchdog is slow.
          count:
            type: integer
            minimum: 1
            description: >-
              The number of requests that are affected. Without this key all are, for the time of 'for' if
              it is given.
          takes:
            $ref: "#/definitions/span"
            description: >-
              How long the device takes; required for slow, late and driver-slow. For no-meta-data: how long the
              agent hangs before it fails.
          from:
            $ref: "#/definitions/nodes"
            description: The nodes whose requests are affected. The default is all nodes.
          for: {$ref: "#/definitions/span", description: The device works again after this time.}
        examples:
          - {device: pdu, how: lie, count: 1}
          - {device: pdu, how: error, from: n1}
        """,
        Read)
    {
        For = UseOfFor.Allowed,
        // An empty list says that the fault can keep the cluster from forming, and that no other verb repairs it.
        Cures = [],
        // The faults that a swarm can draw at random. No cluster can stay safe under a fault with isSafe: false.
        Faults =
        [
            CreateFaultKind(
                "switch-error",
                "A fence device answers with an error.",
                weight: 4,
                isSafe: true,
                DeviceFaultKind.Error),
            CreateFaultKind(
                "switch-hang", "A fence device never answers.", weight: 4, isSafe: true, DeviceFaultKind.Hang),
            CreateFaultKind("switch-slow", "A fence device is slow.", weight: 4, isSafe: true, DeviceFaultKind.Slow),
            CreateFaultKind(
                "switch-late",
                "A fence device acts after its request has timed out.",
                weight: 3,
                isSafe: true,
                DeviceFaultKind.Late),
            CreateFaultKind(
                "board-dead", "A management board loses power together with its node.", weight: 3, isSafe: true,
                DeviceFaultKind.BoardDead),
            CreateFaultKind(
                "switch-lie",
                "A fence device reports a node off and does nothing.",
                weight: 4,
                isSafe: false,
                DeviceFaultKind.Lie),
            CreateFaultKind(
                "wrong-outlet",
                "A fence device turns off another node.",
                weight: 3,
                isSafe: false,
                DeviceFaultKind.WrongOutlet),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Count is null ? Lasting.UntilEnded : Lasting.AtOnce;

    /// <summary>The part of the cluster that the fault makes unavailable.</summary>
    internal override FailureDomain Domain => How switch
    {
        DeviceFaultKind.BoardDead => FailureDomain.None,
        DeviceFaultKind.Error or DeviceFaultKind.Hang => FailureDomain.ForSharedComponent(From),
        _ => base.Domain,
    };

    internal override IReadOnlyList<Act> RequiredOperations =>
        [How is DeviceFaultKind.Partial or DeviceFaultKind.NoMetaData ? Act.BreakAgentProcess : Act.BreakSwitch];

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder()
        .Add("device", steps.Cluster.Fencing[Device].Id)
        .Add("how", Words.Of(KindNames, How))
        .AddSpan("takes", Takes == SpanDistribution.Zero ? null : Takes)
        .AddUnless(Count is null, "count", $"{Count}")
        .Add("from", From == NodeSelector.All ? null : steps.Nodes.Write(From))
        .Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        From == NodeSelector.All ? [this] : [this with { From = resolver.ResolvePowered(From) }];

    internal override Action Execute(IScenarioHost host)
    {
        var name = $"the power switch {host.Cluster.Fencing[Device].Id}";
        var repair = host.Injector.BreakSwitch(Device, new DeviceFault(How, Count, Takes)
        {
            AffectedNodes = From == NodeSelector.All ? null : From.Named,
        });
        var behaviour = How switch
        {
            DeviceFaultKind.Error => "answer with errors",
            DeviceFaultKind.Hang => "hang",
            DeviceFaultKind.Lie => "lie",
            DeviceFaultKind.Late => "act late",
            DeviceFaultKind.WrongOutlet => "cut the wrong outlet",
            DeviceFaultKind.BoardDead => "depend on its node's power",
            DeviceFaultKind.Unshared => "be a disk that is not shared",
            DeviceFaultKind.Partial => "fail although it acts",
            DeviceFaultKind.NoMetaData => "give no meta-data",
            DeviceFaultKind.DriverError => "have a driver that fails",
            DeviceFaultKind.DriverSlow => "have a slow driver",
            _ => "be slow",
        };
        host.Report("device", node: null, $"{name} begins to {behaviour}");
        return () =>
        {
            repair();
            host.Report("device", node: null, $"{name} works again");
        };
    }

    private static FailDevice? Read(VerbParseContext context, YamlNode value)
    {
        if (context.ReadMapping(value) is not { } mapping) return null;
        context.ReadFor(mapping);
        var deviceIndex = FindDevice(context, mapping.Require("device"));
        var how = context.Values.Word(mapping.Get("how"), "'how'", DeviceFaultKind.Error, KindNames);
        var isSlow = how is DeviceFaultKind.Slow or DeviceFaultKind.Late or DeviceFaultKind.DriverSlow;
        var duration = how == DeviceFaultKind.NoMetaData
            ? context.Values.Span(mapping.Get("takes"), "'takes'") ?? SpanDistribution.Zero
            : context.ReadSlowDuration(mapping, isSlow, "'how: slow' and 'how: late'");
        var count = context.ReadCount(mapping);
        var from = context.ReadNodes(mapping.Get("from"), "'from'") ?? NodeSelector.All;
        mapping.Finish();
        if (deviceIndex >= 0 && FindRequiredAgentIfMissing(context.Cluster.Fencing[deviceIndex], how) is { } agent)
            context.ReportError(
                value.Place, Codes.Contradiction, $"'how: {Words.Of(KindNames, how)}' needs a device with {agent}");
        return deviceIndex < 0 ? null : new FailDevice(deviceIndex, how, count, duration) { From = from };
    }

    /// <summary>
    /// Returns the name of the agent that this kind of fault needs, if the device has another; otherwise null.
    /// </summary>
    private static string? FindRequiredAgentIfMissing(FencingDevice device, DeviceFaultKind how) => how switch
    {
        DeviceFaultKind.Unshared when !device.IsPoisonPill => "fence_poison_pill",
        DeviceFaultKind.DriverError or DeviceFaultKind.DriverSlow when !device.IsWatchdog =>
            "fence_watchdog or fence_poison_pill",
        DeviceFaultKind.Partial or DeviceFaultKind.NoMetaData when device.IsWatchdog => "a fence agent",
        _ => null,
    };

    /// <summary>Returns the index of the named device, or -1 if the name is missing or unknown.</summary>
    internal static int FindDevice(VerbParseContext context, YamlNode? node)
    {
        if (context.Values.Scalar(node, "'device'") is not { } id) return -1;
        foreach (var device in context.Cluster.Fencing)
            if (device.Id == id.Value)
                return device.Index;
        var hint = Suggestion.Hint(id.Value, context.Cluster.Fencing.Select(each => each.Id), "fencing devices");
        context.ReportError(id.Place, Codes.UnknownDevice, $"unknown fencing device '{id.Value}'.{hint}");
        return -1;
    }

    /// <summary>Defines a kind of random fault: how to recognize its steps, and how a swarm draws one.</summary>
    private static ChaosKind CreateFaultKind(
        string name, string description, int weight, bool isSafe, DeviceFaultKind how)
    {
        var needsDelay = how is DeviceFaultKind.Slow or DeviceFaultKind.Late;
        return new(
            name, description, weight, ChaosNeeds.Switches, isSafe,
            verb => verb is FailDevice fault && fault.How == how,
            draw =>
            {
                var device = draw.Device;
                var count = draw.OneOf<int?>(1, 2, null);
                var delay = needsDelay ? draw.UpTo(leastMs: 500, mostMs: 70_000) : SpanDistribution.Zero;
                return new(new FailDevice(device, how, count, delay), draw.Lasts(leastMs: 1_000, mostMs: 25_000));
            });
    }
}
