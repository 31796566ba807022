using Microsoft.Coyote.Random;
using Microsoft.Coyote.Runtime;
using ControlledThread = Microsoft.Coyote.Rewriting.Types.Threading.Thread;

namespace Ocf.Sim.Coyote;

/// <summary>
/// The controlled operations of one iteration. The root operation runs the world and calls these methods. Each lane (a
/// link, or the timers, the disk or the replies of a node) is an operation, and so is the next move of a fault budget.
/// They live across scheduling points, so a priority or a delay that Coyote gives to one has a lasting effect.
/// </summary>
/// <remarks>
/// Coyote keeps an operation enabled once its condition has held. So each method returns only when all others wait
/// again: a leftover would add schedules that differ in nothing.
/// </remarks>
/// <param name="isExhaustive">
/// Coyote's depth-first strategy keeps integers apart from schedules, and loses its way if one depends on the other. It
/// is then asked for schedules only.
/// </param>
internal sealed class Operations(bool isExhaustive)
{
    private readonly Dictionary<int, Queue<long>> _lanes = []; // Looked up, never enumerated.
    private readonly Queue<long> _delivered = new();
    private Move? _move;
    private int _starting;

    /// <summary>Enables the lanes of these inputs, each of which delivers its own in order.</summary>
    /// <returns>The ids of the inputs, in the order in which Coyote has scheduled their delivery.</returns>
    public Queue<long> Race(List<DueInput> inputs)
    {
        foreach (var input in inputs)
            if (!_lanes.ContainsKey(input.Lane))
                StartLane(input.Lane);
        _delivered.Clear();
        foreach (var input in inputs) _lanes[input.Lane].Enqueue(input.Id);
        Operation.PauseUntil(() => _delivered.Count == inputs.Count);
        return _delivered;
    }

    /// <summary>Enables the next move beside the world. True if Coyote schedules the move first.</summary>
    public bool MoveComesFirst()
    {
        var move = _move ??= StartMove();
        move.IsEnabled = true;
        SchedulingPoint.Interleave();
        var isFirst = !move.IsEnabled;
        Operation.PauseUntil(() => !move.IsEnabled);
        return isFirst;
    }

    /// <summary>One of so many alternatives. The next move is another operation, with its own priority.</summary>
    public int Pick(int count)
    {
        if (isExhaustive) return Bisect(count);
        var picked = Generator.Create().NextInteger(count);
        if (_move is not { } move) return picked;
        (_move, move.IsOver, move.IsEnabled) = (null, true, true);
        Operation.PauseUntil(() => !move.IsEnabled);
        return picked;
    }

    /// <summary>Each question costs several switches of threads, so it halves the alternatives.</summary>
    private int Bisect(int count)
    {
        var (low, high) = (0, count);
        while (high - low > 1)
            if (MoveComesFirst()) low = (low + high) / 2;
            else high = (low + high) / 2;
        return low;
    }

    private void StartLane(int lane)
    {
        var waiting = _lanes[lane] = new Queue<long>();
        Start(() =>
        {
            // The end of the iteration interrupts it.
            while (true)
            {
                Operation.PauseUntil(() => waiting.Count > 0);
                if (!waiting.TryDequeue(out var input)) return;
                _delivered.Enqueue(input);
                if (waiting.Count > 0) SchedulingPoint.Interleave();
            }
        });
    }

    private Move StartMove()
    {
        var move = new Move();
        Start(() =>
        {
            while (!move.IsOver)
            {
                Operation.PauseUntil(() => move.IsEnabled);
                if (!move.IsEnabled) return;
                move.IsEnabled = false;
            }
        });
        return move;
    }

    /// <summary>Runs a new operation up to its first wait, without a choice for Coyote.</summary>
    private void Start(Action body)
    {
        _starting++;
        var thread = ControlledThread.Create(() =>
        {
            _starting--;
            body();
        });
        SchedulingPoint.Suppress();
        ControlledThread.Start(thread);
        SchedulingPoint.Resume();
        Operation.PauseUntil(() => _starting == 0);
    }

    private sealed class Move
    {
        public bool IsEnabled { get; set; }

        public bool IsOver { get; set; }
    }
}
