namespace Ocf.Scenarios;

/// <summary>A verb that causes a fault or a planned move at the other sites of the arbitrated tickets.</summary>
internal sealed record OtherSite(OtherSiteAction SiteAction) : DirectVerb
{
    private static readonly (string Word, OtherSiteAction Value)[] ActionNames =
        [("cut", OtherSiteAction.Cut), ("crash", OtherSiteAction.Crash), ("take", OtherSiteAction.AcquireTicket)];

    internal static VerbKind Definition { get; } = new(
        "other-site", VerbFamily.Outside,
        """
        description: >-
          Something happens at the other sites that 'tickets' lists. One of these sites may be the scenario's
          'other-cluster'. The simulator runs a model of each remaining site.
        anyOf:
          - enum: [cut, crash, take]
            enumDescriptions:
              - The other sites reach no arbiter until the step's 'for' time ends.
              - The other sites lose power until the step's 'for' time ends.
              - An operator at the first other site revokes each ticket, and grants it to that site.
          - type: object
            minProperties: 1
            maxProperties: 1
            description: One verb with its value, which acts on other-cluster and names its nodes.
        examples:
          - take
        """,
        (reading, value) => value is YamlMapping verb
            ? OtherClusterVerb.Read(reading, verb)
            : new OtherSite(reading.Values.Word(value, "'other-site'", OtherSiteAction.Cut, ActionNames)))
    {
        For = UseOfFor.Allowed,
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => SiteAction == OtherSiteAction.AcquireTicket ? Lasting.AtOnce : Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.OtherSites];

    internal override YamlNode Write(StepWriter steps) =>
        MappingBuilder.CreateScalar(Words.Of(ActionNames, SiteAction));

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) => [this];

    internal override Action Execute(IScenarioHost host)
    {
        host.Report(Kind.Name, node: null, SiteAction switch
        {
            _ when host.Cluster.ArbitratedTickets.Count == 0 => "there is no other site",
            OtherSiteAction.Cut => "the other sites reach no arbiter",
            OtherSiteAction.Crash => "the other sites lose power",
            _ => "an operator moves the tickets to another site",
        });
        var endFault = host.Injector.ActAtOtherSites(SiteAction);
        return () =>
        {
            endFault();
            if (SiteAction != OtherSiteAction.AcquireTicket)
                host.Report(node: null, new Healed("this fault of the other sites ends"));
        };
    }
}
