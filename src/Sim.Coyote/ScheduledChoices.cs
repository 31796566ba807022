using Ocf.Scenarios;

namespace Ocf.Sim.Coyote;

/// <summary>
/// Lets Coyote make the choices of a <see cref="FaultBudget"/>, and derives all others from the seed. Both are recorded
/// in the usual way, so a trace replays without Coyote.
/// </summary>
internal sealed class ScheduledChoices(IChoices seeded, Operations operations, RaceWindow window) : IChoices
{
    // The streams that decide whether the budget makes a move now, and those that decide which move it makes.
    private readonly List<int> _momentStreams = [];
    private readonly List<int> _moveStreams = [];

    public int Open(string domain, string owner)
    {
        var stream = seeded.Open(domain, owner);
        if (domain == FaultBudget.TimingStreamName) _momentStreams.Add(stream);
        if (domain == FaultBudget.MoveStreamName) _moveStreams.Add(stream);
        return stream;
    }

    public long Choose(int stream, long count)
    {
        if (!_momentStreams.Contains(stream) && !_moveStreams.Contains(stream)) return seeded.Choose(stream, count);
        window.OnChoice();
        if (_moveStreams.Contains(stream)) return operations.Pick((int)count);

        // In a moment stream, the highest choice means that a move follows.
        return operations.MoveComesFirst() ? count - 1 : 0;
    }
}
