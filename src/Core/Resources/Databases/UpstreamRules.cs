using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides when a standby attaches to its upstream: only once all its WAL is known to be in the upstream's history
/// (paper 4.4.4). A WAL receiver begins by reporting the end of its own WAL as flushed, so a diverged standby could
/// acknowledge commits that it lacks.
/// </summary>
/// <remarks>
/// The upstream is the server from which the standby is to stream. A standby is attached while it is configured to
/// stream. The steps are:
/// <list type="number">
/// <item><c>Follow</c> chooses the upstream.</item>
/// <item><c>Check</c> asks the upstream, in the background, which WAL it has.</item>
/// <item><c>Attach</c> lets the standby stream, or <c>Reject</c> notes that it cannot. If the primary has only removed
/// WAL that the standby needs, <c>Fetch</c> gets that WAL from the archive.</item>
/// <item><c>Detach</c> ends an attachment that has stayed idle, so that the upstream is checked again.</item>
/// </list>
/// The histories can be compared only while the standby is detached, because only then is its position "final": its WAL
/// cannot grow.
/// </remarks>
internal static class UpstreamRules
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    /// <summary>How long an attached standby may neither stream nor replay before it is detached.</summary>
    private static readonly TimeSpan FirstIdleLimit = TimeSpan.FromSeconds(3);

    /// <summary>
    /// The longer idle limit after an attachment that did not stream. The WAL receiver may need this long to try the
    /// unreachable addresses of its upstream before it finds one that works.
    /// </summary>
    private static readonly TimeSpan RetryIdleLimit = TimeSpan.FromSeconds(30);

    /// <summary>Returns the next step towards streaming from the upstream, or null if the standby must wait.</summary>
    public static CopyStep? ChooseFollowStep(CopyInput input, DatabaseState state, NodeId upstream)
    {
        var local = input.Local;
        var details = input.Details;
        if (local.Upstream != upstream) return new CopyStep.Follow(upstream);

        // Detach if nothing arrives for too long. The upstream may have removed WAL or changed its address, and a new
        // check needs a final position.
        if (details.IsAttached)
        {
            var idleLimit = details.HasFailedToStream ? RetryIdleLimit : FirstIdleLimit;
            return details.IdleDuration > idleLimit ? new CopyStep.Detach() : null;
        }

        // Wait for a final position. Also wait while the replay process is stalled, because it could not start the
        // stream. Staying detached lets the keeper restart the stalled server, which it never does while attached.
        if (!local.IsFinal || details.StallDuration > TimeSpan.Zero || details.History is not { } ownHistory)
            return null;

        // The upstream's copy if it is the serving primary; null otherwise.
        var primary = state.ServingPrimary is { } serving && serving.Node == upstream ? serving.Copy : null;

        // Skip the check if this copy's WAL ends exactly where the primary's newest timeline forks off, because it then
        // cannot have diverged. That saves time after a failover, when commits wait for the first standby.
        if (!details.HasFailedToStream && primary?.Forks is { Ends: [.., var fork] } && fork == ownHistory.End)
            return new CopyStep.Attach();

        // CheckedUpstream is the result of the last Check, or null if there is none.
        var stepAfterCheck = details.CheckedUpstream is { } upstreamWal
            ? CompareHistories(ownHistory, upstreamWal, isPrimary: primary is not null)
            : null;

        // A rejection without a fork means that this copy has not diverged, but the upstream lacks the WAL it needs.
        var isWalMissing = stepAfterCheck is CopyStep.Reject { Fork: null };
        // Get that WAL from the archive. Each Fetch gets only some WAL, and the next waits until the replay has ended,
        // so a copy that is far behind does not fill its disk.
        var mayFetch = primary is not null && input.Settings.HasArchive && !details.HasFetchFailed;
        if (isWalMissing && mayFetch)
            return local.IsReplaying ? null : new CopyStep.Fetch(upstream);
        if (stepAfterCheck is not null) return stepAfterCheck;

        // The time is null before the first check, which is therefore due at once.
        var wasCheckedRecently = details.TimeSinceUpstreamCheck is { } elapsed && elapsed < CheckInterval;
        return wasCheckedRecently ? null : new CopyStep.Check();
    }

    /// <summary>
    /// Compares the two histories, and returns whether to attach or reject. Returns null if the upstream is a standby
    /// that only seems to be behind, because after a restart it shows only what it has replayed.
    /// </summary>
    private static CopyStep? CompareHistories(TimelineHistory ownHistory, UpstreamWal upstreamWal, bool isPrimary)
    {
        if (ownHistory.FindDivergenceFrom(upstreamWal.History) is not { } fork)
            // The histories agree, so the standby can stream if the upstream still has the WAL segment that it needs.
            return upstreamWal.HasSegment ? new CopyStep.Attach() : new CopyStep.Reject(Fork: null);

        // This copy has WAL that the upstream does not show. A primary will never have it. A standby may just be
        // behind, unless it also has WAL that this copy lacks.
        var hasDiverged = isPrimary || upstreamWal.History.FindDivergenceFrom(ownHistory) is not null;
        return hasDiverged ? new CopyStep.Reject(fork) : null;
    }
}
