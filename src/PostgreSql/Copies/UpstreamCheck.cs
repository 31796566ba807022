using System.Diagnostics;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Performs <see cref="CopyStep.Check"/> by reading the WAL history of the upstream server. It runs in the background,
/// because the upstream may hang.
/// </summary>
internal sealed class UpstreamCheck : IDisposable
{
    private readonly CancellationTokenSource _timeout = new(ManagedServer.Timeout);
    private readonly Stopwatch _sinceCompletion = new();
    private readonly Task<UpstreamWal> _work;

    /// <param name="end">The LSN at which the standby's WAL ends.</param>
    /// <param name="wake">Called on another thread when the check has finished.</param>
    public UpstreamCheck(ServerPaths paths, UpstreamServer upstream, ulong end, ulong segmentSize, Action wake)
    {
        var programs = new ServerPrograms(paths, _timeout.Token);
        _work = Background.Run(() => upstream.ReadWal(programs, end, segmentSize), wake);
    }

    /// <summary>The error message of the check; null while it runs, and empty if it has succeeded.</summary>
    public string? Fault => _work.IsCompleted ? _work.Exception?.InnerException?.Message ?? "" : null;

    /// <summary>Returns the details with the check's result and the age of that result.</summary>
    public CopyDetails AddTo(CopyDetails details)
    {
        if (_work.IsCompleted) _sinceCompletion.Start();
        return details with
        {
            TimeSinceUpstreamCheck = _sinceCompletion.Elapsed,
            CheckedUpstream = _work.IsCompletedSuccessfully ? _work.Result : null,
        };
    }

    public void Dispose()
    {
        _timeout.Cancel();
        _timeout.Dispose();
    }
}
