namespace Ocf.Real;

/// <summary>
/// The base class of passive monitors (paper 4.4.2). Each waits on its own thread until something, such as a process or
/// a port, disappears, and never contacts the service.
/// </summary>
internal abstract class PassiveWatch : IDisposable
{
    protected const int PollMilliseconds = 200;

    private const int StackBytes = 256 << 10;

    private volatile bool _isOver;

    /// <summary>Whether the watch has been disposed, or has already reported the disappearance.</summary>
    public bool IsOver => _isOver;

    public void Dispose() => _isOver = true;

    /// <summary>Starts the thread of the watch, and returns this watch.</summary>
    /// <param name="onDisappeared">Called at most once, on the thread of the watch.</param>
    public PassiveWatch Start(Action onDisappeared)
    {
        new Thread(Run, StackBytes) { Name = "watch", IsBackground = true }.Start();
        return this;

        void Run()
        {
            Wait();
            var wasDisposed = Interlocked.Exchange(ref _isOver, true);
            if (!wasDisposed) onDisappeared();
        }
    }

    /// <summary>
    /// Blocks until the watched object has appeared and then disappeared, or until the watch is disposed.
    /// </summary>
    protected abstract void Wait();
}
