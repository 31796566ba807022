namespace Ocf.Resources;

/// <summary>
/// The entry point for all decisions about a node's copy of a database (paper 4.4.4). The keeper, the process that
/// manages the copy, calls it in both the real and the simulated agent. <c>docs/internals/databases.md</c> explains why
/// no acknowledged write is lost.
/// </summary>
/// <remarks>
/// Terms:
/// <list type="bullet">
/// <item>WAL is PostgreSQL's write-ahead log. An LSN is a position in it, and each promotion starts a new timeline of
/// it.</item>
/// <item>A copy is "incomplete" while a part of its data, such as a tablespace, is out of reach.</item>
/// <item>A copy is "foreign" if it holds another database than the cluster's.</item>
/// <item>A standby is "detached" while it may not connect to its upstream, the server from which it replicates. It is
/// "frozen" once its WAL cannot grow any more.</item>
/// </list>
/// <para>
/// This folder holds the decisions about replicated databases. <c>CopyRules</c> chooses a <c>CopyStep</c> from the
/// <c>LocalCopy</c> and the <c>DatabaseState</c>. <c>PrimaryRules</c>, <c>StandbyRules</c> and
/// <see cref="CandidateRules"/> cover the roles, and <c>ProcedureRules</c> and <c>ReplacementRules</c> cover procedures
/// such as a restore. <c>Succession</c> decides whether an election can keep all writes.
/// </para>
/// </remarks>
internal static class CopyRules
{
    /// <summary>How long a detached standby may make no progress before its first kill.</summary>
    private const long FirstStallLimitSeconds = 3;

    private const int MaxStallLimitDoublings = 6;

    /// <summary>
    /// Returns the report that the keeper publishes before its next step, or null if nothing may be published. A server
    /// that is about to start is not reported as down, or an election would not wait for it.
    /// </summary>
    public static CopyReport? BuildReport(CopyInput input)
    {
        if (input is not { State: { } state } || IsRolledBack(input)) return null;
        var record = state.Record;
        var local = input.Local;

        // While part of the data is missing, keep reporting the last position. The part may come back in an older
        // state, and only a comparison with that position would reveal the rollback.
        if (local.IsIncomplete && state.ReportOf(input.Self) is { Copy: var lastReport })
            local = local with
            {
                System = lastReport.System, Id = lastReport.Id, Position = lastReport.Position,
                Forks = lastReport.Forks,
            };

        // The keeper is about to start a stopped server with whole data, so report it as starting. It will replay WAL,
        // unless it was stopped cleanly as the primary and can resume that role.
        if (local is { Data: CopyData.Whole, Server: ServerState.Down } && !record.IsForeign(local))
            local = local with { Server = ServerState.Starting, IsReplaying = !local.CanResume };

        // A primary that has been stalled for too long is reported as unable to flush its WAL.
        if (local.Server == ServerState.Primary && input.Details.StallDuration > PrimaryRules.SlowFlushThreshold)
            local = local with { CannotFlush = true };
        var displaced = DisplacedCopies.After(state.ReportOf(input.Self), local.Id, record);
        return new(input.Self, record.Election, local, displaced);
    }

    /// <summary>
    /// Returns the keeper's next step. Conditions that make the copy unsafe are handled first, and then the rules of
    /// its role apply.
    /// </summary>
    public static CopyStep Decide(CopyInput input)
    {
        var local = input.Local;
        var isPrimary = input.Local.Server == ServerState.Primary;
        // Attempt is the number of the promotion that the manager has requested, or zero if it wants a standby.
        var shouldBePrimary = input.Attempt != 0;
        if (isPrimary && local.IsIncomplete) return new CopyStep.Resign(ResignReason.Incomplete);
        if (isPrimary && !shouldBePrimary) return new CopyStep.Stop();
        if (!isPrimary && MustBeKilled(input)) return new CopyStep.Kill();
        if (local is { IsIncomplete: true, Upstream: not null }) return new CopyStep.Detach();

        // Nothing more can be decided without the replicated state and complete data, so a promotion is declined.
        var isCandidate = !isPrimary && shouldBePrimary;
        if (input.State is not { } state || local.IsIncomplete)
            return isCandidate ? CandidateRules.GiveUp(input) : new CopyStep.Wait();

        // Renewing gives the copy a new id, so that the database record no longer relies on it for any write.
        if (!isPrimary && IsRolledBack(input)) return new CopyStep.Renew();
        if (isCandidate) return new CandidateRules(input, state).Decide();
        var step = isPrimary
            ? PrimaryRules.Decide(input, state)
            : ReplacementRules.Decide(input, state) ?? StandbyRules.Decide(input, state);

        // An operator's procedure, such as a rolling restart, advances only when the copy has nothing else to do.
        return step is CopyStep.Wait ? ProcedureRules.Decide(input, state) ?? step : step;
    }

    /// <summary>
    /// Whether the server must be killed because its data is incomplete, or it is stuck while detached. Killing needs
    /// no cooperation from the server, and leaves the copy frozen.
    /// </summary>
    private static bool MustBeKilled(CopyInput input)
    {
        var local = input.Local;
        if (local.Server == ServerState.Down || local.Job != CopyJob.None) return false;
        if (local.IsIncomplete) return true;
        var details = input.Details;

        // A detached standby is stuck if it has stalled. It is also stuck if it has a timeline's history file but none
        // of that timeline's WAL, because it then follows no other timeline until it restarts.
        return !details.IsAttached && (details.HasHistoryWithoutWal || IsStalled(details));
    }

    /// <summary>
    /// Whether a detached standby has made no progress for 3 s and must be restarted, because an election may be
    /// waiting for it. The limit doubles with each kill, or a long replay that pauses now and then would restart
    /// forever.
    /// </summary>
    private static bool IsStalled(CopyDetails details) =>
        details.StallDuration > TimeSpan.FromSeconds(
            FirstStallLimitSeconds << Math.Min(details.KillCount, MaxStallLimitDoublings));

    /// <summary>
    /// Whether the copy was rolled back by a snapshot or an in-place restore, both of which keep its id. It then has
    /// less WAL than it has reported under that id, so no election may rely on it for the writes that it has lost.
    /// </summary>
    private static bool IsRolledBack(CopyInput input)
    {
        if (input.Local
            is not { Data: CopyData.Whole, Server: ServerState.Down, IsFinal: true, Position: var localEnd })
            return false;
        return input.State is { } state
            && localEnd.IsRolledBackFrom(state.GetReportedPosition(input.Name), input.Details.TornBytes);
    }
}
