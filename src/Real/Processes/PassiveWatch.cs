namespace Ocf.Real;

/// <summary>Waits on a thread of its own until something is gone, without touching it (paper 4.4.2).</summary>
internal abstract class PassiveWatch : IDisposable
{
    protected const int PauseMilliseconds = 200;

    private const int StackBytes = 256 << 10;

    private volatile bool _isOver;

    public bool IsOver => _isOver;

    public void Dispose() => _isOver = true;

    /// <param name="ended">Called at most once, on the thread of the watch.</param>
    public PassiveWatch Begin(Action ended)
    {
        new Thread(Run, StackBytes) { Name = "watch", IsBackground = true }.Start();
        return this;

        void Run()
        {
            Wait();
            if (!Interlocked.Exchange(ref _isOver, true)) ended();
        }
    }

    /// <summary>Ends when the thing has been there and is gone, or when the watch is over.</summary>
    protected abstract void Wait();
}
