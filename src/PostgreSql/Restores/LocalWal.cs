namespace Ocf.PostgreSql;

/// <summary>
/// Finds WAL (PostgreSQL's write-ahead log) on this node that may be missing from the archive. It searches the current
/// data, the archive queue, and the old data that repairs and earlier restores have set aside.
/// </summary>
/// <param name="extraFolders">Further folders, which are searched last.</param>
internal sealed class LocalWal(ServerPaths paths, params string[] extraFolders)
{
    /// <summary>The folders to search, beginning with the WAL folder of the current data.</summary>
    private IEnumerable<string> Folders
    {
        get
        {
            var queue = new ArchiveQueue(paths);
            string[] setAsideRoots = [paths.InAgentFolder(PreviousDataMover.SetAsideFolderName),
                Disks.AgentPathIn(paths.Wal, PreviousDataMover.SetAsideFolderName)];
            var setAsideEntries =
                setAsideRoots.SelectMany(ServerFiles.ListEntries).OrderDescending(StringComparer.Ordinal);
            // WAL files may lie directly in a set-aside folder, or in one of these two subfolders.
            var setAsideFolders =
                setAsideEntries.SelectMany(entry => new[] { entry, $"{entry}/data/pg_wal", $"{entry}/wal" });
            return [paths.Wal, queue.OwnFolder, queue.InheritedFolder, .. setAsideFolders, .. extraFolders];
        }
    }

    /// <summary>
    /// Whether the text is a real timeline history file, whose lines have fields separated by tabs. The placeholder
    /// file for a skipped timeline has no tab.
    /// </summary>
    public static bool IsHistory(string? text) => text?.Contains('\t') == true;

    /// <summary>Returns the text of that timeline's history file in the folder; null if it has no real one.</summary>
    public static string? ReadHistoryIn(string folder, int timeline)
    {
        var text = ServerFiles.ReadIfAccessible(Path.Combine(folder, WalFolder.HistoryName(timeline)));
        return IsHistory(text) ? text : null;
    }

    public string? FindHistory(int timeline) =>
        Folders.Select(each => ReadHistoryIn(each, timeline)).FirstOrDefault(text => text is not null);

    /// <summary>
    /// Returns the local file that has the most WAL of the named segment, or null if there is none. Only files of the
    /// database that <paramref name="control"/> describes count.
    /// </summary>
    public string? FindSegment(string segmentName, ControlFile control)
    {
        var files =
            Folders.SelectMany(
                folder => new[] { Path.Combine(folder, segmentName), Path.Combine(folder, $"{segmentName}.partial") });
        var withWal = files
            .Select(file => (File: file, Bytes: CountWrittenBytes(file, segmentName, control)))
            .Where(each => each.Bytes > 0);
        return withWal.OrderByDescending(each => each.Bytes).FirstOrDefault().File;
    }

    /// <summary>Returns how many bytes of that segment's WAL this node has.</summary>
    public long CountBytesOf(string segmentName, ControlFile control) =>
        FindSegment(segmentName, control) is { } file ? CountWrittenBytes(file, segmentName, control) : 0;

    /// <summary>
    /// Returns how many bytes of WAL the segment file holds. Each page records its own position, so stale pages of a
    /// recycled file are not counted.
    /// </summary>
    public static long CountWrittenBytes(string file, string segmentName, ControlFile control)
    {
        // A page's header holds the page's position in the WAL (xlp_pageaddr) at this offset.
        const int pageAddressOffset = 8;
        try
        {
            if (!File.Exists(file) || !WalSupply.IsSegmentOf(control, file, segmentName)) return 0;
            using var segment = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            var page = new byte[control.PageSize];
            var written = 0L;
            ulong? firstAddress = null;
            while (segment.ReadAtLeast(page, page.Length, throwOnEndOfStream: false) == page.Length)
            {
                var offset = segment.Position - page.Length;
                var address = BitConverter.ToUInt64(page, pageAddressOffset);
                firstAddress ??= address;
                // A page that does not continue from the first one is left over from the file's earlier use.
                if (address != firstAddress.Value + (ulong)offset) break;
                // The unwritten end of a page consists of zeros.
                written = offset + page.AsSpan().LastIndexOfAnyExcept((byte)0) + 1;
            }

            return written;
        }
        catch (FileNotFoundException)
        {
            // The running server has removed it.
            return 0;
        }
    }
}
