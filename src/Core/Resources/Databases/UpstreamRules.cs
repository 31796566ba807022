using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides when a standby attaches to its upstream: only once all its WAL is known to be in the upstream's history
/// (paper 4.4.4). A WAL receiver begins by reporting the end of its own WAL as flushed, so a diverged standby could
/// acknowledge commits that it lacks.
/// </summary>
internal static class UpstreamRules
{
    private static readonly TimeSpan CheckPause = TimeSpan.FromSeconds(1);

    /// <summary>How long an attached standby may neither stream nor replay before it is detached.</summary>
    private static readonly TimeSpan FirstSilence = TimeSpan.FromSeconds(3);

    /// <summary>
    /// The limit after a failed attachment. A receiver may need this long to get past the dead addresses of its
    /// upstream.
    /// </summary>
    private static readonly TimeSpan LaterSilence = TimeSpan.FromSeconds(30);

    /// <summary>Returns the next step towards streaming from the upstream, or null if the standby must wait.</summary>
    public static CopyStep? Follow(CopyInput input, DatabaseState state, NodeId upstream)
    {
        var local = input.Local;
        var details = input.Details;
        if (local.Upstream != upstream) return new CopyStep.Follow(upstream);
        // Detach after a silence, because the upstream may have removed WAL or changed its address, and only a final
        // position can be checked again.
        if (details.IsAttached)
        {
            var silenceLimit = details.HasFailedToStream ? LaterSilence : FirstSilence;
            return details.Silence > silenceLimit ? new CopyStep.Detach() : null;
        }

        // Wait for a final position. Also wait while the replay process is stalled, because that process starts the
        // stream, and is restarted only while the standby is detached.
        if (!local.IsFinal || details.Stall > TimeSpan.Zero || details.History is not { } own) return null;

        // Commits wait for the first standby, so skip the check if its WAL ends exactly where the primary's new
        // timeline begins.
        var primary = state.Serving is { } serving && serving.Node == upstream ? serving.Copy : null;
        if (!details.HasFailedToStream && primary?.Forks is { Ends: [.., var fork] } && fork == own.End)
            return new CopyStep.Attach();

        var step = details.Checked is { } theirs ? Judge(own, theirs, isPrimary: primary is not null) : null;
        // If the primary has removed WAL that this copy needs, get it from the archive. Each job fetches only some WAL,
        // so a copy that is far behind does not fill its disk.
        var mayFetch = primary is not null && input.Settings.HasArchive && !details.HasFetchFailed;
        if (step is CopyStep.Reject { Fork: null } && mayFetch)
            return local.IsReplaying ? null : new CopyStep.Fetch(upstream);
        if (step is not null) return step;
        return details.SinceCheck < CheckPause ? null : new CopyStep.Check();
    }

    /// <summary>
    /// Compares the two histories, and returns whether to attach or reject. Returns null if the upstream is a standby
    /// that only seems to be behind, because after a restart it shows only what it has replayed.
    /// </summary>
    private static CopyStep? Judge(TimelineHistory own, UpstreamWal theirs, bool isPrimary)
    {
        if (own.ForkFrom(theirs.History) is not { } fork)
            return theirs.HasSegment ? new CopyStep.Attach() : new CopyStep.Reject(Fork: null);
        var hasDiverged = isPrimary || theirs.History.ForkFrom(own) is not null;
        return hasDiverged ? new CopyStep.Reject(fork) : null;
    }
}
