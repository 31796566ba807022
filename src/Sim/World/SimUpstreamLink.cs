using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates a PostgreSQL standby's link to its upstream server. The standby first checks the upstream, which reads
/// what WAL that server has. It then attaches, which configures it to stream. After the next reload of its settings,
/// its WAL receiver process may connect.
/// </summary>
internal sealed class SimUpstreamLink(SimReplication replication, RandomSource random)
{
    // What the last check found; null if it failed or has not ended.
    private UpstreamWal? _checkResult;
    private long? _checkEndsAtMs;

    // From this time on, a reload picks up the setting that Attach has made.
    private long _attachEffectiveAtMs;

    // After a detach, the WAL receiver keeps running until this time.
    private long _receiverEndsAtMs;
    private bool _isSettingLoaded;

    // Whether the standby has streamed since it last attached.
    private bool _hasStreamed;

    // Whether the last attachment ended without any streaming, and nothing has streamed since.
    private bool _hasFailedToStream;

    /// <summary>
    /// Whether the standby is configured to stream from its upstream. It connects only after a reload.
    /// </summary>
    public bool IsAttached { get; private set; }

    public bool IsChecking { get; private set; }

    /// <summary>Whether the running check has used up its simulated duration, and so should be ended.</summary>
    public bool IsCheckDue => IsChecking && Now >= _checkEndsAtMs;

    public bool MayConnect => IsAttached && _isSettingLoaded;

    public bool HasReceiver => IsAttached || Now < _receiverEndsAtMs;

    private long Now => replication.NowMs;

    /// <summary>Describes the state of the link for the standby's status report.</summary>
    /// <param name="activeAtMs">When the standby last streamed or replayed.</param>
    public CopyDetails BuildDetails(long activeAtMs) => new()
    {
        IsAttached = IsAttached, HasFailedToStream = _hasFailedToStream, CheckedUpstream = _checkResult,
        IdleDuration = IsAttached ? ElapsedSince(Math.Max(_attachEffectiveAtMs, activeAtMs)) : TimeSpan.Zero,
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
        _attachEffectiveAtMs = Now + random.Between(5, 50);
    }

    /// <summary>Called when the server reloads its settings.</summary>
    public void Reload() => _isSettingLoaded = IsAttached && Now >= _attachEffectiveAtMs;

    public void OnStreamed()
    {
        _hasStreamed = true;
        _hasFailedToStream = false;
    }

    public void Detach()
    {
        if (IsAttached)
        {
            _hasFailedToStream = !_hasStreamed;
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
