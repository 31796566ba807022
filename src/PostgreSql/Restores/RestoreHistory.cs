using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>The timeline history that a restore follows.</summary>
/// <param name="Text">The history file of its last timeline.</param>
/// <param name="NewestArchived">The highest timeline in the archive, in any history.</param>
internal sealed record RestoreHistory(int Timeline, string Text, int NewestArchived)
{
    public TimelineHistory Forks { get; } = WalText.HistoryOf(Text, new(Timeline, ulong.MaxValue));

    /// <summary>Chooses the history to follow, from the history files in the archive and on the copies.</summary>
    /// <param name="known">
    /// A position that the history is known to reach; its timeline is zero if nothing is known.
    /// </param>
    /// <param name="isLeft">See <see cref="KnownWal.IsLeft"/>.</param>
    /// <param name="start">The start position of the newest backup.</param>
    /// <param name="time">
    /// The target time. If nothing is known, timelines begun by restores after this time are not followed.
    /// </param>
    /// <param name="readLocal">Reads a history file of this database from a copy.</param>
    public static RestoreHistory Find(
        ArchiveReader archive, ControlFile control, WalPosition known, bool isLeft, WalPosition start, long time,
        Func<int, string?> readLocal)
    {
        var timeline = known.Timeline != 0 ? known.Timeline : start.Timeline;
        var later = archive.FetchHistoriesAbove(timeline);
        var newest = later.Keys.Append(timeline).Max();
        var candidates = later.Reverse().Select(each => new RestoreHistory(each.Key, each.Value, newest));
        var found = candidates.FirstOrDefault(each => known.Timeline == 0
            ? !each.HasRestoreAfter(time) && each.BelongsToDatabase(control, start, archive)
            : !isLeft && BackupLabel.Has(each.Forks, known));
        if (found is not null) return found;
        if ((timeline == 1 ? "" : readLocal(timeline)) is { } text) return new(timeline, text, newest);
        // Archiving may have begun on the backup's timeline. Its ancestors do not matter for a replay from there.
        if (timeline == start.Timeline) return new(timeline, Text: "", newest);
        return archive.Fetch(WalFolder.HistoryName(timeline)) is { } refusal
            ? throw new IOException(
                $"no running copy has {refusal.Name}, and the archive does not give it ({refusal}): restore on a "
                + "node whose copy had that timeline")
            : new(timeline, File.ReadAllText(archive.Fetched), newest);
    }

    /// <summary>
    /// Gives the new data the history files up to that ancestor, and placeholders for all other timelines.
    /// </summary>
    /// <param name="used">The highest timeline that anybody has used. The server begins the next one.</param>
    public void WriteFiles(string wal, int ancestor, int used)
    {
        foreach (var file in Directory.GetFiles(wal, "*.history")) File.Delete(file);
        foreach (var (timeline, _) in Forks.Ends
            .Where(each => each.Timeline is > 1 and var number && number <= ancestor))
            ServerFiles.WriteIfChanged(
                Path.Combine(wal, WalFolder.HistoryName(timeline)),
                timeline == Timeline ? Text : WalText.HistoryFileOf(timeline, Text));
        new WalFolder(wal).SkipTimelines(own: 1, used + 1);
    }

    private bool HasRestoreAfter(long time) => WalText.RestoresIn(Text).Any(restore => restore.Time > time);

    /// <summary>
    /// Whether this history belongs to the backup's database. Another database may have written to the archive, which
    /// only its segments reveal. A history that does not contain the backup stems from an earlier restore, and needs an
    /// older backup.
    /// </summary>
    private bool BelongsToDatabase(ControlFile control, WalPosition backup, ArchiveReader archive)
    {
        if (Forks.Ends is not [.., var fork, _]) return false;
        var first = ArchivedRange.NameOf(fork with { Timeline = Timeline }, control.SegmentSize);
        return archive.Fetch(first) is null
            ? WalSupply.IsSegmentOf(control, archive.Fetched, first)
            : BackupLabel.Has(Forks, backup);
    }
}
