using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// Runs child processes, all on one thread that waits for exits, pipes and deadlines at once (paper 4.4.1). It is not
/// the node's thread: starting a program takes milliseconds, and is not done at realtime priority.
/// </summary>
/// <remarks>
/// This class does not limit how many children run at once. <c>Ocf.Core</c> sets that limit, so that the simulator
/// covers it too.
/// </remarks>
internal sealed class ChildRunner : IDisposable
{
    /// <summary>
    /// After this many starts the running children are served, so that a burst of starts does not delay their results.
    /// </summary>
    private const int StartsPerTurn = 8;

    /// <summary>How often, in milliseconds, dead orphans are reaped if this process adopts them.</summary>
    private const int OrphanPollMilliseconds = 100;

    /// <summary>A running child has four poll entries, in this order: its exit, stdout, stderr and stdin.</summary>
    private const int PollEntriesPerChild = 4;

    private readonly object _gate = new();
    private readonly Queue<Job> _waiting = new();
    private readonly Queue<Job> _urgent = new();
    private readonly List<(RunningChild Child, Action<ChildResult> Done)> _running = [];

    // Children that were killed and reported as timed out, but have not exited yet.
    private readonly List<RunningChild> _abandoned = [];
    private readonly List<Libc.PollEntry> _pollEntries = [];
    private readonly byte[] _buffer = new byte[8192];
    private readonly bool _adoptsOrphans;
    private readonly ChildNotes? _notes;
    private readonly Func<int, int, int> _signal;

    // The two ends of a pipe through which other threads interrupt the runner's poll.
    private readonly int _wakeRead;
    private readonly int _wakeWrite;
    private readonly Thread _thread;
    private bool _stopping;

    /// <param name="adoptsOrphans">
    /// Whether orphans become children of this process, as with process 1 of a container. They must be reaped, or a
    /// dead service looks alive to an agent that asks for its process id.
    /// </param>
    /// <param name="notes">Marks the children so that the next incarnation can kill them; null to mark none.</param>
    /// <param name="signal">Sends a signal to a process; null to use kill(2).</param>
    public ChildRunner(bool adoptsOrphans = false, ChildNotes? notes = null, Func<int, int, int>? signal = null)
    {
        _adoptsOrphans = adoptsOrphans;
        _notes = notes;
        _signal = signal ?? Libc.Signal;
        Span<int> pipeEnds = stackalloc int[2];
        if (Libc.Pipe(pipeEnds, Libc.CloseOnExec | Libc.NonBlocking) != 0)
            throw new IOException(Marshal.GetLastPInvokeErrorMessage());
        _wakeRead = pipeEnds[0];
        _wakeWrite = pipeEnds[1];
        _thread = new Thread(Loop) { Name = "children", IsBackground = true };
        _thread.Start();
    }

    /// <summary>The clock of the timeouts.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Queues a program to be run.</summary>
    /// <param name="done">Called once, on the runner's thread.</param>
    public void Run(ChildSpec spec, Action<ChildResult> done)
    {
        // This process has raised its limit on open files, so give the child the original soft limit.
        if (DescriptorLimit.ForChildren is { } softLimit)
            spec = Prologue.Prepend(spec, $"ulimit -Sn {softLimit} 2> /dev/null");
        var job = new Job(_notes?.WithNote(spec) ?? spec, done);
        var queue = spec.IsUrgent ? _urgent : _waiting;
        lock (_gate) queue.Enqueue(job);
        Wake();
    }

    public Task<ChildResult> RunAsync(ChildSpec spec)
    {
        var source = new TaskCompletionSource<ChildResult>(TaskCreationOptions.RunContinuationsAsynchronously);
        Run(spec, source.SetResult);
        return source.Task;
    }

    /// <summary>
    /// Kills every running child with its process group, and waits up to a grace period for them to exit.
    /// </summary>
    public void Dispose()
    {
        lock (_gate) _stopping = true;
        Wake();
        _thread.Join();
        _ = Libc.Close(_wakeRead);
        _ = Libc.Close(_wakeWrite);
    }

    private void Wake() => _ = Libc.Write(_wakeWrite, [0], count: 1);

    private void Loop()
    {
        Scheduling.RestoreStartPriority();
        while (!IsStopRequested())
        {
            StartQueuedJobs();
            Poll();
        }

        foreach (var (child, _) in _running) child.Kill();
        while (_running.Count > 0) Poll();
    }

    private bool IsStopRequested()
    {
        lock (_gate) return _stopping;
    }

    private void StartQueuedJobs()
    {
        for (var started = 0; started < StartsPerTurn; started++)
        {
            Job next;
            lock (_gate)
                if (!_urgent.TryDequeue(out next) && !_waiting.TryDequeue(out next))
                    return;
            if (RunningChild.TryStart(next.Spec, _signal, Time, out var reason) is { } child)
                _running.Add((child, next.Done));
            else next.Done(new ChildResult(ChildEnd.NotStarted, Code: 0, Output: "", $"{next.Spec.Path}: {reason}"));
        }

        // More jobs may be waiting, so keep the next poll from blocking.
        Wake();
    }

    /// <summary>
    /// Waits for the next event or deadline, and handles it. The poll list has the wake-up pipe first, then the entries
    /// of each running child, then one entry for each abandoned child.
    /// </summary>
    private void Poll()
    {
        _pollEntries.Clear();
        AddPollEntry(_wakeRead, Libc.Readable);
        var timeout = _adoptsOrphans ? OrphanPollMilliseconds : Timeout.Infinite;
        foreach (var (child, _) in _running)
        {
            AddPollEntry(child.Handle, Libc.Readable);
            AddPollEntry(child.Output, Libc.Readable);
            AddPollEntry(child.Error, Libc.Readable);
            AddPollEntry(child.Input, Libc.Writable);
            var untilDeadline = child.MillisecondsUntilDeadline();
            timeout = timeout < 0 ? untilDeadline : Math.Min(timeout, untilDeadline);
        }

        foreach (var child in _abandoned) AddPollEntry(child.Handle, Libc.Readable);
        var polled = CollectionsMarshal.AsSpan(_pollEntries);
        _ = Libc.Poll(polled, (nuint)polled.Length, timeout);
        if (polled[0].ReturnedEvents != 0) _ = Libc.Read(_wakeRead, _buffer, (nuint)_buffer.Length);
        // Reap the abandoned children first, because serving the running ones can add to that list.
        ReapAbandoned(polled[(1 + _running.Count * PollEntriesPerChild)..]);
        HandleChildEvents(polled[1..]);
        if (_adoptsOrphans) ReapOrphans();
    }

    private void AddPollEntry(int descriptor, short events) =>
        _pollEntries.Add(new Libc.PollEntry { Descriptor = descriptor, RequestedEvents = events });

    private void HandleChildEvents(ReadOnlySpan<Libc.PollEntry> polled)
    {
        // From the last to the first, so that removing a finished one does not shift those still to serve.
        for (var i = _running.Count - 1; i >= 0; i--)
        {
            var (child, done) = _running[i];
            var entries = polled.Slice(i * PollEntriesPerChild, PollEntriesPerChild);
            var hasExited = entries[0].ReturnedEvents != 0;
            if (entries[1].ReturnedEvents != 0) child.OnOutput(_buffer);
            if (entries[2].ReturnedEvents != 0) child.OnError(_buffer);
            if (entries[3].ReturnedEvents != 0) child.OnWritable();
            if (hasExited)
            {
                _running.RemoveAt(i);
                done(Prologue.TranslateShellError(child.Finish(_buffer)));
            }
            else if (child.EnforceDeadline())
            {
                _running.RemoveAt(i);
                _abandoned.Add(child);
                done(child.GiveUp(_buffer));
            }
        }
    }

    private void ReapAbandoned(ReadOnlySpan<Libc.PollEntry> polled)
    {
        for (var i = _abandoned.Count - 1; i >= 0; i--)
        {
            if (polled[i].ReturnedEvents == 0) continue;
            _ = _abandoned[i].Reap();
            _abandoned.RemoveAt(i);
        }
    }

    /// <summary>
    /// Reaps dead orphans. Peeks at each dead process first, so that the exit code of one of our own children is never
    /// lost.
    /// </summary>
    private void ReapOrphans()
    {
        while (Libc.PeekDeadChild() is > 0 and var processId)
        {
            // Poll reaps this runner's own children. Until then, PeekDeadChild would return the same process again.
            if (IsTrackedChild(processId)) return;
            _ = Libc.Wait(processId, out _, Libc.WaitNoHang);
        }
    }

    private bool IsTrackedChild(int processId)
    {
        foreach (var (child, _) in _running)
            if (child.Process == processId)
                return true;
        foreach (var child in _abandoned)
            if (child.Process == processId)
                return true;
        return false;
    }

    private readonly record struct Job(ChildSpec Spec, Action<ChildResult> Done);
}
