using System.Collections.Concurrent;

namespace Ocf.Native;

/// <summary>
/// Runs the ASTs (libdlm's completion and blocking callbacks) of one lockspace handle in order. They run on the
/// handle's thread, in <c>dlm_dispatch</c>, or during a synchronous call.
/// </summary>
internal sealed unsafe class AstQueue : IDisposable
{
    /// <summary>The stack size that glibc usually gives a thread.</summary>
    private const int StackBytes = 8 << 20;

    /// <summary>
    /// How long an AST may wait before another thread takes over dispatching. A timeout is needed because a client does
    /// not announce that a thread has stopped dispatching.
    /// </summary>
    private const int TakeoverMilliseconds = 1000;

    private static readonly ConcurrentDictionary<int, AstQueue> ByFd = [];

    private readonly Mailbox _mailbox = new();
    private readonly object _gate;
    private Thread? _thread;
    private Thread? _lastDispatcher;
    private long _takeoverAt;
    private int _pending;
    private bool _isClosed;

    public AstQueue(object gate)
    {
        _gate = gate;
        ByFd[Fd] = this;
    }

    public int Fd => _mailbox.Fd;

    public static AstQueue Of(int fd) =>
        ByFd.GetValueOrDefault(fd) ?? throw new ErrnoException(Errno.EBADF, $"{fd} is no descriptor of a lockspace");

    /// <param name="prepare">Runs under the monitor when its turn has come, and returns the routine or zero.</param>
    public void Post(Func<(nint Routine, nint Argument)> prepare)
    {
        if (_pending++ == 0) PostponeTakeover();
        _mailbox.Post(() =>
        {
            (nint Routine, nint Argument) ast;
            lock (_gate)
            {
                _pending--;
                PostponeTakeover();
                ast = _isClosed ? default : prepare();
                Monitor.PulseAll(_gate);
            }

            if (ast.Routine != 0) ((delegate* unmanaged<nint, void>)ast.Routine)(ast.Argument);
        });
        Monitor.PulseAll(_gate);
    }

    public void Fail(ErrnoException failure) => _mailbox.Fail(failure);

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
                while (!_isClosed && !isDone() && ClaimTurn() is not 0 and var delay) Monitor.Wait(_gate, delay);
                if (_isClosed || isDone()) return;
            }

            try
            {
                _mailbox.Dispatch(milliseconds: 0, atMost: 1);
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
            ByFd.TryRemove(new(Fd, this));
            _mailbox.Dispose();
            Monitor.PulseAll(_gate);
        }

        if (_thread != Thread.CurrentThread) _thread?.Join();
    }

    private void PostponeTakeover() => _takeoverAt = Environment.TickCount64 + TakeoverMilliseconds;

    /// <summary>Zero if this thread is to run the next AST, or else the milliseconds to wait.</summary>
    private int ClaimTurn()
    {
        if (_pending == 0) return Timeout.Infinite;
        var self = Thread.CurrentThread;
        if (_mailbox.IsInCallback || (_thread ?? _lastDispatcher ?? self) == self) return 0;
        if (_thread is not null) return Timeout.Infinite;
        var delay = (int)Math.Max(0, _takeoverAt - Environment.TickCount64);
        if (delay == 0) _lastDispatcher = null;
        return delay;
    }
}
