namespace Ocf.Scenarios;

/// <summary>Counts the distinct views installed in a run that have at least a given number of members.</summary>
internal sealed class ViewCounter(ITruth truth, int minMembers) : IMeter
{
    private const int MaxViews = 10_000;

    private readonly HashSet<ulong> _installed = [];

    public void Look()
    {
        for (var i = 0; i < truth.NewlyInstalled.Count && _installed.Count < MaxViews; i++)
            if (truth.NewlyInstalled[i].View.Members.Count >= minMembers)
                _installed.Add(truth.NewlyInstalled[i].View.Id.Packed);
    }

    public IReadOnlyList<long> Finish() => [_installed.Count];
}
