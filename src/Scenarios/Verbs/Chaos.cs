using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// A verb that injects a swarm of random faults for the duration of <see cref="Step.For"/>. The seed chooses which
/// kinds are enabled in this run and how frequent they are. Faults then come at exponentially distributed intervals,
/// each with a random target and duration. When the time is over, these faults end, and <paramref name="Then"/>
/// decides what is repaired. From then on the cluster must make progress.
/// </summary>
/// <param name="Mix">The kinds to choose from, with their relative weights.</param>
/// <param name="MeanGap">
/// The mean time between faults. Each run picks its own mean, between half and double this value.
/// </param>
public sealed record Chaos(IReadOnlyList<ChaosShare> Mix, TimeSpan MeanGap, ChaosEnd Then) : Verb
{
    private static readonly TimeSpan DefaultGap = TimeSpan.FromSeconds(5);

    private static readonly (string Word, ChaosEnd Value)[] EndNames =
    [
        ("heal-all", ChaosEnd.HealAll), ("heal-core", ChaosEnd.HealCore), ("sick-node", ChaosEnd.SickNode),
        ("nothing", ChaosEnd.Nothing),
    ];

    internal static VerbKind Definition { get; } = new(
        "chaos", VerbFamily.Course,
        """
        description: >-
          Random faults. The seed chooses the kinds of fault and their rate, and draws the faults at random
          intervals. The key 'for' is required.
        type: object
        additionalProperties: false
        properties:
          for:
            $ref: "#/definitions/span"
            description: How long faults are drawn. All of them end with this time.
          mean-gap:
            $ref: "#/definitions/duration"
            description: >-
              The mean time between two faults. Each run draws its own mean, between half and double this
              value.
            default: 5s
          mix:
            description: >-
              The kinds of fault to choose from: a list, or names with weights from 1 to 1000. The default, 'all',
              is every safe kind that this cluster can have. 'operators' is all operator commands except reconfigure.
            anyOf:
              - {const: all}
              - {const: operators}
              - {type: array, minItems: 1, items: {$ref: "#/definitions/faultKind"}}
              - type: object
                minProperties: 1
                additionalProperties: {type: integer, minimum: 1, maximum: 1000}
            default: all
          beyond:
            type: boolean
            description: >-
              Adds the kinds of fault under which no cluster can be safe, such as a power switch that lies.
              Not allowed together with 'mix'.
            default: false
          then:
            enum: [heal-all, heal-core, sick-node, nothing]
            description: What happens after the faults.
            default: heal-all
            enumDescriptions:
              - >-
                Every link works again and every node gets power. At most a minority of the disks is damaged
                permanently.
              - >-
                As heal-all, but only for a random set of nodes that should have quorum, the core. Every other node
                stays off, dead, frozen or partitioned.
              - >-
                The same as heal-all, except that one node stays sick to the end: its links, its processor or its
                disk are bad. The others have quorum without it, and must go on as if it were not there.
              - Fenced nodes stay off until a later step turns them on.
        examples:
          - {for: 1m, mean-gap: 3s}
          - {for: 30s, mix: [crash, partition], then: heal-core}
        """,
        Read)
    {
        Role = VerbRole.Course,
        For = UseOfFor.Needed,
        ForSays = "how long faults are drawn",
    };

    public override VerbKind Kind => Definition;

    /// <summary>The capabilities that the final phase needs, regardless of which faults are generated.</summary>
    internal override IReadOnlyList<Act> RequiredOperations =>
        [Act.CutLinks, Act.SwitchPower, Act.KillProcess, Act.PauseProcess];

    /// <summary>
    /// Returns this verb and one sample fault of each kind in the mix. All faults of a kind need the same capabilities.
    /// </summary>
    internal override IEnumerable<Verb> GetParts(ClusterConfiguration cluster)
    {
        // A random source that always returns 0 is enough for samples.
        var draw = new ChaosDraw(cluster, _ => 0, TimeSpan.FromSeconds(1));
        return [this, .. Mix.Select(share => share.Kind.Draw(draw).Verb)];
    }

    internal override YamlNode Write(StepWriter steps)
    {
        var mix = new MappingBuilder();
        foreach (var (kind, weight) in Mix) mix.Add(kind.Name, $"{weight}");
        return new MappingBuilder()
            .Add("mean-gap", TimeText.Write(MeanGap))
            .Add("mix", mix.Mapping)
            .Add("then", Words.Of(EndNames, Then))
            .Mapping;
    }

    internal override void Run(StepExecution run, Action onDone) => new ChaosRun(run, this, onDone).Begin();

    private static Chaos? Read(VerbParseContext reading, YamlNode value)
    {
        if (reading.InRolling)
            reading.ReportError(value.Place, Codes.Contradiction, "'chaos' cannot stand inside 'rolling'");
        if (reading.ReadMapping(value) is not { } chaos) return null;
        reading.ReadFor(chaos);
        var gap = reading.Values.Time(chaos.Get("mean-gap"), "'mean-gap'", DefaultGap);
        var mixNode = chaos.Get("mix");
        var beyondNode = chaos.Get("beyond");
        var includesUnsafeKinds = reading.Values.Flag(beyondNode, "'beyond'", otherwise: false);
        var then = reading.Values.Word(chaos.Get("then"), "'then'", ChaosEnd.HealAll, EndNames);
        chaos.Finish();
        var mixReader = new FaultMixReader(reading);
        if (mixNode is null or YamlScalar { Value: "all" })
            return new Chaos(mixReader.GetDefaultMix(includesUnsafeKinds), gap, then);
        if (beyondNode is not null)
            reading.ReportError(
                beyondNode.Place, Codes.Contradiction,
                "'beyond' has no place beside 'mix': a kind that is named is on");
        return new Chaos(mixReader.Read(mixNode), gap, then);
    }
}

/// <summary>One kind of fault in a mix.</summary>
public sealed record ChaosShare(ChaosKind Kind, int Weight);

/// <summary>What follows when the faults are over.</summary>
public enum ChaosEnd
{
    /// <summary>Every link heals and every node gets power.</summary>
    HealAll,

    /// <summary>
    /// Only a random core of nodes that should have quorum is healed. Each other node stays off, dead, frozen or
    /// partitioned.
    /// </summary>
    HealCore,

    /// <summary>
    /// All nodes are healed except a random one that the others can do without. That one stays up but degraded.
    /// </summary>
    SickNode,

    /// <summary>Nothing is repaired. A fenced node stays off until a later step powers it on.</summary>
    Nothing,
}
