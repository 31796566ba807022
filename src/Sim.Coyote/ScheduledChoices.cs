using Ocf.Scenarios;

namespace Ocf.Sim.Coyote;

/// <summary>
/// Leaves the streams of a <see cref="FaultBudget"/> to Coyote, and all others to the seed. A recording of them is like
/// any other, so a trace replays without Coyote.
/// </summary>
internal sealed class ScheduledChoices(IChoices seeded, Operations operations, RaceWindow window) : IChoices
{
    private readonly List<int> _moments = [];
    private readonly List<int> _moves = [];

    public int Open(string domain, string owner)
    {
        var stream = seeded.Open(domain, owner);
        if (domain == FaultBudget.MomentDomain) _moments.Add(stream);
        if (domain == FaultBudget.MoveDomain) _moves.Add(stream);
        return stream;
    }

    public long Choose(int stream, long count)
    {
        if (!_moments.Contains(stream) && !_moves.Contains(stream)) return seeded.Choose(stream, count);
        window.OnChoice();
        return _moves.Contains(stream) ? operations.Pick((int)count) : operations.MoveComesFirst() ? count - 1 : 0;
    }
}
