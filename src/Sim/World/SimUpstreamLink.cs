using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates a standby's link to its upstream server: the checks of that server, and the WAL receiver that may connect
/// to it.
/// </summary>
internal sealed class SimUpstreamLink(SimReplication all, RandomSource random)
{
    private UpstreamWal? _checked;
    private long? _checkEndsAtMs;
    private long _attachedAtMs, _receiverEndsAtMs;
    private bool _isLoaded, _hasStreamed, _hasFailed;

    /// <summary>
    /// Whether the standby is configured to stream from its upstream. It connects only after a reload.
    /// </summary>
    public bool IsAttached { get; private set; }

    public bool IsChecking { get; private set; }

    public bool IsCheckDue => IsChecking && Now >= _checkEndsAtMs;

    public bool MayConnect => IsAttached && _isLoaded;

    public bool HasReceiver => IsAttached || Now < _receiverEndsAtMs;

    private long Now => all.NowMs;

    /// <param name="activeAtMs">When the standby last streamed or replayed.</param>
    public CopyDetails Describe(long activeAtMs) => new()
    {
        IsAttached = IsAttached, HasFailedToStream = _hasFailed, Checked = _checked,
        Silence = IsAttached ? Since(Math.Max(_attachedAtMs, activeAtMs)) : TimeSpan.Zero,
        SinceCheck = _checkEndsAtMs is { } end ? Since(end) : null,
    };

    public void BeginCheck()
    {
        IsChecking = true;
        _checked = null;
        _checkEndsAtMs = Now + random.Between(5, 40);
    }

    public void EndCheck(UpstreamWal? result)
    {
        IsChecking = false;
        _checked = result;
    }

    public void Attach()
    {
        IsAttached = true;
        _hasStreamed = false;
        _attachedAtMs = Now + random.Between(5, 50);
    }

    /// <summary>Called when the server reloads its settings.</summary>
    public void Reload() => _isLoaded = IsAttached && Now >= _attachedAtMs;

    public void OnStreamed()
    {
        _hasStreamed = true;
        _hasFailed = false;
    }

    public void Detach()
    {
        if (IsAttached)
        {
            _hasFailed = !_hasStreamed;
            _receiverEndsAtMs = Now + random.Between(0, 20);
        }
        IsAttached = false;
        _isLoaded = false;
        IsChecking = false;
        _checked = null;
        _checkEndsAtMs = null;
    }

    private TimeSpan Since(long atMs) => TimeSpan.FromMilliseconds(Math.Max(0, Now - atMs));
}
