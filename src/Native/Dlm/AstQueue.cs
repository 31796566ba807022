using System.Collections.Concurrent;

namespace Ocf.Native;

/// <summary>
/// Runs the ASTs (libdlm's completion and blocking callbacks) of one lockspace handle in order. They run on the
/// handle's thread, in <c>dlm_dispatch</c>, or during a synchronous call.
/// </summary>
/// <remarks>
/// To dispatch is to run queued ASTs. If the handle has a thread of its own, that thread dispatches. Otherwise the
/// client's thread that last called <see cref="Dispatch"/> is expected to continue. If an AST then waits for too long,
/// a thread that is blocked in <see cref="RunUntil"/> takes over.
/// </remarks>
internal sealed unsafe class AstQueue : IDisposable
{
    /// <summary>The stack size that glibc usually gives a thread.</summary>
    private const int StackBytes = 8 << 20;

    /// <summary>
    /// How long an AST may wait before another thread takes over dispatching. A timeout is needed because a client does
    /// not announce that a thread has stopped dispatching.
    /// </summary>
    private const int TakeoverMilliseconds = 1000;

    private static readonly ConcurrentDictionary<int, AstQueue> QueuesByFd = [];

    // The queue of callbacks, with the descriptor that the client polls.
    private readonly Mailbox _mailbox = new();

    // The lockspace's monitor, which guards the fields below.
    private readonly object _gate;

    // The handle's own dispatching thread, if the client has started one.
    private Thread? _thread;

    // The thread that last called Dispatch; null if none has, or if another thread has taken over.
    private Thread? _lastDispatcher;

    // The Environment.TickCount64 from which another thread may take over.
    private long _takeoverAt;
    private int _pendingCount;
    private bool _isClosed;

    public AstQueue(object gate)
    {
        _gate = gate;
        QueuesByFd[Fd] = this;
    }

    public int Fd => _mailbox.Fd;

    /// <summary>Returns the queue that owns a descriptor. Throws <c>EBADF</c> if there is none.</summary>
    public static AstQueue GetByFd(int fd) =>
        QueuesByFd.GetValueOrDefault(fd)
            ?? throw new ErrnoException(Errno.EBADF, $"{fd} is no descriptor of a lockspace");

    /// <summary>Queues an AST. The caller must hold the monitor.</summary>
    /// <param name="prepare">
    /// Runs under the monitor just before the AST. Returns the routine to call, or zero to call none.
    /// </param>
    public void Post(Func<(nint Routine, nint Argument)> prepare)
    {
        if (_pendingCount == 0) PostponeTakeover();
        _pendingCount++;
        _mailbox.Post(() =>
        {
            (nint Routine, nint Argument) ast;
            lock (_gate)
            {
                _pendingCount--;
                PostponeTakeover();
                ast = _isClosed ? default : prepare();
                Monitor.PulseAll(_gate);
            }

            if (ast.Routine != 0) ((delegate* unmanaged<nint, void>)ast.Routine)(ast.Argument);
        });
        Monitor.PulseAll(_gate);
    }

    /// <summary>Makes every later dispatch throw this exception, once no ASTs are left.</summary>
    public void Fail(ErrnoException failure) => _mailbox.Fail(failure);

    /// <summary>Runs the pending ASTs on the calling thread, without waiting for more.</summary>
    public void Dispatch()
    {
        lock (_gate) _lastDispatcher = Thread.CurrentThread;
        _mailbox.Dispatch(0);
    }

    public void StartThread()
    {
        lock (_gate)
        {
            if (_thread is not null) throw new ErrnoException(Errno.EEXIST, "the lockspace has a thread already");
            var thread = new Thread(() => RunUntil(() => false), StackBytes) { IsBackground = true, Name = "dlm-ast" };
            thread.Start();
            _thread = thread;
        }
    }

    /// <summary>
    /// Waits until a condition holds or the handle is closed. Runs ASTs meanwhile, unless another thread dispatches
    /// them, because the awaited grant may depend on a blocking callback (BAST) in this same process.
    /// </summary>
    public void RunUntil(Func<bool> isDone)
    {
        while (true)
        {
            lock (_gate)
            {
                while (!_isClosed && !isDone())
                {
                    var delay = GetDispatchDelay();
                    if (delay == 0) break;
                    Monitor.Wait(_gate, delay);
                }

                if (_isClosed || isDone()) return;
            }

            try
            {
                _mailbox.Dispatch(milliseconds: 0, maxCallbacks: 1);
            }
            catch (ErrnoException)
            {
                // Another thread has closed the handle, or taken the last AST of a failed one.
            }
        }
    }

    /// <summary>Closes the queue, and waits for an AST that is running on the handle's thread.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            _isClosed = true;
            QueuesByFd.TryRemove(new(Fd, this));
            _mailbox.Dispose();
            Monitor.PulseAll(_gate);
        }

        if (_thread != Thread.CurrentThread) _thread?.Join();
    }

    private void PostponeTakeover() => _takeoverAt = Environment.TickCount64 + TakeoverMilliseconds;

    /// <summary>
    /// Decides whether this thread may run the next AST. Returns zero if it may, and otherwise the milliseconds to
    /// wait before asking again.
    /// </summary>
    private int GetDispatchDelay()
    {
        if (_pendingCount == 0) return Timeout.Infinite;
        var currentThread = Thread.CurrentThread;
        var dispatcher = _thread ?? _lastDispatcher ?? currentThread;
        if (_mailbox.IsInCallback || dispatcher == currentThread) return 0;
        if (_thread is not null) return Timeout.Infinite;

        // Another thread of the client has been dispatching. Take over if it leaves the AST waiting for too long.
        var delay = (int)Math.Max(0, _takeoverAt - Environment.TickCount64);
        if (delay == 0) _lastDispatcher = null;
        return delay;
    }
}
