namespace Ocf.Real;

/// <summary>
/// Gives a thread realtime priority while it uses little processor time, and ordinary priority while it is busy, like
/// the POSIX sporadic server that Linux lacks. A node that handled a flood of messages at realtime priority would
/// starve the other processes on its machine, including the clients that the messages are for.
/// </summary>
/// <remarks>
/// On an overloaded machine an ordinary thread may not be scheduled at all, so its priority must come back without its
/// help. For this the thread owns a priority-inheritance mutex, on which a realtime helper thread, the lender, waits.
/// While the lender waits, the owner inherits its priority. A busy owner briefly hands the mutex to the lender, which
/// then sleeps for one period before it waits again.
/// </remarks>
internal sealed class SporadicPriority : IDisposable
{
    /// <summary>
    /// The length of one accounting period, in milliseconds. It is also the longest time for which ordinary threads can
    /// delay the owner, and is far below any token timeout.
    /// </summary>
    private const int PeriodMilliseconds = 20;

    /// <summary>A thread is busy if it has used more than this part of one processor.</summary>
    private const double MaxProcessorShare = 0.25;

    private readonly PriorityMutex _mutex = new();
    private readonly TimeProvider _time;
    private readonly Func<TimeSpan> _threadTime;
    private long _periodStart;
    private TimeSpan _threadTimeAtPeriodStart;
    private bool _isDisposed;

    /// <summary>Raises the calling thread to realtime priority. Only that thread may use this object.</summary>
    /// <param name="time">The clock that measures the periods.</param>
    /// <param name="threadTime">Returns the processor time that the calling thread has used so far.</param>
    public SporadicPriority(TimeProvider time, Func<TimeSpan> threadTime)
    {
        _time = time;
        _threadTime = threadTime;
        _periodStart = time.GetTimestamp();
        _threadTimeAtPeriodStart = threadTime();
        _mutex.Enter();
        IsRealtime = Scheduling.TryRaiseToRealtime();
        if (HasLender) new Thread(RunLender) { Name = "priority", IsBackground = true }.Start();
    }

    /// <summary>False where the system allows no realtime threads.</summary>
    public bool IsRealtime { get; }

    /// <summary>
    /// Whether a lender thread runs. Without priority inheritance there is none, and the thread stays realtime.
    /// </summary>
    private bool HasLender => IsRealtime && _mutex.HasPriorityInheritance;

    /// <summary>
    /// Called after each piece of work. Lowers the thread's priority if it has exceeded its budget in the last period.
    /// </summary>
    public void EndTurn()
    {
        if (!HasLender) return;
        var elapsed = _time.GetElapsedTime(_periodStart);
        if (elapsed.TotalMilliseconds <= PeriodMilliseconds) return;
        var used = _threadTime();
        // Raise the priority first, because the lender cannot lend its own while the mutex changes hands.
        if (Scheduling.TryRaiseToRealtime() && used - _threadTimeAtPeriodStart > MaxProcessorShare * elapsed)
        {
            // Hand the mutex to the lender, which then sleeps instead of waiting for it, and so lends no priority.
            _mutex.Exit();
            _mutex.Enter();
            Scheduling.LowerToBatch();
        }

        _periodStart = _time.GetTimestamp();
        _threadTimeAtPeriodStart = used;
    }

    /// <summary>
    /// Stops the lender. The thread keeps realtime priority, because it may have to report why its node has ended.
    /// </summary>
    public void Dispose()
    {
        if (HasLender) Scheduling.TryRaiseToRealtime();
        _isDisposed = true;
        _mutex.Exit();
    }

    private void RunLender()
    {
        Scheduling.TryRaiseToRealtime();
        _mutex.Enter();
        // Sleep for slightly less than a period. If the lender resumed waiting only after the owner's next check, a
        // busy owner would inherit realtime priority for a whole period.
        while (!_isDisposed) _mutex.ExitFor(PeriodMilliseconds - 1);
        _mutex.Exit();
    }
}
