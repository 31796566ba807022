namespace Ocf.Scenarios;

/// <summary>The scenario step that kills a process at once. The machine and its resources keep running.</summary>
/// <param name="DownFor">
/// The time after which the cluster process starts again, or null to wait for a <see cref="Restart"/>.
/// </param>
public sealed record Kill(NodeSelector Nodes, SpanDistribution? DownFor, KilledProcess Process) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "kill", VerbFamily.Machines,
        """
        description: >-
          Kills a process at once. The machine and its resources keep running. The cluster process starts
          again after down-for, or by restart.
        $ref: "#/definitions/target"
        examples:
          - owner(vip)
          - {node: n1, down-for: 5s}
        """,
        (parseContext, value) =>
            parseContext.ReadNodesOrMapping(value, (nodes, mapping) => Read(parseContext, nodes, mapping)))
    {
        // A step gives the duration with 'down-for', and not with 'for'.
        For = UseOfFor.DownFor,
        // The steps that end this fault.
        Cures = ["restart", "power-on"],
        // The faults that a swarm may draw. Each has a function that recognizes it, and one that creates a random one.
        Faults =
        [
            new("kill-agent", "A running resource agent is killed.", Weight: 3, ChaosNeeds.Nodes, IsSafe: true,
                verb => verb is Kill { Process: KilledProcess.Agent },
                draw => new(new Kill(draw.Node, DownFor: null, KilledProcess.Agent), For: null)),
            new(
                "kill",
                "The cluster process is killed; its resources keep running.",
                Weight: 8,
                ChaosNeeds.Nodes,
                IsSafe: true,
                verb => verb is Kill,
                draw => new(
                    new Kill(draw.Node, draw.DownFor(leastMs: 100, mostMs: 20_000), KilledProcess.Daemon), For: null)),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilBoot;

    internal override FailureDomain Domain => FailureDomain.ForNodes(Nodes);

    internal override IReadOnlyList<Act> RequiredOperations =>
        [Process == KilledProcess.Agent ? Act.KillAgent : Act.KillProcess];

    internal override YamlNode Write(StepWriter steps) => steps.CreateNodeMapping(Nodes)
        .AddSpan("down-for", DownFor)
        .AddUnless(Process == KilledProcess.Daemon, "process", "agent")
        .Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) => resolver.CreateVerbsWithDowntime(
        resolver.ResolveRunning(Nodes), DownFor, (nodes, downtime) => this with { Nodes = nodes, DownFor = downtime });

    /// <summary>Killing an agent has an effect only if one is running. Null selects the default rule.</summary>
    internal override bool? HasEffectOn(IFacts facts) => Process == KilledProcess.Agent && facts is IExactTruth exact
        ? !Nodes.Named.Where(exact.IsAgentRunning).IsEmpty
        : null;

    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in Nodes.Named)
        {
            if (Process == KilledProcess.Agent)
            {
                host.Injector.KillAgent(node);
                continue;
            }

            host.Injector.Kill(node, "is killed");
            // Resolve has replaced the distribution by one fixed downtime, so downtime.First is that time.
            if (DownFor is { } downtime) host.Schedule(downtime.First, () => host.Injector.Start(node));
        }

        return NoUndo;
    }

    private static Kill Read(VerbParseContext parseContext, NodeSelector nodes, MappingReader? mapping)
    {
        var downFor = parseContext.ReadDownFor(mapping);
        var process = parseContext.Values.Word(
            mapping?.Get("process"), "'process'", KilledProcess.Daemon,
            ("daemon", KilledProcess.Daemon), ("agent", KilledProcess.Agent));
        if (mapping is not null && process == KilledProcess.Agent && downFor is not null)
            parseContext.ReportError(
                mapping.Mapping.Place, Codes.Contradiction,
                "'down-for' belongs to the daemon: no agent is started again");
        return new Kill(nodes, downFor, process);
    }
}

/// <summary>Which process of a node is killed.</summary>
public enum KilledProcess
{
    /// <summary>The cluster process, and with it the agents that it runs.</summary>
    Daemon,

    /// <summary>A random one of the resource agents that are running at that moment, if any.</summary>
    Agent,
}
