using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The state of one direction of the link between two nodes: its normal quality, combined with its active faults.
/// </summary>
/// <remarks>
/// A cluster may have several redundant networks. A packet is sent on all of them, so it is lost only if each of them
/// loses it.
/// </remarks>
internal sealed class LinkState(LinkQuality defaultQuality, int networkCount)
{
    private readonly Probability[] _losses = new Probability[networkCount];
    private readonly LinkQuality _defaultQuality = defaultQuality;
    private readonly List<LinkFault> _faults = [];

    public LinkQuality Quality { get; private set; } = defaultQuality;

    public bool IsCut { get; private set; }

    /// <summary>Whether the link is cut until it is repaired, as opposed to flapping.</summary>
    public bool IsCutUntilRepaired { get; private set; }

    /// <summary>The machines whose cables a fault on this link has pulled.</summary>
    public NodeSet Unplugged { get; private set; }

    /// <summary>
    /// The machines whose firewalls reject packets on this link. Empty if another fault cuts the link.
    /// </summary>
    public NodeSet RejectingNodes => _faults.Exists(fault => fault.IsCut && fault.RejectingNodes.IsEmpty)
        ? NodeSet.Empty
        : _faults.Aggregate(NodeSet.Empty, (all, fault) => all | fault.RejectingNodes);

    /// <summary>Whether the link has no fault on at least one network.</summary>
    public bool IsHealthy { get; private set; } = true;

    /// <summary>For each network, the loss caused by the faults of that network alone.</summary>
    public ReadOnlySpan<Probability> Losses => _losses;

    /// <summary>The loss that is common to all networks, without the separate <c>Losses</c> of each.</summary>
    public Probability CommonLoss { get; private set; } = defaultQuality.Loss;

    public bool Has(LinkFault fault) => _faults.Contains(fault);

    /// <summary>
    /// Adds a fault unless it is present already. A bidirectional fault between overlapping node sets is added twice,
    /// but must count once.
    /// </summary>
    public void Add(LinkFault fault)
    {
        if (Has(fault)) return;
        _faults.Add(fault);
        Refresh();
    }

    public void Remove(LinkFault fault)
    {
        _faults.Remove(fault);
        Refresh();
    }

    public void Heal()
    {
        _faults.Clear();
        Refresh();
    }

    /// <summary>Recomputes the state of the link from its active faults.</summary>
    public void Refresh()
    {
        Quality = _defaultQuality;
        IsCut = false;
        IsCutUntilRepaired = false;
        Unplugged = NodeSet.Empty;
        Array.Clear(_losses);
        foreach (var fault in _faults)
        {
            if (fault.SingleNetworkLoss is var (network, loss))
                _losses[network] = ProbabilityOfEither(_losses[network], loss);
            Quality = Quality.With(fault.Change);
            IsCut |= fault.IsCut;
            Unplugged |= fault.UnpluggedNodes;
            IsCutUntilRepaired |= fault.IsCut && !fault.IsFlapping;
        }

        // The probability that a packet is lost on every network.
        var lossOnAllNetworks = _losses.Aggregate(ProbabilityOfBoth);
        var areAllFaultsOnSingleNetworks = _faults.TrueForAll(fault => fault.SingleNetworkLoss is not null);
        IsHealthy = lossOnAllNetworks == Probability.Never && areAllFaultsOnSingleNetworks;
        CommonLoss = Quality.Loss;
        if (lossOnAllNetworks == Probability.Always)
        {
            IsCut = true;
            IsCutUntilRepaired = true;
        }
        else if (lossOnAllNetworks != Probability.Never)
        {
            Quality = Quality with { Loss = ProbabilityOfEither(CommonLoss, lossOnAllNetworks) };
        }
    }

    /// <summary>Returns the probability that two independent events both occur.</summary>
    private static Probability ProbabilityOfBoth(Probability first, Probability second) =>
        new((int)((long)first.PerMillion * second.PerMillion / Probability.Always.PerMillion));

    /// <summary>Returns the probability that at least one of two independent events occurs.</summary>
    private static Probability ProbabilityOfEither(Probability first, Probability second) =>
        new(first.PerMillion + second.PerMillion - ProbabilityOfBoth(first, second).PerMillion);
}

/// <summary>
/// A fault on one or more directed links, active until it is healed. Faults are compared by reference, so that removing
/// one leaves an equal one in place.
/// </summary>
internal sealed class LinkFault
{
    /// <summary>
    /// Whether the fault blocks all packets. After changing this on an active fault, call
    /// <see cref="NetworkLinks.Refresh"/>.
    /// </summary>
    public bool IsCut { get; set; }

    /// <summary>Whether the fault switches on and off by itself (flapping).</summary>
    public bool IsFlapping { get; init; }

    /// <summary>The machines that lose their carrier because of this fault.</summary>
    public NodeSet UnpluggedNodes { get; init; }

    /// <summary>The machines that answer packets as if their port were closed.</summary>
    public NodeSet RejectingNodes { get; init; }

    /// <summary>Set if the fault is only packet loss on one of several networks.</summary>
    public (int Network, Probability Loss)? SingleNetworkLoss { get; init; }

    public LinkChange Change { get; init; } = LinkChange.None;
}
