using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides when a standby attaches to its upstream: only once all its WAL is known to be in the upstream's history
/// (paper 4.4.4). A WAL receiver begins by reporting the end of its own WAL as flushed, so a diverged standby could
/// acknowledge commits that it lacks.
/// </summary>
internal static class UpstreamRules
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    /// <summary>How long an attached standby may neither stream nor replay before it is detached.</summary>
    private static readonly TimeSpan FirstSilenceLimit = TimeSpan.FromSeconds(3);

    /// <summary>
    /// The limit after a failed attachment. A receiver may need this long to get past the dead addresses of its
    /// upstream.
    /// </summary>
    private static readonly TimeSpan RetrySilenceLimit = TimeSpan.FromSeconds(30);

    /// <summary>Returns the next step towards streaming from the upstream, or null if the standby must wait.</summary>
    public static CopyStep? ChooseFollowStep(CopyInput input, DatabaseState state, NodeId upstream)
    {
        var local = input.Local;
        var details = input.Details;
        if (local.Upstream != upstream) return new CopyStep.Follow(upstream);
        // Detach after a silence, because the upstream may have removed WAL or changed its address, and only a final
        // position can be checked again.
        if (details.IsAttached)
        {
            var silenceLimit = details.HasFailedToStream ? RetrySilenceLimit : FirstSilenceLimit;
            return details.IdleDuration > silenceLimit ? new CopyStep.Detach() : null;
        }

        // Wait for a final position. Also wait while the replay process is stalled, because that process starts the
        // stream, and is restarted only while the standby is detached.
        if (!local.IsFinal || details.StallDuration > TimeSpan.Zero || details.History is not { } ownHistory)
            return null;

        // Commits wait for the first standby, so skip the check if its WAL ends exactly where the primary's new
        // timeline begins.
        var primary = state.ServingPrimary is { } serving && serving.Node == upstream ? serving.Copy : null;
        if (!details.HasFailedToStream && primary?.Forks is { Ends: [.., var fork] } && fork == ownHistory.End)
            return new CopyStep.Attach();

        var step = details.CheckedUpstream is { } upstreamWal
            ? CompareHistories(ownHistory, upstreamWal, isPrimary: primary is not null)
            : null;
        // If the primary has removed WAL that this copy needs, get it from the archive. Each job fetches only some WAL,
        // so a copy that is far behind does not fill its disk.
        var mayFetch = primary is not null && input.Settings.HasArchive && !details.HasFetchFailed;
        if (step is CopyStep.Reject { Fork: null } && mayFetch)
            return local.IsReplaying ? null : new CopyStep.Fetch(upstream);
        if (step is not null) return step;
        return details.TimeSinceUpstreamCheck < CheckInterval ? null : new CopyStep.Check();
    }

    /// <summary>
    /// Compares the two histories, and returns whether to attach or reject. Returns null if the upstream is a standby
    /// that only seems to be behind, because after a restart it shows only what it has replayed.
    /// </summary>
    private static CopyStep? CompareHistories(TimelineHistory ownHistory, UpstreamWal upstreamWal, bool isPrimary)
    {
        if (ownHistory.FindDivergenceFrom(upstreamWal.History) is not { } fork)
            return upstreamWal.HasSegment ? new CopyStep.Attach() : new CopyStep.Reject(Fork: null);
        var hasDiverged = isPrimary || upstreamWal.History.FindDivergenceFrom(ownHistory) is not null;
        return hasDiverged ? new CopyStep.Reject(fork) : null;
    }
}
