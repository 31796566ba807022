using Ocf.Scenarios;

namespace Ocf.Sim.Coyote;

/// <summary>
/// The source of choices for a simulated run that Coyote, a systematic concurrency tester, explores. Coyote decides
/// when a <see cref="FaultBudget"/> makes a move, such as injecting a fault, and which move. All other choices come
/// from the seed. Both kinds of choice are recorded in the run's trace, so the trace replays without Coyote.
/// </summary>
/// <remarks>A stream is a numbered sequence of choices that one part of the simulator opens for one purpose.</remarks>
internal sealed class ScheduledChoices(IChoices seeded, Operations operations, RaceWindow window) : IChoices
{
    // The streams that decide whether the budget makes a move now, and those that decide which move it makes.
    private readonly List<int> _timingStreams = [];
    private readonly List<int> _moveStreams = [];

    public int Open(string domain, string owner)
    {
        var stream = seeded.Open(domain, owner);
        if (domain == FaultBudget.TimingStreamName) _timingStreams.Add(stream);
        if (domain == FaultBudget.MoveStreamName) _moveStreams.Add(stream);
        return stream;
    }

    public long Choose(int stream, long count)
    {
        var isCoyoteChoice = _timingStreams.Contains(stream) || _moveStreams.Contains(stream);
        if (!isCoyoteChoice) return seeded.Choose(stream, count);
        window.OnChoice(); // Counts the choices that Coyote makes.
        if (_moveStreams.Contains(stream)) return operations.Pick((int)count);

        // This is a timing stream, in which the highest choice means "make a move now". Coyote lets the move race with
        // the simulation, and the move is made now if Coyote schedules it first.
        return operations.MoveComesFirst() ? count - 1 : 0;
    }
}
