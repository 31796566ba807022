namespace Ocf.Scenarios;

/// <summary>A verb (<c>link</c>) that changes the quality of links, such as their latency or packet loss.</summary>
public sealed record ChangeLink(LinkRule Rule) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "link", VerbFamily.Network,
        """
        description: Changes the properties of links.
        $ref: "#/definitions/link"
        examples:
          - {from: n1, both-ways: true, latency: 50ms..2s, loss: 20%, for: 30s}
        """,
        (context, value) =>
        {
            if (context.ReadMapping(value) is not { } link) return null;
            context.ReadFor(link);
            return LinkYaml.ReadRule(context, link) is { } rule ? new ChangeLink(rule) : null;
        })
    {
        For = UseOfFor.Allowed,
        Cures = ["heal"],
        // The faults that a swarm can draw at random.
        Faults =
        [
            CreateFaultKind("slow-link", "Packets are delayed.", weight: 5, change => change.Latency is not null,
                draw => LinkChange.None with { Latency = draw.UpTo(leastMs: 5, mostMs: 2_000) }),
            CreateFaultKind("corrupt-link", "Bits of packets flip.", weight: 3, change => change.Corrupt is not null,
                draw => LinkChange.None with { Corrupt = draw.Percent(least: 1, most: 60) }),
            CreateFaultKind(
                "narrow-link", "A link carries few bits a second.", weight: 3, change => change.Bandwidth is not null,
                draw => LinkChange.None with
                {
                    Bandwidth = draw.Between(8_000, 4_000_000), Queue = draw.Between(2_000, 256_000),
                }),
            CreateFaultKind(
                "small-packets", "Large packets are lost.", weight: 3, change => change.DropLarger is not null,
                draw => LinkChange.None with { DropLarger = draw.Between(60, 1_200) }),
            // Every link change that the kinds above do not match counts as a lossy link.
            CreateFaultKind("lossy-link", "Packets are lost, doubled and reordered.", weight: 5, _ => true,
                draw => LinkChange.None with
                {
                    Loss = draw.Percent(least: 1, most: 60),
                    Duplicate = draw.Percent(least: 0, most: 20),
                    Reorder = draw.Percent(least: 0, most: 50),
                }),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.Network;

    internal override IReadOnlyList<Act> RequiredOperations => [GetRequiredCapability(Rule.Change)];

    public override bool IsEndedBy(Verb later) => later is Heal { HealsAllNodes: true };

    /// <summary>
    /// Returns the capability that the test environment needs for a change: <c>ThinLinks</c> if the change only drops
    /// packets, and <c>ShapeLinks</c> if it does anything else, such as delaying or altering them.
    /// </summary>
    internal static Act GetRequiredCapability(LinkChange change) =>
        change with { Loss = null, DropLarger = null } == LinkChange.None ? Act.ThinLinks : Act.ShapeLinks;

    internal override YamlNode Write(StepWriter steps) => LinkYaml.WriteRule(steps.Nodes, Rule);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver)
    {
        var from = resolver.ResolveAny(Rule.From);
        return [new ChangeLink(Rule with { From = from, To = resolver.ResolveAny(Rule.To) })];
    }

    internal override Action Execute(IScenarioHost host)
    {
        var fault = new LinkFault { Change = Rule.Change };
        var cables = host.Injector.Cables;
        var from = Rule.From.Named;
        var to = Rule.To.Named;
        cables.Add(fault, from, to, Rule.BothWays);
        var links = $"links from {host.Cluster.NamesOf(from)} to {host.Cluster.NamesOf(to)}";
        host.Report("link", node: null, $"{links} change");
        return () =>
        {
            cables.Remove(fault);
            host.Report(node: null, new Healed($"{links} are as before"));
        };
    }

    /// <summary>Defines a kind of random fault: how to recognize its steps, and how a swarm draws one.</summary>
    private static ChaosKind CreateFaultKind(
        string name, string description, int weight, Predicate<LinkChange> matches,
        Func<ChaosDraw, LinkChange> drawChange) =>
        new(
            name, description, weight, ChaosNeeds.TwoNodes, IsSafe: true,
            verb => verb is ChangeLink link && matches(link.Rule.Change),
            draw =>
            {
                var senders = draw.OneOf(draw.Node, NodeSelector.All);
                var receivers = draw.OneOf(draw.RandomNode, NodeSelector.All);
                var isBothWays = draw.CoinFlip;
                var rule = new LinkRule(senders, receivers, isBothWays, drawChange(draw));
                return new(new ChangeLink(rule), draw.Lasts(leastMs: 500, mostMs: 25_000));
            });
}
