using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>One direction between two nodes: its usual quality, and the faults that lie on it.</summary>
/// <remarks>A packet travels on all networks, so it is lost only if each of them loses it.</remarks>
internal sealed class LinkState(LinkQuality usual, int networks)
{
    private readonly Probability[] _losses = new Probability[networks];
    private readonly LinkQuality _usual = usual;
    private readonly List<LinkFault> _faults = [];

    public LinkQuality Quality { get; private set; } = usual;

    public bool IsCut { get; private set; }

    /// <summary>It is cut, and not only because it flaps: nothing passes until it is fixed.</summary>
    public bool IsCutForGood { get; private set; }

    /// <summary>The machines whose cables a fault on this link has pulled.</summary>
    public NodeSet Unplugged { get; private set; }

    /// <summary>The machines whose firewalls reject what comes on this link, if nothing else cuts it.</summary>
    public NodeSet Rejecting => _faults.Exists(fault => fault.Cut && fault.Rejects.IsEmpty)
        ? NodeSet.Empty
        : _faults.Aggregate(NodeSet.Empty, (all, fault) => all | fault.Rejects);

    /// <summary>No fault lies on it, or some network has none.</summary>
    public bool IsHealthy { get; private set; } = true;

    /// <summary>By network: what is lost there by the faults of that network alone.</summary>
    public ReadOnlySpan<Probability> Losses => _losses;

    /// <summary>What is lost by the faults that are about all networks together.</summary>
    public Probability CommonLoss { get; private set; } = usual.Loss;

    public bool Has(LinkFault fault) => _faults.Contains(fault);

    /// <summary>A fault of both ways between overlapping sets comes from either side, and lies here once.</summary>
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

    /// <summary>Takes into account what has changed in the faults that lie on it.</summary>
    public void Refresh()
    {
        Quality = _usual;
        IsCut = false;
        IsCutForGood = false;
        Unplugged = NodeSet.Empty;
        Array.Clear(_losses);
        foreach (var fault in _faults)
        {
            if (fault.OfOneNetwork is var (network, loss)) _losses[network] = Either(_losses[network], loss);
            Quality = Quality.With(fault.Change);
            IsCut |= fault.Cut;
            Unplugged |= fault.Unplugs;
            IsCutForGood |= fault.Cut && !fault.ComesAndGoes;
        }

        var onAll = _losses.Aggregate(Both);
        IsHealthy = onAll == Probability.Never && _faults.TrueForAll(fault => fault.OfOneNetwork is not null);
        CommonLoss = Quality.Loss;
        if (onAll == Probability.Always) IsCut = IsCutForGood = true;
        else if (onAll != Probability.Never) Quality = Quality with { Loss = Either(CommonLoss, onAll) };
    }

    private static Probability Both(Probability one, Probability other) =>
        new((int)((long)one.PerMillion * other.PerMillion / Probability.Always.PerMillion));

    private static Probability Either(Probability one, Probability other) =>
        new(one.PerMillion + other.PerMillion - Both(one, other).PerMillion);
}

/// <summary>
/// Something done to one or more directions of links until it is healed. Compared by reference, so that undoing one
/// fault leaves an equal one standing.
/// </summary>
internal sealed class LinkFault
{
    /// <summary>After a change on a fault that lies on links, <see cref="Cables.Refresh"/> has them look.</summary>
    public bool Cut { get; set; }

    /// <summary>It changes by itself.</summary>
    public bool ComesAndGoes { get; init; }

    /// <summary>The machines that lose their carrier by it.</summary>
    public NodeSet Unplugs { get; init; }

    /// <summary>The machines that answer packets as if their port were closed.</summary>
    public NodeSet Rejects { get; init; }

    /// <summary>The fault is only that one of several networks loses packets.</summary>
    public (int Network, Probability Loss)? OfOneNetwork { get; init; }

    public LinkChange Change { get; init; } = LinkChange.None;
}
