namespace Ocf.Real;

/// <summary>
/// Realtime priority for a thread while it needs little processor time, and ordinary priority while it is busy, like
/// the sporadic server of POSIX that Linux lacks. A node that carried a flood of messages at realtime priority kept the
/// programs of its machine waiting, and among them those that the messages were for.
/// </summary>
/// <remarks>
/// An ordinary thread may find no processor on a machine that is overloaded, so its priority must return without its
/// help. The thread owns a mutex for which a realtime thread, the lender, waits. A busy owner lets the lender in, and
/// the lender then stays away for one period.
/// </remarks>
internal sealed class SporadicPriority : IDisposable
{
    /// <summary>In milliseconds: the longest that ordinary threads can hold up a turn. Far below any token.</summary>
    private const int Period = 20;

    /// <summary>A thread is busy if it has used more than this part of one processor.</summary>
    private const double Budget = 0.25;

    private readonly PriorityMutex _mutex = new();
    private readonly TimeProvider _time;
    private readonly Func<TimeSpan> _threadTime;
    private long _since;
    private TimeSpan _used;
    private bool _isOver;

    /// <summary>Raises the calling thread, which alone may use this object.</summary>
    public SporadicPriority(TimeProvider time, Func<TimeSpan> threadTime)
    {
        (_time, _threadTime, _since, _used) = (time, threadTime, time.GetTimestamp(), threadTime());
        _mutex.Enter();
        IsRealtime = Scheduling.TryRaise();
        if (HasLender) new Thread(Lend) { Name = "priority", IsBackground = true }.Start();
    }

    /// <summary>False where the system allows no realtime threads.</summary>
    public bool IsRealtime { get; }

    /// <summary>Without inheritance the thread keeps its priority.</summary>
    private bool HasLender => IsRealtime && _mutex.Inherits;

    /// <summary>The thread has done a piece of work, and may wait for the next.</summary>
    public void EndTurn()
    {
        if (!HasLender || _time.GetElapsedTime(_since) is not { TotalMilliseconds: > Period } passed) return;
        var used = _threadTime();
        // The lender cannot help while the mutex changes hands.
        if (Scheduling.TryRaise() && used - _used > Budget * passed)
        {
            _mutex.Exit();
            _mutex.Enter();
            Scheduling.Lower();
        }

        (_since, _used) = (_time.GetTimestamp(), used);
    }

    /// <summary>The thread keeps realtime priority, because it may have to report why its node has ended.</summary>
    public void Dispose()
    {
        if (HasLender) Scheduling.TryRaise();
        _isOver = true;
        _mutex.Exit();
    }

    private void Lend()
    {
        Scheduling.TryRaise();
        _mutex.Enter();
        // A lender that came back after the owner's next check would raise a busy owner for a whole period.
        while (!_isOver) _mutex.ExitFor(Period - 1);
        _mutex.Exit();
    }
}
