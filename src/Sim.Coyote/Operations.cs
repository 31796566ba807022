using Microsoft.Coyote.Random;
using Microsoft.Coyote.Runtime;
using ControlledThread = Microsoft.Coyote.Rewriting.Types.Threading.Thread;

namespace Ocf.Sim.Coyote;

/// <summary>
/// Lets Coyote, Microsoft's systematic concurrency tester, make the simulator's nondeterministic choices in one test
/// iteration. Coyote only chooses which "operation" (a controlled thread) runs next, so each source of nondeterminism
/// is represented by an operation.
/// </summary>
/// <remarks>
/// <list type="bullet">
/// <item>The root operation runs the simulated world, and calls the methods of this class.</item>
/// <item>
/// Each "lane" has an operation. A lane is an ordered source of inputs: a link, or a node's timers, disk or replies.
/// </item>
/// <item>The next "move", which is an action of the test such as injecting a fault, has an operation.</item>
/// </list>
/// Operations persist across scheduling points, so a priority or a delay that Coyote assigns to one has a lasting
/// effect. Coyote keeps an operation enabled once its wait condition has been true. Each method therefore returns only
/// when all other operations are waiting again, because one left enabled would add equivalent schedules.
/// </remarks>
/// <param name="isExhaustive">
/// True for the depth-first strategy, which tracks integer choices separately from schedules and goes wrong if one
/// depends on the other. All choices are then expressed as scheduling decisions.
/// </param>
internal sealed class Operations(bool isExhaustive)
{
    // The ids of each lane's waiting inputs. Never enumerated, so the dictionary's order cannot affect a run.
    private readonly Dictionary<int, Queue<long>> _lanes = [];
    private readonly Queue<long> _delivered = new();
    private Move? _move;

    // The number of operations that have been created, but have not begun to run.
    private int _startingCount;

    /// <summary>Enables the lanes of these inputs. Each lane delivers its own inputs in order.</summary>
    /// <returns>The ids of the inputs, in the order in which Coyote has scheduled their delivery.</returns>
    public Queue<long> ScheduleInputs(List<DueInput> inputs)
    {
        foreach (var input in inputs)
            if (!_lanes.ContainsKey(input.Lane))
                StartLane(input.Lane);
        _delivered.Clear();
        foreach (var input in inputs) _lanes[input.Lane].Enqueue(input.Id);
        Operation.PauseUntil(() => _delivered.Count == inputs.Count);
        return _delivered;
    }

    /// <summary>
    /// Lets the next move race with the root operation. Returns true if Coyote schedules the move first.
    /// </summary>
    public bool MoveComesFirst()
    {
        _move ??= StartMove();
        var move = _move;
        move.IsEnabled = true;
        SchedulingPoint.Interleave();
        // The move clears its flag when it runs.
        var isFirst = !move.IsEnabled;
        Operation.PauseUntil(() => !move.IsEnabled);
        return isFirst;
    }

    /// <summary>
    /// Chooses one of <c>count</c> alternatives. The next move then gets a new operation, with its own priority.
    /// </summary>
    public int Pick(int count)
    {
        if (isExhaustive) return PickByBisection(count);
        var picked = Generator.Create().NextInteger(count);
        if (_move is not { } move) return picked;
        // End the current move's operation, and wait until it has run for the last time.
        _move = null;
        move.IsOver = true;
        move.IsEnabled = true;
        Operation.PauseUntil(() => !move.IsEnabled);
        return picked;
    }

    /// <summary>
    /// Chooses by binary search over scheduling decisions, because each decision costs several thread switches.
    /// </summary>
    private int PickByBisection(int count)
    {
        var low = 0;
        var high = count;
        while (high - low > 1)
        {
            var middle = (low + high) / 2;
            if (MoveComesFirst()) low = middle;
            else high = middle;
        }

        return low;
    }

    private void StartLane(int lane)
    {
        var waiting = new Queue<long>();
        _lanes[lane] = waiting;
        StartOperation(() =>
        {
            // Coyote interrupts this loop at the end of the iteration.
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
        StartOperation(() =>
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
    private void StartOperation(Action body)
    {
        _startingCount++;
        var thread = ControlledThread.Create(() =>
        {
            _startingCount--;
            body();
        });
        SchedulingPoint.Suppress();
        ControlledThread.Start(thread);
        SchedulingPoint.Resume();
        Operation.PauseUntil(() => _startingCount == 0);
    }

    /// <summary>The flags by which the root operation controls the operation of the fault budget's next move.</summary>
    private sealed class Move
    {
        /// <summary>Set by the root operation to let the move run, and cleared by the move when it has run.</summary>
        public bool IsEnabled { get; set; }

        /// <summary>Set by the root operation to end the move's operation.</summary>
        public bool IsOver { get; set; }
    }
}
