using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// One attempt to empty the <see cref="ArchiveQueue"/>: each file is archived, deleted, set aside, or left for later.
/// It blocks, so it runs in the background.
/// </summary>
/// <param name="History">The timeline history of the primary.</param>
/// <param name="Range">
/// The range of WAL files that the primary has archived so far; null if it has archived none. <c>Range.Refused</c>
/// lists the files within that range which the archive did not accept.
/// </param>
/// <param name="Command">
/// The archive command; empty if there is none, or if the server uses an <c>archive_library</c>.
/// </param>
internal sealed record ArchivePass(
    ServerPaths Paths, TimelineHistory History, ulong SegmentSize, ArchivedRange? Range, string Command, bool IsPrimary)
{
    /// <summary>
    /// A pass ends after this many failures. One refused file must not block the others, but an unavailable archive
    /// should not be tried for every file.
    /// </summary>
    private const int MaxFailures = 16;

    private readonly ArchiveQueue _queue = new(Paths);

    /// <summary>The system identifier of the database.</summary>
    public ulong System { get; init; }

    /// <summary>Null if the agent has no command that reads the archive.</summary>
    public ArchiveTool? Archive { get; init; }

    /// <returns>The files that this node has to archive, and could not.</returns>
    public List<string> Run(CancellationToken cancellation)
    {
        var failedFiles = new List<string>();
        foreach (var file in _queue.Files.TakeWhile(_ => failedFiles.Count < MaxFailures))
        {
            cancellation.ThrowIfCancellationRequested();
            if (!TryHandleWithoutArchiving(file) && !TryArchive(file, cancellation)) failedFiles.Add(file);
        }

        _queue.RemoveIfEmpty();
        return failedFiles;
    }

    /// <summary>
    /// Deletes the file, sets it aside or leaves it for later, if this node is not to archive it now. Returns false if
    /// the file must be archived.
    /// </summary>
    private bool TryHandleWithoutArchiving(string file)
    {
        var name = Path.GetFileName(file);
        if (ArchiveQueue.IsForeign(file, System))
        {
            _queue.SetAside(file, "it has WAL of another database");
            return true;
        }

        if (!ArchivedRange.BelongsToHistory(History, SegmentSize, name))
        {
            // The file is not on the primary's timelines. Archive it all the same if it is not a segment, or if a later
            // restore may return to it.
            if (!WalFolder.IsSegment(name) || IsAbandonedByRestore(name)) return false;
            // Any other such segment must stay out of the archive. A restore could find it before the segment of the
            // next timeline, and would then replay past the fork.
            _queue.SetAside(file, "it has WAL that the primary has abandoned");
            return true;
        }

        var isRefused = Range?.Refused.Contains(name) == true;
        // An inherited file comes from an earlier primary, which may have archived it. Without a command that reads the
        // archive, that cannot be checked, so a refusal is taken as proof.
        if (isRefused && _queue.IsInherited(file) && Archive is null)
        {
            _queue.SetAside(
                file, "the archive takes other files and refuses this one, as if it had it", _queue.RefusedFolder);
            return true;
        }

        // Archive a file from before the range, and retry a refused one, of which the archive may have only a part.
        if (Range is null || Range.BeginsAfter(name) || isRefused) return false;
        // A file after the range is not archived yet. A standby leaves it in the queue, because the primary has the
        // file too, and two nodes must not write it at once. The primary archives it.
        if (Range.EndsBefore(name))
        {
            var isLeftToPrimary = !IsPrimary;
            return isLeftToPrimary;
        }

        // The file lies within the range, so it is archived already.
        DurableFile.Delete(file);
        return true;
    }

    /// <summary>
    /// Whether the segment is on a branch that a restore has left: past a fork that a restore made, or on a timeline
    /// that began after such a fork. That WAL has acknowledged commits, to which another restore may return.
    /// </summary>
    private bool IsAbandonedByRestore(string segment)
    {
        // The first eight digits of a segment's name are its timeline.
        var timeline = (int)WalText.ParseHex(segment[..8]);

        // The ancestor is the newest timeline in the primary's history that is not newer than the segment's.
        var ancestor = History.Ends.LastOrDefault(end => end.Timeline <= timeline).Timeline;

        // The history file of the primary's current timeline records which timelines were ended by a restore.
        var currentTimeline = History.Ends[^1].Timeline;
        var historyText = ServerFiles.ReadIfAccessible(Path.Combine(Paths.Wal, WalFolder.HistoryName(currentTimeline)));
        return WalText.ParseRestores(historyText).Any(restore => restore.Timeline == ancestor);
    }

    /// <summary>Archives the file. Without a command, a primary hands it to its server's own archiver.</summary>
    private bool TryArchive(string file, CancellationToken cancellation)
    {
        if (!ArchiveQueue.IsIntact(file))
            throw new IOException($"{file} was overwritten before it was archived: take a base backup, and delete it");
        if (Command == "")
        {
            if (IsPrimary) _queue.HandToServer(file);
            return IsPrimary;
        }

        if (!ArchiveCommand.TryRun(Paths, Command, file, cancellation) && !IsInArchive(file, cancellation))
            return false;
        DurableFile.Delete(file);
        ServerLog.Write($"{Path.GetFileName(file)} is archived");
        return true;
    }

    /// <summary>
    /// Whether the archive already has an identical file. Many archive commands refuse to overwrite, and the previous
    /// primary may have archived the file.
    /// </summary>
    private bool IsInArchive(string file, CancellationToken cancellation)
    {
        var fetched = Path.Combine(Paths.Wal, "xlogtemp.1");
        if (Archive?.Fetch(Path.GetFileName(file), cancellation, fetched) is null) return false;
        var isEqual = File.ReadAllBytes(file).AsSpan().SequenceEqual(File.ReadAllBytes(fetched));
        File.Delete(fetched);
        return isEqual;
    }
}
