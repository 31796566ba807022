namespace Ocf.Resources;

/// <summary>Decides the steps of a primary, mainly which standbys are synchronous (paper 4.4.4).</summary>
/// <remarks>
/// <para>
/// A "rule" names the synchronous standbys, which a transaction waits for (<c>Awaited</c>), or says that the primary
/// acknowledges it alone. The "holders" are the standbys that together have every acknowledged write.
/// </para>
/// <para>A rule changes in three steps, here from awaiting n2 to awaiting n3:</para>
/// <list type="number">
/// <item>The primary commits the rule to the replicated database record. The holders are now n2 and n3.</item>
/// <item>It applies the rule to its server, and notes the "barrier": a WAL position reached after that.</item>
/// <item>Once n3 has flushed up to the barrier, another commit leaves n3 as the only holder.</item>
/// </list>
/// </remarks>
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
        // Attempt identifies a promotion. If the record has another one, a different promotion has replaced this one.
        var isSuperseded = record.IsElecting || record.Attempt != input.Attempt;
        if (isSuperseded) return new CopyStep.Resign(ResignReason.Replaced);

        // Keep the rule while the disk hangs, because the hang may also break the streams. If a standby were dropped
        // from the rule for its broken stream, it could no longer replace this primary.
        if (input.Details.StallDuration > SlowFlushThreshold)
        {
            var mustResign = input.Details.StallDuration > FlushTimeout && CanOthersTakeOver(input, state);
            return mustResign ? new CopyStep.Resign(ResignReason.CannotFlush) : new CopyStep.Wait();
        }

        // Step 2: apply the committed rule.
        if (local.Rule != record.Rule) return new CopyStep.Apply(record.Rule);

        WalStream[] streams =
            [.. local.Streams.Where(each => IsUsable(each.Copy)).OrderBy(each => each.Copy.Node.Index)];
        var rule = ChooseRuleForStreams(input, state, streams, IsUsable);

        // Every write acknowledged under an earlier rule lies before the barrier, so a standby past it has them all.
        var hasCaughtUp = rule == record.Rule
            && streams.Any(each => rule.Awaited.Contains(each.Copy) && each.Flushed >= local.Barrier);

        // In asynchronous mode, only the standbys within the allowed lag may replace this primary. Near lists them.
        var minLsnWithinLag = local.Position.Lsn - Math.Min(local.Position.Lsn, input.Settings.MaxLagBytes);
        var copiesWithinLag =
            streams.Where(each => each.Flushed >= minLsnWithinLag).Select(each => each.Copy).Distinct();

        // Steps 1 and 3: commit the rule and its holders.
        var nextRecord = record with
        {
            Rule = rule,
            Holders = hasCaughtUp ? rule.Awaited : ExtendHolders(record.Holders, rule, IsUsable),
            Near = input.Settings.Mode == ReplicationMode.Async ? [.. copiesWithinLag] : [],
            // An operator's choice of the next winner ends once there is a primary.
            Forced = null,
            // Zero resumes archiving, which waits until the primary has checked that the archive is this database's.
            NewSystem = record.HoldsArchiving && input.Details.OwnsArchive ? 0 : record.NewSystem,
        };
        if (nextRecord != record) return new CopyStep.Commit(nextRecord);
        // Clients may be waiting while a new primary's standbys catch up, so look again soon.
        return new CopyStep.Wait(IsUrgent: !hasCaughtUp && input.Age < StandbyConnectGrace);

        // A usable standby is on another allowed node, still has the named copy, and is able to follow this primary.
        bool IsUsable(CopyName copy) => (input.Nodes - input.Self).Contains(copy.Node) && state.HasCopy(copy)
            && state.ReportOf(copy.Node) is { } report && !report.Copy.CannotFollow(input.Self);
    }

    /// <summary>Finds the standbys that may be synchronous, and chooses the rule from them.</summary>
    private static SyncRule ChooseRuleForStreams(
        CopyInput input, DatabaseState state, WalStream[] streams, Func<CopyName, bool> isUsable)
    {
        // A standby to which clients cannot connect becomes synchronous only if there is no other. If such a standby
        // alone had a write, a failover would have to promote it.
        var eligibleNodes = input.Members - input.NeverSyncNodes;
        var hasReachableStandby =
            streams.Any(each => eligibleNodes.Contains(each.Copy.Node) && AcceptsClients(each.Copy));
        CopyName[] streamingCandidates = [.. streams.Select(each => each.Copy).Where(MayBeSynchronous)];
        CopyName[] alreadySynchronous = [.. state.Record.Rule.Awaited.Where(MayBeSynchronous)];
        return ChooseRule(input, streamingCandidates, alreadySynchronous);

        bool MayBeSynchronous(CopyName copy) =>
            isUsable(copy) && !input.NeverSyncNodes.Contains(copy.Node)
                && (!hasReachableStandby || AcceptsClients(copy));

        bool AcceptsClients(CopyName copy) => state.ReportOf(copy.Node) is { Copy.IsUnreachable: false };
    }

    /// <summary>Whether the running copies on the other members together have every acknowledged write.</summary>
    private static bool CanOthersTakeOver(CopyInput input, DatabaseState state)
    {
        var otherRunningCopies = input.Members.Where(state.IsServerRunning) - input.Self;
        return Succession.FindMissingNodes(state, input.Nodes, otherRunningCopies).IsEmpty;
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
    private static SyncRule ChooseRule(CopyInput input, CopyName[] streamingCandidates, CopyName[] alreadySynchronous)
    {
        if (input.Settings.Mode == ReplicationMode.Async) return SyncRule.Alone;
        // Standbys that are already synchronous rank first.
        var ranked = streamingCandidates.OrderBy(each => !alreadySynchronous.Contains(each));

        // A new primary keeps the standbys of its rule for a while, even if they do not stream yet.
        var stillConnecting = input.Age < StandbyConnectGrace ? alreadySynchronous : [];
        var rule = SyncRule.Awaiting(ranked.Concat(stillConnecting).Where(each => input.Members.Contains(each.Node)));
        if (rule.Awaited.Count > 0) return rule;

        // No member qualifies. Strict mode never acknowledges alone, so it waits for standbys outside the view.
        return input.Settings.Mode == ReplicationMode.Strict
            ? SyncRule.Awaiting(ranked.Concat(alreadySynchronous))
            : SyncRule.Alone;
    }
}
