using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>One attempt to empty the <see cref="ArchiveQueue"/>. It blocks, and so runs in the background.</summary>
/// <param name="History">That of the primary.</param>
/// <param name="Range">Null if the primary answers for no file.</param>
/// <param name="Command">Empty if there is none, or the server has an <c>archive_library</c>.</param>
internal sealed record ArchivePass(
    ServerPaths Paths, TimelineHistory History, ulong SegmentSize, ArchivedRange? Range, string Command, bool IsPrimary)
{
    /// <summary>One file that is refused must not hold up the others, nor a dead archive be asked for all.</summary>
    private const int MaxFailures = 16;

    private readonly ArchiveQueue _queue = new(Paths);

    /// <summary>The system identifier of the database.</summary>
    public ulong System { get; init; }

    /// <returns>The files that this node has to archive, and could not.</returns>
    public List<string> Run(CancellationToken cancellation)
    {
        var failed = new List<string>();
        foreach (var file in _queue.Files.TakeWhile(_ => failed.Count < MaxFailures))
        {
            cancellation.ThrowIfCancellationRequested();
            if (!IsDealtWith(file) && !TryArchive(file, cancellation)) failed.Add(file);
        }

        _queue.RemoveIfEmpty();
        return failed;
    }

    private bool IsDealtWith(string file)
    {
        var name = Path.GetFileName(file);
        if (ArchiveQueue.IsForeign(file, System))
        {
            _queue.SetAside(file, "it has WAL of another database");
            return true;
        }

        if (!ArchivedRange.IsOf(History, SegmentSize, name))
        {
            // A restore that found such a segment before that of the next timeline would replay past the fork.
            if (WalFolder.IsSegment(name)) _queue.SetAside(file, "it has WAL that the primary has abandoned");
            return WalFolder.IsSegment(name);
        }

        var isRefused = Range?.Refused.Contains(name) == true;
        if (isRefused && _queue.IsInherited(file))
        {
            _queue.SetAside(file, "the archive takes other files and refuses this one, as if it had it");
            return true;
        }

        // If this server has never seen its command succeed, the archive may have only a part of a refused file.
        if (Range is null || Range.BeginsAfter(name) || isRefused) return false;
        // The primary has the file too, and two nodes must not write it at once.
        if (Range.EndsBefore(name)) return !IsPrimary;
        DurableFile.Delete(file);
        return true;
    }

    private bool TryArchive(string file, CancellationToken cancellation)
    {
        if (!ArchiveQueue.IsIntact(file))
            throw new IOException($"{file} was overwritten before it was archived: take a base backup, and delete it");
        if (Command == "")
        {
            if (IsPrimary) _queue.HandToServer(file);
            return IsPrimary;
        }

        if (!ArchiveCommand.TryRun(Paths, Command, file, cancellation)) return false;
        DurableFile.Delete(file);
        ServerLog.Write($"{Path.GetFileName(file)} is archived");
        return true;
    }
}
