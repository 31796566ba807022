using Microsoft.Coyote.Runtime;
using Microsoft.Coyote.Specifications;

namespace Ocf.Tests;

/// <summary>
/// One run under Coyote, which lets one thread go at a time and makes every choice. A thread can be preempted before
/// each statement of the product. Time advances only when no thread can run, so a timeout fires only if it is due.
/// </summary>
/// <param name="planted">The planted race that is active; empty for none.</param>
internal sealed class Iteration(string planted)
{
    private const int Shown = 24;

    /// <summary>A new statement counts as so many. Else the loops that read frames get most preemptions.</summary>
    private const int NewWeight = 8;

    /// <summary>A preempted thread misses at most so much time: some writes of the node, but no timeout.</summary>
    private const int LongestPreemptionMs = 20;

    // Not static: the threads of a failed iteration still unwind while the next one runs.
    private static readonly AsyncLocal<Iteration> Flowing = new();

    private readonly ICoyoteRuntime _runtime = RuntimeProvider.Current;
    private readonly List<Pause> _pauses = [];
    private readonly List<Func<bool>> _blocked = [];
    private readonly HashSet<string> _reached = [];
    private readonly Queue<string> _lastStatements = new();
    private readonly Queue<(TimeSpan At, ulong Connection, object Frame)> _lastFrames = new();
    private long _statements;
    private long _wakeUps;
    private ulong _lastNumber;
    private int _untilPreemption;
    private int _spacing;

    public static Iteration Current => Flowing.Value ?? throw new InvalidOperationException("no iteration runs");

    public VirtualTime Time { get; } = new();

    /// <summary>Of all statements in their order. Two runs with the same are the same run.</summary>
    public long Fingerprint { get; private set; }

    public static bool IsPlanted(string id) => Current.Has(id);

    /// <summary>Stands before each statement of the product.</summary>
    public static void Before(string statement) => Current.OnStatement(statement);

    public void Begin() => Flowing.Value = this;

    /// <summary>Preemptions cost time, and are of no use while a scene is set up or judged.</summary>
    public void Preempt(bool isOn)
    {
        _spacing = isOn ? 32 << 2 * Choose(3) : 0;
        if (isOn) _untilPreemption = 1 + Choose(_spacing);
    }

    /// <summary>From zero to below the count.</summary>
    public int Choose(int count) => _runtime.RandomInteger(count);

    /// <summary>Blocks for up to a thousand statements of other threads, or some milliseconds.</summary>
    public void Sometime() => Wait(Choose(32 << Choose(6)));

    /// <summary>As a system call does.</summary>
    public void BlockUntil(Func<bool> condition)
    {
        _blocked.Add(condition);
        Operation.PauseUntil(condition);
        _blocked.Remove(condition);
        _wakeUps++;
    }

    /// <summary>Keeps a request or an answer for the message of a failure.</summary>
    public void OnFrame(ulong connection, object frame)
    {
        if (_lastFrames.Count == Shown) _lastFrames.Dequeue();
        _lastFrames.Enqueue((Time.Now, connection, frame));
    }

    /// <summary>Ends the iteration with a failure.</summary>
    public Exception Fail(string what)
    {
        var message = $"{what}\nat {Time.Now} of run {Fingerprint}, after {string.Join(' ', _lastStatements)}"
            + string.Concat(_lastFrames.Select(each => $"\n{each.At} connection {each.Connection}: {each.Frame}"));
        Specification.Assert(false, "{0}", message);
        return new InvalidOperationException(message);
    }

    /// <summary>Advances time whenever all other threads wait. False if the condition is not met in time.</summary>
    public bool RunUntil(Func<bool> isDone, TimeSpan limit)
    {
        for (var end = Time.Now + limit; ;)
        {
            AwaitOthers();
            if (_pauses.Where(pause => pause.Deadline < Time.Next).MinBy(pause => pause.Until) is { } due)
                _pauses.Remove(due);
            else if (_pauses.Count == 0 && isDone()) return true;
            else if (Time.Next > end) return false;
            else Time.Advance();
        }
    }

    /// <summary>
    /// Coyote ends a sleep when no other thread can run, or after a random number of steps below 2^31. It overlooks a
    /// thread whose condition has just come true, so only a sleep without such a thread counts.
    /// </summary>
    private void AwaitOthers()
    {
        // Threads have consecutive numbers. Most timers of the node start none, and need no sleep.
        var mayRun = Operation.GetNextId() != ++_lastNumber;
        if (!mayRun && !_blocked.Exists(condition => condition())) return;
        for (var seen = -1L; seen != _wakeUps || _blocked.Exists(condition => condition());)
        {
            seen = _wakeUps;
            Thread.Sleep(1);
        }

        _lastNumber = Operation.GetNextId() ?? 0;
    }

    private bool Has(string id) => id == planted;

    private void OnStatement(string statement)
    {
        foreach (var letter in statement) Fingerprint = (Fingerprint * 31 + letter) % int.MaxValue;
        if (_lastStatements.Count == Shown) _lastStatements.Dequeue();
        _lastStatements.Enqueue(statement);
        _statements++;
        var hasWoken = _pauses.Count > 0 && _pauses.RemoveAll(pause => pause.Until <= _statements) > 0;
        var isPreempted = _spacing > 0 && (_untilPreemption -= _reached.Add(statement) ? NewWeight : 1) <= 0;
        if (isPreempted) _untilPreemption = 1 + Choose(2 * _spacing);
        if (isPreempted || hasWoken && Choose(2) == 0) Wait(Choose(16 << Choose(5)));
        else if (hasWoken) SchedulingPoint.Interleave();
    }

    private void Wait(int statements)
    {
        var longest = TimeSpan.FromMilliseconds(Choose(3) == 0 ? Choose(4) : LongestPreemptionMs);
        var pause = new Pause(_statements + statements, Time.Now + longest);
        _pauses.Add(pause);
        BlockUntil(() => !_pauses.Contains(pause));
    }

    private sealed class Pause(long until, TimeSpan deadline)
    {
        public long Until => until;

        public TimeSpan Deadline => deadline;
    }
}
