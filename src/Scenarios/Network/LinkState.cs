using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>One direction between two nodes: its usual quality, and the faults that lie on it.</summary>
internal sealed class LinkState(LinkQuality usual)
{
    private readonly LinkQuality _usual = usual;
    private readonly List<LinkFault> _faults = [];

    public LinkQuality Quality { get; private set; } = usual;

    public bool IsCut { get; private set; }

    /// <summary>It is cut, and not only because it flaps: nothing passes until it is mended.</summary>
    public bool IsCutForGood { get; private set; }

    /// <summary>The machines whose cables a fault on this link has pulled.</summary>
    public NodeSet Unplugged { get; private set; }

    public bool IsHealthy => _faults.Count == 0;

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
        foreach (var fault in _faults)
        {
            Quality = Quality.With(fault.Change);
            IsCut |= fault.Cut;
            Unplugged |= fault.Unplugs;
            IsCutForGood |= fault.Cut && !fault.ComesAndGoes;
        }
    }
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

    public LinkChange Change { get; init; } = LinkChange.None;
}
