namespace Ocf.Scenarios;

/// <summary>A verb (<c>link</c>) that changes the quality of links, such as their latency or packet loss.</summary>
public sealed record ChangeLink(LinkRule Rule) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "link", VerbFamily.Network,
        """
        description: Changes the properties of links.
        $ref: "#/definitions/link"
        examples:
          - {from: n1, both-ways: true, latency: 50ms..2s, loss: 20%, for: 30s}
        """,
        (reading, value) =>
        {
            if (reading.Mapping(value) is not { } link) return null;
            reading.ReadFor(link);
            return LinkText.ReadRule(reading, link) is { } rule ? new ChangeLink(rule) : null;
        })
    {
        For = UseOfFor.Allowed,
        Cures = ["heal"],
        Faults =
        [
            Fault("slow-link", "Packets are delayed.", weight: 5, change => change.Latency is not null,
                draw => LinkChange.None with { Latency = draw.UpTo(leastMs: 5, mostMs: 2_000) }),
            Fault("corrupt-link", "Bits of packets flip.", weight: 3, change => change.Corrupt is not null,
                draw => LinkChange.None with { Corrupt = draw.Percent(least: 1, most: 60) }),
            Fault("narrow-link", "A link carries few bits a second.", weight: 3, change => change.Bandwidth is not null,
                draw => LinkChange.None with
                {
                    Bandwidth = draw.Between(8_000, 4_000_000), Queue = draw.Between(2_000, 256_000),
                }),
            Fault("small-packets", "Large packets are lost.", weight: 3, change => change.DropLarger is not null,
                draw => LinkChange.None with { DropLarger = draw.Between(60, 1_200) }),
            Fault("lossy-link", "Packets are lost, doubled and reordered.", weight: 5, _ => true,
                draw => LinkChange.None with
                {
                    Loss = draw.Percent(least: 1, most: 60),
                    Duplicate = draw.Percent(least: 0, most: 20),
                    Reorder = draw.Percent(least: 0, most: 50),
                }),
        ],
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.Network;

    internal override IReadOnlyList<Act> Needs => [NeedsOf(Rule.Change)];

    public override bool IsEndedBy(Verb later) => later is Heal { IsFull: true };

    /// <summary>
    /// Returns the capability that a change needs. One that only drops packets needs less than one that delays or
    /// alters them.
    /// </summary>
    internal static Act NeedsOf(LinkChange change) =>
        change with { Loss = null, DropLarger = null } == LinkChange.None ? Act.ThinLinks : Act.ShapeLinks;

    internal override YamlNode Write(StepWriter steps) => LinkText.WriteRule(steps.Nodes, Rule);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose)
    {
        var from = choose.Any(Rule.From);
        return [new ChangeLink(Rule with { From = from, To = choose.Any(Rule.To) })];
    }

    internal override Action Do(IStage stage)
    {
        var fault = new LinkFault { Change = Rule.Change };
        var cables = stage.Acts.Cables;
        var from = Rule.From.Named;
        var to = Rule.To.Named;
        cables.Add(fault, from, to, Rule.BothWays);
        var links = $"links from {stage.Cluster.NamesOf(from)} to {stage.Cluster.NamesOf(to)}";
        stage.Report("link", node: null, $"{links} change");
        return () =>
        {
            cables.Remove(fault);
            stage.Report(node: null, new Healed($"{links} are as before"));
        };
    }

    private static ChaosKind Fault(
        string name, string meaning, int weight, Predicate<LinkChange> isThis, Func<ChaosDraw, LinkChange> change) =>
        new(
            name, meaning, weight, ChaosNeeds.TwoNodes, IsSafe: true,
            verb => verb is ChangeLink link && isThis(link.Rule.Change),
            draw => new(
                new ChangeLink(
                    new LinkRule(
                        draw.OneOf(draw.Node, NodeSelector.All), draw.OneOf(draw.RandomNode, NodeSelector.All),
                        draw.CoinFlip, change(draw))),
                draw.Lasts(leastMs: 500, mostMs: 25_000)));
}
