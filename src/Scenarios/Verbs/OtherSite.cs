namespace Ocf.Scenarios;

/// <summary>A verb that causes a fault or a planned move at the other sites of the arbitrated tickets.</summary>
internal sealed record OtherSite(RivalAct Does) : DirectVerb
{
    private static readonly (string Word, RivalAct Value)[] Acts =
        [("cut", RivalAct.Cut), ("crash", RivalAct.Crash), ("take", RivalAct.AcquireTicket)];

    internal static VerbKind Word { get; } = new(
        "other-site", VerbFamily.Outside,
        """
        description: >-
          Something happens at the other sites under tickets. One of them may be other-cluster; the simulator runs a
          model of each other one.
        anyOf:
          - enum: [cut, crash, take]
            enumDescriptions:
              - They reach no arbiter until the end of for.
              - They lose power until the end of for.
              - An operator at the first of them revokes each ticket, and grants it there.
          - type: object
            minProperties: 1
            maxProperties: 1
            description: One verb with its value, which acts on other-cluster and names its nodes.
        examples:
          - take
        """,
        (reading, value) => value is YamlMapping verb
            ? AtOtherCluster.Read(reading, verb)
            : new OtherSite(reading.Values.Word(value, "'other-site'", RivalAct.Cut, Acts)))
    {
        For = UseOfFor.Allowed,
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Does == RivalAct.AcquireTicket ? Lasting.AtOnce : Lasting.UntilEnded;

    internal override IReadOnlyList<Act> Needs => [Act.OtherSites];

    internal override YamlNode Write(StepWriter steps) => MappingBuilder.Word(Words.Of(Acts, Does));

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [this];

    internal override Action Do(IStage stage)
    {
        stage.Report(Kind.Name, node: null, Does switch
        {
            _ when stage.Cluster.ArbitratedTickets.Count == 0 => "there is no other site",
            RivalAct.Cut => "the other sites reach no arbiter",
            RivalAct.Crash => "the other sites lose power",
            _ => "an operator moves the tickets to another site",
        });
        var end = stage.Acts.AtOtherSites(Does);
        return () =>
        {
            end();
            if (Does != RivalAct.AcquireTicket)
                stage.Report(node: null, new Healed("this fault of the other sites ends"));
        };
    }
}
