using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Supplies the WAL segments of one history to a restore, from the archive or from this node. Archived segments are
/// deleted once the target search has read them, and the server fetches them again during recovery. All other segments
/// are kept in a folder, from which the server copies them.
/// </summary>
/// <param name="control">The control file of the data on which the WAL is replayed.</param>
internal sealed class WalSupply(ServerPaths paths, ControlFile control, TimelineHistory history, LocalWal local)
{
    private const int TimelinesAhead = 2;

    /// <summary>
    /// The offsets from a missing segment at which the archive is probed, to tell its end from a gap.
    /// </summary>
    private static readonly uint[] LookAhead = [1, 2, 3, 4, 5, 6, 8, 12, 16, 32, 64, 256];

    private readonly string _folder = FolderOf(paths);
    private readonly ulong _size = control.SegmentSize;
    private readonly SortedSet<string> _unarchived = new(StringComparer.Ordinal);
    private (ulong Number, ArchiveRefusal? Refusal, string? LocalFile) _last;
    private string? _expendable, _lastArchived;

    /// <summary>Why there is no more WAL, as a part of a message.</summary>
    public string Gap => _last switch
    {
        (_, null, _) => $"{NamesOf(_last.Number)[0]} in the archive is damaged",
        (_, { } refusal, null) => $"no running copy has {refusal.Name}, and the archive does not give it ({refusal})",
        (_, { } refusal, _) =>
            $"this node has only a part of {refusal.Name}, and the archive does not give it ({refusal})",
    };

    /// <summary>Whether the WAL has ended in the segment that this node's copy writes or receives.</summary>
    public bool EndsInPresentData => Path.GetDirectoryName(_last.LocalFile) == paths.Wal;

    public static string FolderOf(ServerPaths paths) => Disks.KeptIn(paths.Wal, "restored-wal");

    public static bool IsSegmentOf(ControlFile control, string file, string name) =>
        (ulong)new FileInfo(file).Length == control.SegmentSize && ArchiveQueue.IsIntact(file, name)
        && !ArchiveQueue.IsForeign(file, control.System, name);

    /// <summary>
    /// Throws if disk space is short. The server that is still running must keep room for its own next segments.
    /// </summary>
    public static void CheckRoom(string folder, ControlFile control)
    {
        if (Disks.FindShortage((folder, 4 * (long)control.SegmentSize)) is { } shortage)
            throw new IOException(shortage);
    }

    /// <summary>The segments in which the next record of the search may lie, if they end by that position.</summary>
    public IEnumerable<string> NamesAtEndOf(TargetSearch search, ulong limit) =>
        ((ulong[])[search.End.Lsn / _size, _last.Number]).Where(number => number < limit / _size).SelectMany(NamesOf);

    /// <summary>Gives the search the records that it has not seen, until it has finished or the WAL ends.</summary>
    public void Feed(TargetSearch search, ArchiveReader archive)
    {
        var seen = search.LastRecord;
        using var reader = new WalReader(_folder, control, history, number => Provide(number, archive));
        foreach (var record in reader.RecordsFrom(search.ResumesAt).Where(each => each.Start != seen))
        {
            search.Add(record);
            if (search.IsFinished) return;
        }
    }

    /// <summary>
    /// Checks that the archive really ends where the WAL ran out, and does not merely have a gap or an outage.
    /// </summary>
    /// <exception cref="IOException">The archive may have more WAL than it has given.</exception>
    /// <param name="newestTimeline">The highest timeline whose history file is known.</param>
    public void CheckArchiveEnds(ArchiveReader archive, int newestTimeline)
    {
        if (_last.Refusal is not { } first) throw new IOException(Gap);
        var forks = history.Ends.SkipLast(1).Select(end => end.Lsn / _size).Where(number => number > _last.Number);
        List<ArchiveRefusal> refusals = [first];
        foreach (var name in LookAhead
            .Select(step => _last.Number + step).Union(forks).Select(each => NamesOf(each)[0]))
            refusals.Add(archive.Fetch(name) ?? throw new IOException($"{Gap}, although it has the later {name}"));
        foreach (var name in NamesAtEndAbove(newestTimeline))
            refusals.Add(archive.Fetch(name)
                ?? throw new IOException($"the archive has {name}, and lacks {name[..8]}.history"));
        archive.CheckAreAbsent(refusals);
        if (_lastArchived is not null && archive.Fetch(_lastArchived) is { } outage)
            throw new IOException($"the archive no longer gives {_lastArchived} ({outage})");
    }

    /// <summary>
    /// Cuts the WAL off at that position, so that the server ends exactly there, and on that timeline. The segment may
    /// have come from a later timeline, whose first file repeats the end of its parent.
    /// </summary>
    /// <returns>The <c>restore_command</c> for the server.</returns>
    public string CutOffAt(WalPosition end, ArchiveReader archive, string archiveCommand)
    {
        var number = (end.Lsn - 1) / _size;
        Provide(number, archive);
        var last = ArchivedRange.NameOf(end with { Lsn = number * _size }, _size);
        Disks.Rename(
            At(Array.Find(NamesOf(number), name => File.Exists(At(name))) ?? throw new IOException(Gap)), At(last));
        using (var segment = File.OpenHandle(At(last), access: FileAccess.Write))
        {
            RandomAccess.SetLength(segment, (long)(end.Lsn - number * _size));
            RandomAccess.SetLength(segment, (long)_size);
        }

        // An exit code above 125 makes the server give up. With a lower one it would try an abandoned timeline.
        var kept = ArchiveTool.Quote(_folder).Replace("%", "%%") + "/%f";
        return $"case %f in *.history) exit 1;; esac; [ ! %f \\> {last} ] || exit 1; "
            + $"if [ -e {kept} ]; then cp {kept} %p; else ({(archiveCommand == "" ? "false" : archiveCommand)}\n); fi "
            + "|| exit 126";
    }

    /// <summary>The complete segments before that position which the archive lacks.</summary>
    public IEnumerable<string> UnarchivedBefore(WalPosition end) => _unarchived
        .Where(name => string.CompareOrdinal(name[8..], WalFolder.SegmentOf(end.Lsn, _size)) < 0)
        .Select(At).Where(File.Exists);

    /// <summary>The segments with which one of the next timelines would continue the WAL that was read.</summary>
    private IEnumerable<string> NamesAtEndAbove(int newestTimeline) =>
        from timeline in Enumerable.Range(newestTimeline + 1, TimelinesAhead)
        from number in (ulong[])[_last.Number - 1, _last.Number, _last.Number + 1]
        select ArchivedRange.NameOf(new WalPosition(timeline, number * _size), _size);

    private string At(string name) => Path.Combine(_folder, name);

    /// <summary>
    /// Returns the file names of that segment on each timeline that has a part of it, newest timeline first. The newest
    /// timeline's file contains all the parts.
    /// </summary>
    private string[] NamesOf(ulong number)
    {
        var start = number * _size;
        var fromStart = history.Ends.SkipWhile(end => end.Lsn <= start).ToList();
        var count = fromStart.FindIndex(end => end.Lsn >= start + _size) + 1;
        return [.. fromStart.Take(count).Reverse()
            .Select(end => ArchivedRange.NameOf(end with { Lsn = start }, _size))];
    }

    private void Provide(ulong number, ArchiveReader archive)
    {
        if (_expendable is not null) File.Delete(At(_expendable));
        _expendable = null;
        var names = NamesOf(number);
        _last = (number, TryFetch(names[0], names[0], archive), null);
        if (_last.Refusal is null)
        {
            _lastArchived = _expendable = names[0];
            _unarchived.Remove(names[0]);
            return;
        }

        // If the newest timeline has left nothing, its parent may have the WAL up to the fork.
        foreach (var name in names)
        {
            if (name != names[0]
                && (TryFetch(name, name, archive) is null || TryFetch($"{name}.partial", name, archive) is null))
                return;
            if (local.FindSegment(name, control) is not { } file) continue;
            Keep(file, name);
            _last.LocalFile = file;
            return;
        }
    }

    private ArchiveRefusal? TryFetch(string asked, string name, ArchiveReader archive)
    {
        if (archive.Fetch(asked) is { } refusal) return refusal;
        if (!IsSegmentOf(control, archive.Fetched, name))
            return new ArchiveRefusal(asked, ArchiveRefusal.Unusable, "the file is damaged, or of another database");
        Disks.Rename(archive.Fetched, At(name));
        return null;
    }

    /// <summary>
    /// Copies a local segment into the restore's folder. A link would not do, because a running server would recycle
    /// the file.
    /// </summary>
    private void Keep(string file, string name)
    {
        _unarchived.Add(name);
        if (file == At(name)) return;
        CheckRoom(_folder, control);
        File.Delete(At(name));
        using var source = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        using var copy = File.Create(At(name));
        source.CopyTo(copy);
        DurableFile.Write(copy, content: []);
    }
}
