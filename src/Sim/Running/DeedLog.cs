namespace Ocf.Sim;

/// <summary>
/// The deeds of a run, in order. A step that repeats may do more than a reader wants: only the first ones are kept, and
/// <see cref="IsCut"/> says that there were others.
/// </summary>
internal sealed class DeedLog
{
    private const int Kept = 10_000;

    private readonly List<Deed> _deeds = [];

    public IReadOnlyList<Deed> Deeds => _deeds;

    public bool IsCut { get; private set; }

    /// <summary>Gets the deeds instead, for the log of a run that has several stages.</summary>
    public Action<Deed>? PassTo { get; init; }

    public void Add(Deed deed)
    {
        if (PassTo is not null) PassTo(deed);
        else if (_deeds.Count < Kept) _deeds.Add(deed);
        else IsCut = true;
    }
}
