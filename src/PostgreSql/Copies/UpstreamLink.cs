using System.Diagnostics;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Connects a standby to its upstream, once all its own WAL is known to be in that one's history. A WAL receiver begins
/// by reporting the end of its own WAL as flushed, so a diverged one could acknowledge commits that it lacks.
/// </summary>
internal sealed class UpstreamLink(
    ServerPaths paths, ManagedServer server, UpstreamServer upstream, NodeId self, Action wake) : IDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1), Silence = TimeSpan.FromSeconds(3);

    private readonly WalFolder _wal = new(paths.Wal);
    private readonly Stopwatch _quiet = Stopwatch.StartNew();
    private CancellationTokenSource? _limit;
    private Task<UpstreamCheck>? _check;
    private bool _isDue = true;

    public string Fault { get; private set; } = "";

    /// <returns>What keeps the standby from following, if this call has found that.</returns>
    public UpstreamCheck? Advance(LocalCopy copy)
    {
        var isAttached = server.Upstream != "";
        if (_check is { IsCompleted: true } check)
        {
            _check = null;
            _quiet.Restart();
            Fault = check.Exception?.InnerException?.Message ?? "";
            if (check.IsCompletedSuccessfully) return Take(check.Result, copy);
        }
        else if (isAttached && copy.IsStreaming)
        {
            Fault = "";
            _quiet.Restart();
        }
        else if (!isAttached && _limit is null && copy.IsFinal && copy.Position == upstream.Passed
            && copy.NewestTimeline == copy.Position.Timeline)
        {
            // Commits wait for the first standby, and one that ends where its upstream has been needs no check.
            Attach(copy);
        }
        else if (_check is null && (isAttached ? _quiet.Elapsed > Silence : copy.IsFinal && IsDue))
        {
            Begin(_wal.HistoryUpTo(copy.Position));
        }

        return null;
    }

    public void Dispose()
    {
        _limit?.Cancel();
        _limit?.Dispose();
    }

    private bool IsDue => _isDue || _quiet.Elapsed > Pause;

    private void Attach(LocalCopy copy)
    {
        server.Upstream = $"{upstream.Connection} application_name={ServerSettings.NameOf(new(self, copy.Id))}";
        server.TryApply();
    }

    private void Begin(TimelineHistory own)
    {
        var size = server.Query("select pg_size_bytes(current_setting('wal_segment_size'))")[0][0];
        Dispose();
        (_limit, _isDue) = (new CancellationTokenSource(ManagedServer.Timeout), false);
        var programs = new ServerPrograms(paths, _limit.Token);
        _check = Background.Run(() => upstream.Check(programs, own, (ulong)(ServerOptions.NumberOf(size) ?? 1)), wake);
    }

    private UpstreamCheck? Take(UpstreamCheck check, LocalCopy copy)
    {
        // A standby that has fetched the history of an abandoned timeline follows no other until it restarts.
        var isMisled = !check.History.Has(copy.NewestTimeline) && copy.NewestTimeline > copy.Position.Timeline;
        if (server.Upstream != "")
        {
            // Its position may have moved meanwhile, so the verdict is left to the check of a final one.
            if (check.Obstacle != FollowObstacle.None || isMisled) (server.Upstream, _isDue) = ("", true);
            else if (!copy.IsStreaming) Fault = $"it does not stream; see {paths.Log}";
        }
        else if (check.Obstacle != FollowObstacle.None)
        {
            return check;
        }
        else if (isMisled)
        {
            server.Stop(ManagedServer.Timeout);
            _wal.ForgetTimelinesAfter(copy.Position.Timeline);
            server.Start();
        }
        else
        {
            Attach(copy);
        }

        return null;
    }
}
