namespace Ocf.Client;

/// <summary>
/// Detects a frozen node. Calls back once if the node has answered nothing, not even a probe, for a whole timeout.
/// </summary>
internal sealed class FreezeWatch : IDisposable
{
    /// <summary>
    /// The number of checks per timeout. The node counts as frozen after this many silent checks in a row. Counting
    /// checks instead of elapsed time keeps a pause of this process from being blamed on the node.
    /// </summary>
    private const int ChecksPerTimeout = 4;

    private readonly NodeProbe _probe;
    private readonly string _path;
    private readonly TimeSpan _timeout;
    private readonly Action _onFrozen;
    private readonly ITimer _timer;
    private long _lastProgress;
    private int _silentChecks;

    public FreezeWatch(NodeProbe probe, string path, TimeSpan timeout, Action onFrozen)
    {
        _probe = probe;
        _path = path;
        _timeout = timeout;
        _onFrozen = onFrozen;
        _lastProgress = probe.Progress;
        var never = Timeout.InfiniteTimeSpan;
        _timer = ClientEnvironment.Time.CreateTimer(_ => Check(), null, never, never);
        if (timeout != never) _timer.Change(timeout / ChecksPerTimeout, never);
    }

    public void OnAnswer() => _probe.OnAnswer();

    public void Dispose() => _timer.Dispose();

    private void Check()
    {
        var progress = _probe.Progress;
        _silentChecks = progress == _lastProgress ? _silentChecks + 1 : 0;
        _lastProgress = progress;
        if (_silentChecks == ChecksPerTimeout)
        {
            _probe.OnFrozen();
            _onFrozen();
            return;
        }

        // The node may merely be idle, so give it something to answer.
        if (_silentChecks > 0) _probe.StartProbe(_path, _timeout);
        _timer.Change(_timeout / ChecksPerTimeout, Timeout.InfiniteTimeSpan);
    }
}
