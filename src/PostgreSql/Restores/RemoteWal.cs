using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>
/// Copies PostgreSQL's write-ahead log (WAL) from the running servers on other nodes into the folder of a restore. If
/// archiving has been failing, a former primary or a standby may have the only copy of a WAL file. A server that does
/// not answer counts as one without the file.
/// </summary>
/// <param name="control">The control file of the data on which the WAL is replayed.</param>
internal sealed class RemoteWal(
    ServerPaths paths, CopyContext context, ControlFile control, CancellationToken cancellation)
{
    private const int TimelineDigits = 8;
    private const int SegmentNameLength = 24;

    private readonly string _folder = WalSupply.GetRestoreFolder(paths);
    private readonly HashSet<string> _requestedSegments = [];

    /// <summary>The servers that answer, and have the same database.</summary>
    private RepairSource[] Sources => field ??=
    [
        .. from node in context.Nodes
           where node.Id != context.Self?.Id
           let server =
               new UpstreamServer(ReplicationLogin.BuildConnectionString(node, context.Options, paths), control.System)
           let source = new RepairSource(paths, server, cancellation)
           where TryRequest(source.HasSameDatabase)
           select source,
    ];

    /// <summary>Fetches a segment from all servers, and keeps the file with the most WAL.</summary>
    /// <returns>False if no server has more of it than this node, or if it was requested before.</returns>
    public bool TryFetchSegment(string name)
    {
        if (!_requestedSegments.Add(name)) return false;
        var download = Path.Combine(Directory.CreateDirectory(_folder).FullName, "download");
        var bytesBefore = new LocalWal(paths, _folder).CountBytesOf(name, control);
        var bestBytes = bytesBefore;
        foreach (var source in Sources)
        {
            WalSupply.EnsureDiskSpace(_folder, control);
            if (!TryRequest(() => source.TryFetchSegment(name, control.SegmentSize, download))) continue;
            var bytes = LocalWal.CountWrittenBytes(download, name, control);
            if (bytes <= bestBytes) continue;

            // This is the longest copy so far. Flush it to disk, and then move it into place.
            using (var segment = File.OpenHandle(download))
                DurableFile.Sync((int)segment.DangerousGetHandle(), download);
            Disks.Rename(download, Path.Combine(_folder, name));
            bestBytes = bytes;
        }

        File.Delete(download);
        if (bestBytes == bytesBefore) return false;
        ServerLog.Write($"the restore has fetched {name} from another node");
        return true;
    }

    /// <summary>Fetches a timeline's history file from the first server that has it.</summary>
    /// <returns>The text of the file; null if no server has it.</returns>
    public string? FetchHistory(int timeline)
    {
        var text = Sources.Select(source => TryRequest(() => source.ReadHistoryFile(timeline)))
            .FirstOrDefault(LocalWal.IsHistory);
        if (text is null) return null;
        Directory.CreateDirectory(_folder);
        ServerFiles.WriteIfChanged(Path.Combine(_folder, WalFolder.HistoryName(timeline)), text);
        ServerLog.Write($"the restore has fetched {WalFolder.HistoryName(timeline)} from another node");
        return text;
    }

    /// <summary>Fetches the files that wait for the archive on other nodes, unless this node has them too.</summary>
    public void FetchUnarchived()
    {
        var queue = new ArchiveQueue(paths);
        var waitingHere = queue.Files.Select(Path.GetFileName).Concat(queue.ReadyNames).ToHashSet();
        foreach (var name in Sources.SelectMany(source => TryRequest(source.ListUnarchivedNames) ?? []).Distinct())
        {
            var isCompleteHere = queue.IsDone(name) && File.Exists(Path.Combine(paths.Wal, name));
            if (isCompleteHere || waitingHere.Contains(name)) continue;
            // Each name begins with a timeline in hexadecimal. A segment's name may be followed by ".partial".
            var isHistoryFile = name.EndsWith(".history", StringComparison.Ordinal);
            if (isHistoryFile) FetchHistory((int)WalText.ParseHex(name[..TimelineDigits]));
            else TryFetchSegment(name[..SegmentNameLength]);
        }
    }

    /// <summary>Runs a request to another server. If it fails, logs that and returns the default value.</summary>
    private T? TryRequest<T>(Func<T> request)
    {
        try
        {
            return request();
        }
        catch (IOException fault)
        {
            cancellation.ThrowIfCancellationRequested();
            ServerLog.Write($"the restore gets no WAL from another node: {fault.Message}");
            return default;
        }
    }
}
