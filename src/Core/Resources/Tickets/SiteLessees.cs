namespace Ocf.Resources;

/// <summary>
/// The random numbers under which this site may hold a ticket. A clone or a restored backup has the site's name and
/// all that it has stored, so a reservation names a lessee too. Each incarnation brings one, and nodes learn those of
/// the others in their views. None is stored while it is in use, so no copy of a disk has it.
/// </summary>
/// <param name="own">That of this incarnation.</param>
internal sealed class SiteLessees(ulong own)
{
    private const int MaxKnown = 256;

    private readonly List<ulong> _known = new([own]);
    private ulong _present = own;

    /// <summary>
    /// Below <see cref="Kernel.FeatureLevel.TicketLessees"/> nodes cannot share a lessee, so the name alone holds the
    /// ticket.
    /// </summary>
    public bool AreUsed { get; set; } = true;

    /// <summary>As which this node asks.</summary>
    public ulong Present => AreUsed ? _present : 0;

    /// <summary>See <see cref="EndedLessee"/>; zero for none.</summary>
    public ulong Predecessor { get; set; }

    public bool Contains(ulong lessee) => lessee == _present || _known.Contains(lessee);

    public void Learn(ulong lessee)
    {
        _known.Remove(lessee);
        if (_known.Count == MaxKnown) _known.RemoveAt(0);
        _known.Add(lessee);
    }

    public void Become(ulong lessee)
    {
        if (lessee != 0) _present = lessee;
    }
}
