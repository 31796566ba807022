using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>The chain of PostgreSQL timelines along which a restore replays the WAL.</summary>
/// <remarks>
/// PostgreSQL begins a new timeline at each promotion or restore. A timeline's history file lists its ancestors, and
/// the position at which each of them ended. The archive may hold several branches, of which a restore follows one.
/// </remarks>
/// <param name="Timeline">The last timeline of the chain.</param>
/// <param name="Text">The content of that timeline's history file.</param>
/// <param name="NewestArchived">The highest timeline in the archive, in any history.</param>
internal sealed record RestoreHistory(int Timeline, string Text, int NewestArchived)
{
    /// <summary>The parsed history. Its last timeline has no end.</summary>
    public TimelineHistory Forks { get; } = WalText.ParseHistory(Text, new(Timeline, ulong.MaxValue));

    /// <summary>
    /// Chooses the history to follow: the newest one in the archive that continues the database's known position, or,
    /// without such a position, the backup. If there is none, the restore stays on the timeline of that starting point.
    /// </summary>
    /// <param name="knownPosition">
    /// A WAL position that the database is known to have reached; its timeline is zero if there is none.
    /// </param>
    /// <param name="isAbandoned">
    /// Whether an earlier restore has abandoned the known history, so that no later timeline continues it.
    /// </param>
    /// <param name="backupStart">The start position of the newest backup.</param>
    /// <param name="targetTime">
    /// The time to restore to. Without a known position, timelines begun by restores after this time are not followed.
    /// </param>
    /// <param name="readLocal">Reads a timeline's history file from a running copy; null if no copy has it.</param>
    public static RestoreHistory Find(
        ArchiveReader archive, ControlFile control, WalPosition knownPosition, bool isAbandoned,
        WalPosition backupStart,
        long targetTime,
        Func<int, string?> readLocal)
    {
        var isPositionKnown = knownPosition.Timeline != 0;
        var timeline = isPositionKnown ? knownPosition.Timeline : backupStart.Timeline;
        var laterHistories = archive.FetchHistoriesAbove(timeline);
        var newestArchived = laterHistories.Keys.Append(timeline).Max();
        var candidates =
            laterHistories.Reverse().Select(each => new RestoreHistory(each.Key, each.Value, newestArchived));
        var found = candidates.FirstOrDefault(CanFollow);
        if (found is not null) return found;

        // No later timeline qualifies, so stay on this one. The first timeline has no history file.
        var text = timeline == 1 ? "" : readLocal(timeline);
        if (text is not null) return new(timeline, text, newestArchived);
        // Archiving may have begun on the backup's timeline. Its ancestors do not matter for a replay from there.
        if (timeline == backupStart.Timeline) return new(timeline, Text: "", newestArchived);
        // Fetch returns null on success, and otherwise the reason for the failure.
        if (archive.Fetch(WalFolder.HistoryName(timeline)) is { } refusal)
            throw new IOException(
                $"no running copy has {refusal.Name}, and the archive does not give it ({refusal}): restore on a "
                + "node whose copy had that timeline");
        return new(timeline, File.ReadAllText(archive.FetchedFile), newestArchived);

        bool CanFollow(RestoreHistory candidate)
        {
            if (isPositionKnown) return !isAbandoned && BackupLabel.HistoryContains(candidate.Forks, knownPosition);
            return !candidate.HasRestoreAfter(targetTime) && candidate.BelongsToDatabase(control, backupStart, archive);
        }
    }

    /// <summary>
    /// Writes the history files of this chain, up to the timeline <paramref name="lastTimelineToWrite"/>, into the
    /// restored data's WAL folder. All other timelines get placeholder files, so that the server does not reuse their
    /// numbers.
    /// </summary>
    /// <param name="highestUsed">The highest timeline that anybody has used. The server begins the next one.</param>
    public void WriteFiles(string walFolder, int lastTimelineToWrite, int highestUsed)
    {
        foreach (var file in Directory.GetFiles(walFolder, "*.history")) File.Delete(file);
        var timelines =
            Forks.Ends.Select(end => end.Timeline).Where(number => number > 1 && number <= lastTimelineToWrite);
        foreach (var timeline in timelines)
        {
            var path = Path.Combine(walFolder, WalFolder.HistoryName(timeline));
            ServerFiles.WriteIfChanged(
                path, timeline == Timeline ? Text : WalText.DeriveAncestorHistoryFile(timeline, Text));
        }

        // Write the placeholders for the remaining numbers up to highestUsed.
        new WalFolder(walFolder).SkipTimelines(currentTimeline: 1, highestUsed + 1);
    }

    private bool HasRestoreAfter(long time) => WalText.ParseRestores(Text).Any(restore => restore.Time > time);

    /// <summary>
    /// Whether this history belongs to the backup's database, and not to another one that has written to the same
    /// archive. A history file does not name its database, so the first segment of its last timeline is checked. If the
    /// archive lacks that segment, the history must at least contain the start of the backup.
    /// </summary>
    private bool BelongsToDatabase(ControlFile control, WalPosition backup, ArchiveReader archive)
    {
        // The last but one entry is the position at which the last timeline forks from its parent.
        if (Forks.Ends is not [.., var fork, _]) return false;
        var firstSegment = ArchivedRange.GetSegmentName(fork with { Timeline = Timeline }, control.SegmentSize);
        var isArchived = archive.Fetch(firstSegment) is null;
        if (isArchived) return WalSupply.IsSegmentOf(control, archive.FetchedFile, firstSegment);
        return BackupLabel.HistoryContains(Forks, backup);
    }
}
