namespace Ocf.Resources;

/// <summary>
/// Every decision about a copy of a database, for the real agent and the simulated one (paper 4.4.4).
/// <c>docs/internals/databases.md</c> argues why no acknowledged write is lost.
/// </summary>
internal static class CopyRules
{
    /// <summary>
    /// What the keeper publishes before it takes the step; null if nothing may be published. A server that is about to
    /// start does not show as down, or an election would not wait for it.
    /// </summary>
    public static CopyReport? Report(CopyInput input)
    {
        if (input is not { State: { Record: var record } state, Local: var local } || IsRolledBack(input)) return null;
        // The part that is missing may come back in an older state, which only the last position would show.
        if (local.IsIncomplete && state.ReportOf(input.Self) is { Copy: var last })
            local = local with { System = last.System, Id = last.Id, Position = last.Position, Forks = last.Forks };
        if (local is { Data: CopyData.Whole, Server: ServerState.Down } && !record.IsForeign(local))
            local = local with { Server = ServerState.Starting, IsReplaying = !local.CanResume };
        if (local.Server == ServerState.Primary && input.Details.Stall > PrimaryRules.SlowFlush)
            local = local with { CannotFlush = true };
        return new(input.Self, record.Election, local);
    }

    public static CopyStep Decide(CopyInput input)
    {
        var (local, isPrimary) = (input.Local, input.Local.Server == ServerState.Primary);
        if (isPrimary && local.IsIncomplete) return new CopyStep.Resign(Resignation.Incomplete);
        if (isPrimary && input.Attempt == 0) return new CopyStep.Stop();
        if (!isPrimary && MustBeKilled(input)) return new CopyStep.Kill();
        if (local is { IsIncomplete: true, Upstream: not null }) return new CopyStep.Detach();
        if (input.State is not { } state || local.IsIncomplete)
            return isPrimary || input.Attempt == 0 ? new CopyStep.Wait() : Candidacy.GiveUp(input);
        if (!isPrimary && IsRolledBack(input)) return new CopyStep.Renew();
        if (!isPrimary && input.Attempt != 0) return new Candidacy(input, state).Decide();
        var step = isPrimary
            ? PrimaryRules.Decide(input, state)
            : ReplacementRules.Decide(input, state) ?? StandbyRules.Decide(input, state);
        return step is CopyStep.Wait ? ProcedureRules.Decide(input, state) ?? step : step;
    }

    /// <summary>A stop needs no help from the server, and leaves the copy frozen.</summary>
    private static bool MustBeKilled(CopyInput input) => input.Local is { Server: not ServerState.Down } local
        && local.Job == CopyJob.None
        && (local.IsIncomplete
            || (input.Details is { IsAttached: false } details && (details.IsMisled || IsStalled(details))));

    /// <summary>
    /// An election may wait for a detached standby, so one that stands still is restarted after 3 s. That doubles each
    /// time, or a long replay that pauses now and then would begin again for ever.
    /// </summary>
    private static bool IsStalled(CopyDetails details) =>
        details.Stall > TimeSpan.FromSeconds(3L << Math.Min(details.Kills, 6));

    /// <summary>
    /// A snapshot, or a backup that is restored in place, keeps the id. It shows by having less WAL than that id has
    /// reported, and must not answer for the writes that it has lost. Timeline and LSN must both show it: a standby may
    /// report a timeline of which it has no record yet, and an old report may end in a record that was never finished.
    /// </summary>
    private static bool IsRolledBack(CopyInput input) =>
        input.Local is { Data: CopyData.Whole, Server: ServerState.Down, IsFinal: true, Position: var end }
        && input.State?.ReportOf(input.Self) is { } last && last.Name == input.Name
        && end.IsBehind(last.Copy.Position) && end.Lsn + input.Details.TornBytes < last.Copy.Position.Lsn;
}
