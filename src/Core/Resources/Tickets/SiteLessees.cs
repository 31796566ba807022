namespace Ocf.Resources;

/// <summary>Tracks the lessees of this site: the random ids under which it may hold a ticket.</summary>
/// <remarks>
/// A clone or a restored backup of a site has the same name and stored data as the original. To tell them apart, an
/// arbiter reserves a ticket for a site name and a lessee together. Each incarnation of a node generates a lessee, and
/// learns the lessees of the other nodes in its view. A lessee in use is never stored, so no copy of a disk has it.
/// </remarks>
/// <param name="ownLessee">The lessee of this incarnation.</param>
internal sealed class SiteLessees(ulong ownLessee)
{
    private const int MaxKnownLessees = 256;

    private readonly List<ulong> _knownLessees = new([ownLessee]);
    private ulong _current = ownLessee;

    /// <summary>
    /// Whether lessees are in use. Below <see cref="Kernel.FeatureLevel.TicketLessees"/> nodes cannot share a lessee,
    /// so the site's name alone identifies the holder.
    /// </summary>
    public bool IsEnabled { get; set; } = true;

    /// <summary>The lessee that this node puts in its requests; zero if lessees are not in use.</summary>
    public ulong Current => IsEnabled ? _current : 0;

    /// <summary>
    /// The lessee that this node gave up when the site last shut down (<see cref="EndedLessee"/>); zero for none.
    /// </summary>
    public ulong Predecessor { get; set; }

    /// <summary>Whether the lessee is known to belong to this site, rather than to a clone of it.</summary>
    public bool Contains(ulong lessee) => lessee == _current || _knownLessees.Contains(lessee);

    /// <summary>Records a peer's lessee. When the list is full, the least recently seen one is dropped.</summary>
    public void Remember(ulong lessee)
    {
        _knownLessees.Remove(lessee);
        if (_knownLessees.Count == MaxKnownLessees) _knownLessees.RemoveAt(0);
        _knownLessees.Add(lessee);
    }

    /// <summary>Uses that lessee in this node's requests from now on. Zero, which means none, is ignored.</summary>
    public void Adopt(ulong lessee)
    {
        if (lessee != 0) _current = lessee;
    }
}
