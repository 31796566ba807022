using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Supplies the WAL segments of one timeline history to a restore, from the archive or from this node.
/// </summary>
/// <param name="control">The control file of the data on which the WAL is replayed.</param>
/// <remarks>
/// A restore uses this class in three steps:
/// <list type="number">
/// <item>
/// <see cref="Feed"/> passes the WAL's records to the "search", which looks for the position at which the restore must
/// end. Each segment is first put into the restore's folder. A segment from the archive is deleted again once it has
/// been read, because the server can fetch it itself. All other segments stay in the folder for the server.
/// </item>
/// <item>If the WAL runs out first, <see cref="CheckArchiveEnds"/> makes sure that the archive has no more.</item>
/// <item><see cref="CutOffAt"/> truncates the last segment, and builds the command that feeds the server.</item>
/// </list>
/// A segment's "number" is its position in the WAL divided by the segment size. Its "name" begins with eight digits for
/// the timeline, so a segment in which the history forks has several names. A fetch from the archive returns null on
/// success, and otherwise an <c>ArchiveRefusal</c>, which says why it failed.
/// </remarks>
internal sealed class WalSupply(ServerPaths paths, ControlFile control, TimelineHistory history, LocalWal localWal)
{
    /// <summary>How many timelines above the newest known one are probed for a continuation of the WAL.</summary>
    private const int TimelinesAhead = 2;

    /// <summary>
    /// The offsets from a missing segment at which the archive is probed, to tell its end from a gap.
    /// </summary>
    private static readonly uint[] LookAheadOffsets = [1, 2, 3, 4, 5, 6, 8, 12, 16, 32, 64, 256];

    private readonly string _folder = GetRestoreFolder(paths);
    private readonly ulong _segmentSize = control.SegmentSize;

    /// <summary>The names of the segments that came from local files, because the archive lacked them.</summary>
    private readonly SortedSet<string> _unarchived = new(StringComparer.Ordinal);

    /// <summary>
    /// The segment that was requested last: its number, why the archive did not deliver it (null if it did), and the
    /// local file that was used instead (null if none was).
    /// </summary>
    private (ulong Number, ArchiveRefusal? Refusal, string? LocalFile) _lastRequest;

    /// <summary>The name of a fetched segment that is deleted when the next one is requested.</summary>
    private string? _segmentToDelete;

    /// <summary>The name of the last segment that the archive has delivered.</summary>
    private string? _lastArchived;

    /// <summary>
    /// Why there is no more WAL, as a part of a message. If the WAL ran out in a segment that the archive delivered,
    /// then that segment is damaged.
    /// </summary>
    public string GapDescription => _lastRequest switch
    {
        { Refusal: null } => $"{GetSegmentNames(_lastRequest.Number)[0]} in the archive is damaged",
        { Refusal: { } refusal, LocalFile: null } =>
            $"no running copy has {refusal.Name}, and the archive does not give it ({refusal})",
        { Refusal: { } refusal } =>
            $"this node has only a part of {refusal.Name}, and the archive does not give it ({refusal})",
    };

    /// <summary>
    /// Whether the last segment came from the WAL folder of this node's current copy, which may still be writing it.
    /// </summary>
    public bool EndsInCurrentCopy => Path.GetDirectoryName(_lastRequest.LocalFile) == paths.Wal;

    public static string GetRestoreFolder(ServerPaths paths) => Disks.AgentPathIn(paths.Wal, "restored-wal");

    /// <summary>
    /// Whether the file is a complete and intact segment that matches its name, and belongs to the database that the
    /// control file describes.
    /// </summary>
    public static bool IsSegmentOf(ControlFile control, string file, string name) =>
        (ulong)new FileInfo(file).Length == control.SegmentSize && ArchiveQueue.IsIntact(file, name)
        && !ArchiveQueue.IsForeign(file, control.System, name);

    /// <summary>
    /// Throws if disk space is short. The server that is still running must keep room for its own next segments.
    /// </summary>
    public static void EnsureDiskSpace(string folder, ControlFile control)
    {
        const int reservedSegments = 4;
        if (Disks.FindShortage((folder, reservedSegments * (long)control.SegmentSize)) is { } shortage)
            throw new IOException(shortage);
    }

    /// <summary>
    /// Returns the names of the segments in which the next record of the search may lie: the one in which the search
    /// has ended, and the one that was requested last. Leaves out a segment that extends beyond the LSN
    /// <paramref name="limit"/>.
    /// </summary>
    public IEnumerable<string> ListNamesAtSearchEnd(TargetSearch search, ulong limit)
    {
        ulong[] numbers = [search.End.Lsn / _segmentSize, _lastRequest.Number];
        return numbers.Where(number => number < limit / _segmentSize).SelectMany(GetSegmentNames);
    }

    /// <summary>Gives the search the records that it has not seen, until it has finished or the WAL ends.</summary>
    public void Feed(TargetSearch search, ArchiveReader archive)
    {
        // The search resumes at the last record that it has seen, which must not be added twice.
        var lastSeenLsn = search.LastRecordLsn;
        using var reader = new WalReader(_folder, control, history, number => ProvideSegment(number, archive));
        foreach (var record in reader.ReadRecords(search.ResumeLsn).Where(each => each.Start != lastSeenLsn))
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
        // If the archive did deliver the last segment, then the WAL ran out because that segment is damaged.
        if (_lastRequest.Refusal is not { } firstRefusal) throw new IOException(GapDescription);
        List<ArchiveRefusal> refusals = [firstRefusal];

        // A later segment in the archive would show a gap. Probe at growing distances, and wherever the history forks.
        // Each end of a timeline is a fork, except the last, which is the end of the history.
        var forkSegments = history.Ends.SkipLast(1).Select(end => end.Lsn / _segmentSize)
            .Where(number => number > _lastRequest.Number);
        var laterNumbers = LookAheadOffsets.Select(step => _lastRequest.Number + step).Union(forkSegments);
        foreach (var name in laterNumbers.Select(each => GetSegmentNames(each)[0]))
        {
            if (archive.Fetch(name) is not { } refusal)
                throw new IOException($"{GapDescription}, although it has the later {name}");
            refusals.Add(refusal);
        }

        // The WAL may also continue on a new timeline whose history file has not reached the archive.
        foreach (var name in ListNamesOnNextTimelines(newestTimeline))
        {
            if (archive.Fetch(name) is not { } refusal)
                throw new IOException($"the archive has {name}, and lacks {name[..8]}.history");
            refusals.Add(refusal);
        }

        archive.CheckAreAbsent(refusals);
        // An archive that is down refuses everything alike, so check that it still delivers a file that it has.
        if (_lastArchived is not null && archive.Fetch(_lastArchived) is { } outage)
            throw new IOException($"the archive no longer gives {_lastArchived} ({outage})");
    }

    /// <summary>
    /// Cuts the WAL off at <paramref name="end"/>, so that the server stops exactly there, and on that timeline.
    /// </summary>
    /// <returns>The <c>restore_command</c> for the server.</returns>
    public string CutOffAt(WalPosition end, ArchiveReader archive, string archiveCommand)
    {
        // The end is exclusive, so the last segment is the one that holds the byte before it.
        var number = (end.Lsn - 1) / _segmentSize;
        ProvideSegment(number, archive);

        // The segment may have come from a later timeline, whose first file repeats the end of its parent timeline. So
        // give the file the name that it has on the timeline of the end.
        var lastName = ArchivedRange.GetSegmentName(end with { Lsn = number * _segmentSize }, _segmentSize);
        var providedName =
            Array.Find(GetSegmentNames(number), name => File.Exists(PathOf(name)))
                ?? throw new IOException(GapDescription);
        Disks.Rename(PathOf(providedName), PathOf(lastName));
        // Shortening the file and extending it again fills the rest of the segment with zeros.
        using (var segment = File.OpenHandle(PathOf(lastName), access: FileAccess.Write))
        {
            RandomAccess.SetLength(segment, (long)(end.Lsn - number * _segmentSize));
            RandomAccess.SetLength(segment, (long)_segmentSize);
        }

        return BuildRestoreCommand(lastName, archiveCommand);
    }

    /// <summary>Builds the shell command with which the server gets each segment up to the last one.</summary>
    private string BuildRestoreCommand(string lastName, string archiveCommand)
    {
        // The command refuses history files, and segments whose names sort after the last one.
        var refuseOthers = $"case %f in *.history) exit 1;; esac; [ ! %f \\> {lastName} ] || exit 1; ";

        // It prefers the restore's folder to the archive. PostgreSQL replaces %f by the name, and %p by the
        // destination.
        var localFile = ArchiveTool.Quote(_folder).Replace("%", "%%") + "/%f";
        var fetchFromArchive = archiveCommand == "" ? "false" : archiveCommand;
        var copyOrFetch = $"if [ -e {localFile} ]; then cp {localFile} %p; else " + $"({fetchFromArchive}\n); fi ";

        // Any other failure exits above 125, which makes the server give up instead of trying an abandoned timeline.
        return refuseOthers + copyOrFetch + "|| exit 126";
    }

    /// <summary>
    /// Returns the paths of the complete segments before that position which the archive lacks. Names are compared
    /// without their first eight digits, which are the timeline.
    /// </summary>
    public IEnumerable<string> ListUnarchivedBefore(WalPosition end) => _unarchived
        .Where(name => string.CompareOrdinal(name[8..], WalFolder.GetSegmentSuffix(end.Lsn, _segmentSize)) < 0)
        .Select(PathOf).Where(File.Exists);

    /// <summary>The segments with which one of the next timelines would continue the WAL that was read.</summary>
    private IEnumerable<string> ListNamesOnNextTimelines(int newestTimeline) =>
        from timeline in Enumerable.Range(newestTimeline + 1, TimelinesAhead)
        from number in (ulong[])[_lastRequest.Number - 1, _lastRequest.Number, _lastRequest.Number + 1]
        select ArchivedRange.GetSegmentName(new WalPosition(timeline, number * _segmentSize), _segmentSize);

    private string PathOf(string name) => Path.Combine(_folder, name);

    /// <summary>
    /// Returns the file names of that segment on each timeline that has a part of it, newest timeline first. The newest
    /// timeline's file contains all the parts.
    /// </summary>
    private string[] GetSegmentNames(ulong number)
    {
        var start = number * _segmentSize;
        // Skip the timelines that end before the segment, and stop with the first that reaches the segment's end.
        var fromStart = history.Ends.SkipWhile(end => end.Lsn <= start).ToList();
        var count = fromStart.FindIndex(end => end.Lsn >= start + _segmentSize) + 1;
        var newestFirst = fromStart.Take(count).Reverse();
        return [.. newestFirst.Select(end => ArchivedRange.GetSegmentName(end with { Lsn = start }, _segmentSize))];
    }

    /// <summary>Puts the segment with that number into the restore's folder, from the archive or this node.</summary>
    private void ProvideSegment(ulong number, ArchiveReader archive)
    {
        if (_segmentToDelete is not null) File.Delete(PathOf(_segmentToDelete));
        _segmentToDelete = null;
        var names = GetSegmentNames(number);
        _lastRequest = (number, Refusal: FetchFromArchive(names[0], names[0], archive), LocalFile: null);
        if (_lastRequest.Refusal is null)
        {
            _lastArchived = names[0];
            _segmentToDelete = names[0];
            _unarchived.Remove(names[0]);
            return;
        }

        // Look for a local file of the newest timeline. If there is none, an older timeline may have the WAL up to the
        // fork, in the archive or here. A promotion archives the old timeline's last segment as NAME.partial.
        foreach (var name in names)
        {
            var isOlderTimeline = name != names[0];
            if (isOlderTimeline && FetchFromArchive(name, name, archive) is null) return;
            if (isOlderTimeline && FetchFromArchive($"{name}.partial", name, archive) is null) return;
            if (localWal.FindSegment(name, control) is not { } file) continue;
            CopyLocalSegment(file, name);
            _lastRequest.LocalFile = file;
            return;
        }
    }

    /// <summary>Fetches an archived file and stores it under the segment's name. Returns null on success.</summary>
    private ArchiveRefusal? FetchFromArchive(string archivedName, string name, ArchiveReader archive)
    {
        if (archive.Fetch(archivedName) is { } refusal) return refusal;
        if (!IsSegmentOf(control, archive.FetchedFile, name))
            return new ArchiveRefusal(
                archivedName, ArchiveRefusal.Unusable, "the file is damaged, or of another database");
        Disks.Rename(archive.FetchedFile, PathOf(name));
        return null;
    }

    /// <summary>
    /// Copies a local segment into the restore's folder. A link would not do, because a running server would recycle
    /// the file.
    /// </summary>
    private void CopyLocalSegment(string file, string name)
    {
        _unarchived.Add(name);
        if (file == PathOf(name)) return;
        EnsureDiskSpace(_folder, control);
        File.Delete(PathOf(name));
        using var source = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        using var copy = File.Create(PathOf(name));
        source.CopyTo(copy);
        // Writing nothing only syncs the file.
        DurableFile.Write(copy, content: []);
    }
}
