namespace Ocf.PostgreSql;

/// <summary>
/// The WAL on this node that may not be in the archive: that of the present data, what waits for the archive, and what
/// repairs and earlier restores have set aside.
/// </summary>
/// <param name="others">Further folders, which come last.</param>
internal sealed class LocalWal(ServerPaths paths, params string[] others)
{
    /// <summary>The present data's folder is the first.</summary>
    private IEnumerable<string> Folders
    {
        get
        {
            var queue = new ArchiveQueue(paths);
            string[] roots = [paths.InHome(FormerData.SetAside), Disks.KeptIn(paths.Wal, FormerData.SetAside)];
            var aside = roots.SelectMany(ServerFiles.EntriesOf).OrderDescending(StringComparer.Ordinal)
                .SelectMany(place => new[] { place, $"{place}/data/pg_wal", $"{place}/wal" });
            return [paths.Wal, queue.Own, queue.Inherited, .. aside, .. others];
        }
    }

    /// <summary>A skipped timeline has a placeholder without a history.</summary>
    public static bool IsHistory(string? text) => text?.Contains('\t') == true;

    public static string? HistoryIn(string folder, int timeline) =>
        ServerFiles.Peek(Path.Combine(folder, WalFolder.HistoryName(timeline))) is var text && IsHistory(text)
            ? text
            : null;

    public string? FindHistory(int timeline) =>
        Folders.Select(each => HistoryIn(each, timeline)).FirstOrDefault(text => text is not null);

    /// <summary>Of the files with that segment of that database, the one with the most WAL.</summary>
    public string? FindSegment(string name, ControlFile control) => Folders
        .SelectMany(folder => new[] { Path.Combine(folder, name), Path.Combine(folder, $"{name}.partial") })
        .Select(file => (File: file, Bytes: CountWrittenBytes(file, name, control))).Where(each => each.Bytes > 0)
        .OrderByDescending(each => each.Bytes).FirstOrDefault().File;

    /// <summary>How much WAL of that segment this node has.</summary>
    public long CountBytesOf(string name, ControlFile control) =>
        FindSegment(name, control) is { } file ? CountWrittenBytes(file, name, control) : 0;

    /// <summary>Each page has its own position, so the pages of a recycled file do not count.</summary>
    public static long CountWrittenBytes(string file, string name, ControlFile control)
    {
        const int addressAt = 8;
        try
        {
            if (!File.Exists(file) || !WalSupply.IsSegmentOf(control, file, name)) return 0;
            using var segment = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            var page = new byte[control.PageSize];
            var written = 0L;
            for (ulong? first = null; segment.ReadAtLeast(page, page.Length, throwOnEndOfStream: false) == page.Length;)
            {
                var offset = segment.Position - page.Length;
                var address = BitConverter.ToUInt64(page, addressAt);
                if (address != (first ??= address) + (ulong)offset) break;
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
