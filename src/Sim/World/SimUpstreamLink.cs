using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates a standby's link to its upstream server: the checks of that server, and the WAL receiver that may connect
/// to it.
/// </summary>
internal sealed class SimUpstreamLink(SimReplication replication, RandomSource random)
{
    private UpstreamWal? _checkResult;
    private long? _checkEndsAtMs;
    private long _attachedAtMs, _receiverEndsAtMs;
    private bool _isSettingLoaded, _hasStreamed, _hasFailed;

    /// <summary>
    /// Whether the standby is configured to stream from its upstream. It connects only after a reload.
    /// </summary>
    public bool IsAttached { get; private set; }

    public bool IsChecking { get; private set; }

    public bool IsCheckDue => IsChecking && Now >= _checkEndsAtMs;

    public bool MayConnect => IsAttached && _isSettingLoaded;

    public bool HasReceiver => IsAttached || Now < _receiverEndsAtMs;

    private long Now => replication.NowMs;

    /// <param name="activeAtMs">When the standby last streamed or replayed.</param>
    public CopyDetails BuildDetails(long activeAtMs) => new()
    {
        IsAttached = IsAttached, HasFailedToStream = _hasFailed, CheckedUpstream = _checkResult,
        IdleDuration = IsAttached ? ElapsedSince(Math.Max(_attachedAtMs, activeAtMs)) : TimeSpan.Zero,
        TimeSinceUpstreamCheck = _checkEndsAtMs is { } end ? ElapsedSince(end) : null,
    };

    public void BeginCheck()
    {
        IsChecking = true;
        _checkResult = null;
        _checkEndsAtMs = Now + random.Between(5, 40);
    }

    public void EndCheck(UpstreamWal? result)
    {
        IsChecking = false;
        _checkResult = result;
    }

    public void Attach()
    {
        IsAttached = true;
        _hasStreamed = false;
        _attachedAtMs = Now + random.Between(5, 50);
    }

    /// <summary>Called when the server reloads its settings.</summary>
    public void Reload() => _isSettingLoaded = IsAttached && Now >= _attachedAtMs;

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
        _isSettingLoaded = false;
        IsChecking = false;
        _checkResult = null;
        _checkEndsAtMs = null;
    }

    private TimeSpan ElapsedSince(long atMs) => TimeSpan.FromMilliseconds(Math.Max(0, Now - atMs));
}
