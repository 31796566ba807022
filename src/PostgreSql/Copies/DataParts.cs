using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>
/// Detects that a folder of a copy is missing because its disk is not mounted. PostgreSQL does not notice this: a
/// standby recreates the folder and replays into empty files. The mount point may also contain stale files. The agent
/// therefore records the creation time and inode of each folder that may be on its own disk.
/// </summary>
/// <remarks>
/// A "part" is such a folder: <c>base</c>, which holds the databases, or a tablespace. If a part later has another
/// creation time or inode than the recorded one, it is not the same folder.
/// </remarks>
internal sealed class DataParts(ServerPaths paths)
{
    /// <summary>The line of the list file which records that the data directory is on its own disk.</summary>
    private const string MountedMarker = "mounted";

    /// <summary>
    /// The file that records the folders. Line 1 is the id of the copy. Line 2 is <see cref="MountedMarker"/> or empty.
    /// Each further line has the name, creation time and inode of one folder, separated by spaces.
    /// </summary>
    private string ListFile => paths.InAgentFolder("parts");

    private string[] RecordedLines => ServerFiles.Read(ListFile).Split('\n');

    /// <summary>Whether the data directory is on another device than the agent's own folder.</summary>
    private bool IsOnOwnDisk => Libc.GetIdentity(paths.Data)?.Device is { } device
        && device != Libc.GetIdentity(paths.AgentFolder)?.Device;

    /// <summary>
    /// Checks, before a new copy is made in an empty data directory, that the directory is not a bare mount point.
    /// Returns an error message if it used to be on its own disk and no longer is, and otherwise null.
    /// </summary>
    public string? FindUnmounted() => RecordedLines.Contains(MountedMarker) && !IsOnOwnDisk
        ? $"{paths.Data} is no longer on a disk of its own: mount that, or delete {ListFile} for a new copy there"
        : null;

    /// <summary>
    /// Returns a message that names a missing folder and the remedy. If none is missing, records the current folders
    /// and returns null.
    /// </summary>
    /// <param name="id">The id of the copy. Folders recorded for another copy are ignored.</param>
    public string? FindMissing(ulong id)
    {
        var isWalMissing =
            !Directory.Exists(Path.Combine(paths.Wal, "archive_status")) && !new WalFolder(paths.Wal).HasSegments;
        if (isWalMissing) return DescribeMissing(paths.Wal);

        // The first line is the id of the copy for which the folders were recorded.
        var recordedLines = RecordedLines is [var recordedId, .. var rest] && recordedId == $"{id:x16}" ? rest : [];

        // Build the new content of the list file, and compare each folder's line with the recorded one.
        List<string> newLines = [$"{id:x16}", IsOnOwnDisk ? MountedMarker : ""];
        foreach (var (path, folder) in ListParts())
        {
            if (folder is null) return DescribeMissing(path);
            var prefix = $"{Path.GetFileName(path)} ";
            var recorded = Array.Find(recordedLines, each => each.StartsWith(prefix, StringComparison.Ordinal));
            if (recorded is null) TouchFolder(folder);
            var current = $"{prefix}{Libc.GetBirthTime(folder)} {Libc.GetIdentity(folder)?.Inode}";
            newLines.Add(current);
            if (recorded is not null && recorded != current && !IsRenumberedByOverlay(folder, recorded))
                return $"{ResolveLink(path)} is not the folder that this copy has used: mount its disk, or delete "
                    + $"{ListFile} if you have moved it there whole";
        }

        ServerFiles.WriteIfChanged(ListFile, string.Join('\n', newLines));
        return null;
    }

    /// <summary>Forgets the recorded folders, after the agent itself has moved them.</summary>
    public void Forget() => DurableFile.Delete(ListFile);

    /// <summary>
    /// Lists <c>base</c> and each tablespace link, with the folder that holds its data, or null if that is missing.
    /// </summary>
    private IEnumerable<(string Place, string? Folder)> ListParts()
    {
        var databases = paths.InData("base");
        yield return (databases, ServerFiles.ListEntries(databases) is [] ? null : databases);

        // A tablespace is a symbolic link in pg_tblspc. Its data is in a subfolder such as PG_16_202307071.
        var versionPattern = $"PG_{ServerPaths.ReadVersionFile(paths.Data)}_*";
        foreach (var link in ServerFiles.ListEntries(paths.InData("pg_tblspc")).Order(StringComparer.Ordinal))
        {
            if (new FileInfo(link).LinkTarget is null) continue;
            var versionFolder = Directory.Exists(link)
                ? Directory.GetDirectories(link, versionPattern, new EnumerationOptions()).Max(StringComparer.Ordinal)
                : null;
            yield return (link, versionFolder);
        }
    }

    /// <summary>
    /// Whether only the inode has changed, on an overlay file system. Such a file system assigns a new inode whenever a
    /// folder is evicted from the cache.
    /// </summary>
    private static bool IsRenumberedByOverlay(string folder, string line)
    {
        var birth = Libc.GetBirthTime(folder);
        var hasSameCreationTime = birth != 0 && line.Split(' ')[1] == $"{birth}";
        return hasSameCreationTime
            && new DriveInfo(folder).DriveFormat.StartsWith("overlay", StringComparison.Ordinal);
    }

    /// <summary>
    /// Touches the folder before it is recorded. On an overlay file system, as in a container, the first write below a
    /// folder of the container image changes the folder's creation time. This makes that change happen now.
    /// </summary>
    private static void TouchFolder(string folder)
    {
        try
        {
            Directory.SetLastWriteTimeUtc(folder, Directory.GetLastWriteTimeUtc(folder));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // The server cannot write there either, and reports that.
        }
    }

    private static string ResolveLink(string path) => new FileInfo(path).LinkTarget ?? path;

    private string DescribeMissing(string path) =>
        $"its files in {ResolveLink(path)} are missing: mount that disk, or move {paths.Data} away for a new copy";
}
