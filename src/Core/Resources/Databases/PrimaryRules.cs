namespace Ocf.Resources;

/// <summary>
/// Decides the steps of a primary, mainly which standbys are synchronous (paper 4.4.4). The primary commits each rule
/// to the database record before it applies it. That commit adds the new standbys to the holders, the copies that
/// together have every acknowledged write. A later commit removes the old ones, once a new one has caught up.
/// </summary>
internal static class PrimaryRules
{
    /// <summary>The standbys of a new primary have this long to connect, before it goes on without them.</summary>
    public static readonly TimeSpan StandbyConnectGrace = TimeSpan.FromSeconds(5);

    /// <summary>A primary whose disk takes no WAL for this long has failed.</summary>
    public static readonly TimeSpan FlushTimeout = TimeSpan.FromSeconds(30);

    /// <summary>A flush that takes longer than this counts as hanging.</summary>
    public static readonly TimeSpan SlowFlushThreshold = TimeSpan.FromSeconds(5);

    /// <summary>Returns the primary's next step: resign, apply the committed rule, commit a new one, or wait.</summary>
    public static CopyStep Decide(CopyInput input, DatabaseState state)
    {
        var local = input.Local;
        var record = state.Record;
        if (record.IsElecting || record.Attempt != input.Attempt) return new CopyStep.Resign(ResignReason.Replaced);
        // Keep the rule while the disk hangs. Streams may break for the same reason, and dropped standbys could not
        // replace this primary.
        if (input.Details.StallDuration > SlowFlushThreshold)
        {
            var canBeReplaced = input.Details.StallDuration > FlushTimeout
                && Succession.FindMissingNodes(
                    state, input.Nodes, input.Members.Where(state.IsServerRunning) - input.Self).IsEmpty;
            return canBeReplaced ? new CopyStep.Resign(ResignReason.CannotFlush) : new CopyStep.Wait();
        }
        if (local.Rule != record.Rule) return new CopyStep.Apply(record.Rule);

        WalStream[] streams =
            [.. local.Streams.Where(each => IsUsable(each.Copy)).OrderBy(each => each.Copy.Node.Index)];
        // An unreachable standby becomes synchronous only as a last resort: a commit that no other standby has would
        // force its promotion.
        var hasReachable = streams.Any(
            each => (input.Members - input.NeverSyncNodes).Contains(each.Copy.Node) && IsReachable(each.Copy));
        var rule = ChooseRule(
            input, [.. streams.Select(each => each.Copy).Where(MayBeSynchronous)],
            [.. record.Rule.Awaited.Where(MayBeSynchronous)]);
        // Every write acknowledged under an earlier rule lies before the barrier, so a standby past it has them all.
        var hasCaughtUp = rule == record.Rule
            && streams.Any(each => rule.Awaited.Contains(each.Copy) && each.Flushed >= local.Barrier);

        // In asynchronous mode, only the standbys within the allowed lag may replace this primary.
        var minLsnWithinLag = local.Position.Lsn - Math.Min(local.Position.Lsn, input.Settings.MaxLagBytes);
        var withinLag = streams.Where(each => each.Flushed >= minLsnWithinLag).Select(each => each.Copy).Distinct();
        var next = record with
        {
            Rule = rule,
            Holders = hasCaughtUp ? rule.Awaited : ExtendHolders(record.Holders, rule, IsUsable),
            Near = input.Settings.Mode == ReplicationMode.Async ? [.. withinLag] : [],
            Forced = null,
            NewSystem = record.HoldsArchiving && input.Details.OwnsArchive ? 0 : record.NewSystem,
        };
        if (next != record) return new CopyStep.Commit(next);
        return new CopyStep.Wait(IsUrgent: !hasCaughtUp && input.Age < StandbyConnectGrace);

        bool MayBeSynchronous(CopyName copy) =>
            IsUsable(copy) && !input.NeverSyncNodes.Contains(copy.Node) && (!hasReachable || IsReachable(copy));

        bool IsReachable(CopyName copy) => state.ReportOf(copy.Node) is { Copy.IsUnreachable: false };

        bool IsUsable(CopyName copy) => (input.Nodes - input.Self).Contains(copy.Node) && state.HasCopy(copy)
            && state.ReportOf(copy.Node)?.Copy.CannotFollow(input.Self) == false;
    }

    /// <summary>
    /// Returns the holders after a change to a new rule: the old holders plus the rule's standbys, which may have
    /// nothing yet. Returns none if a holder is unusable, because only all holders together have every write.
    /// </summary>
    public static CopyName[] ExtendHolders(
        IReadOnlyList<CopyName> holders, SyncRule rule, Func<CopyName, bool> isUsable) =>
        rule.IsAlone || holders.Count == 0 || !holders.All(isUsable)
            ? []
            : [.. holders.Union(rule.Awaited).OrderBy(each => each.Node.Index)];

    /// <summary>
    /// Chooses the synchronous standbys, preferring members of the view. The stream to a lost node lasts until it times
    /// out, so the view shows the loss first.
    /// </summary>
    private static SyncRule ChooseRule(CopyInput input, CopyName[] streaming, CopyName[] awaited)
    {
        if (input.Settings.Mode == ReplicationMode.Async) return SyncRule.Alone;
        // Standbys that are already synchronous rank first.
        var ranked = streaming.OrderBy(each => !awaited.Contains(each));
        var rule = SyncRule.Awaiting(
            ranked.Concat(input.Age < StandbyConnectGrace ? awaited : [])
                .Where(each => input.Members.Contains(each.Node)));
        if (rule.Awaited.Count > 0) return rule;
        return input.Settings.Mode == ReplicationMode.Strict
            ? SyncRule.Awaiting(ranked.Concat(awaited))
            : SyncRule.Alone;
    }
}
