namespace Ocf.Scenarios;

/// <summary>A verb that kills a process at once. The machine and its resources keep running.</summary>
/// <param name="DownFor">
/// The time after which the cluster process starts again, or null to wait for a <see cref="Restart"/>.
/// </param>
public sealed record Kill(NodeSelector Nodes, SpanDistribution? DownFor, KilledProcess Process) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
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
        (reading, value) => reading.Target(value, (nodes, kill) => Read(reading, nodes, kill)))
    {
        For = UseOfFor.DownFor,
        Cures = ["restart", "power-on"],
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

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilBoot;

    internal override FailureDomain Domain => FailureDomain.Of(Nodes);

    internal override IReadOnlyList<Act> Needs =>
        [Process == KilledProcess.Agent ? Act.KillAgent : Act.KillProcess];

    internal override YamlNode Write(StepWriter steps) => steps.Node(Nodes)
        .AddSpan("down-for", DownFor)
        .AddUnless(Process == KilledProcess.Daemon, "process", "agent")
        .Mapping;

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => choose.EachDown(
        choose.Up(Nodes), DownFor, (nodes, down) => this with { Nodes = nodes, DownFor = down });

    /// <summary>Killing an agent has an effect only if one is running. Null selects the default rule.</summary>
    internal override bool? HasEffectOn(IFacts facts) => Process == KilledProcess.Agent && facts is IExactTruth exact
        ? !Nodes.Named.Where(exact.RunsAgent).IsEmpty
        : null;

    internal override Action Do(IStage stage)
    {
        foreach (var node in Nodes.Named)
        {
            if (Process == KilledProcess.Agent)
            {
                stage.Acts.KillAgent(node);
                continue;
            }

            stage.Acts.Kill(node, "is killed");
            if (DownFor is { } down) stage.After(down.First, () => stage.Acts.Start(node));
        }

        return Nothing;
    }

    private static Kill Read(VerbReading reading, NodeSelector nodes, MappingReader? kill)
    {
        var downFor = reading.ReadDownFor(kill);
        var process = reading.Values.Word(
            kill?.Get("process"), "'process'", KilledProcess.Daemon,
            ("daemon", KilledProcess.Daemon), ("agent", KilledProcess.Agent));
        if (kill is not null && process == KilledProcess.Agent && downFor is not null)
            reading.Error(
                kill.Mapping.Place, Codes.Contradiction, "'down-for' belongs to the daemon: no agent is started again");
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
