using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>
/// A staging data directory without the operator's files, in which PostgreSQL's programs work. It is needed because
/// <c>pg_rewind</c> deletes whatever the source lacks, and the other programs refuse a folder that is not empty. Each
/// part is staged inside its real folder, so it can be moved by renaming.
/// </summary>
/// <remarks>
/// A database has three kinds of parts: the data directory, the WAL folder and the tablespaces. The operator may keep
/// other files there, such as the configuration; <see cref="OwnedFiles"/> selects those that belong to PostgreSQL.
/// A program such as <c>pg_basebackup</c> fills the staging folders from a source server or a backup, or
/// <see cref="StageCurrentData"/> moves the present data there for <c>pg_rewind</c>. <see cref="Install"/> then moves
/// the result into the real folders. A <see cref="RebuildMark"/> records on disk that the data is being replaced.
/// </remarks>
/// <param name="tablespaces">The real folders of the tablespaces, by OID.</param>
/// <param name="purpose">The name of the staging folders. A repair deletes only those with the default name.</param>
internal sealed class StagedData(
    ServerPaths paths, Dictionary<string, string> tablespaces, string purpose = StagedData.ForRepair)
{
    public const string ForRepair = "staged", ForRestore = "restored";

    private const string VersionFile = "PG_VERSION";

    /// <summary>The staging folder of the data directory.</summary>
    public string Data => StagingFolderIn(paths.Data);

    /// <summary>The staging folder of the WAL.</summary>
    public string Wal => StagingFolderIn(paths.Wal);

    /// <summary>The arguments that make <c>pg_basebackup</c> write the tablespaces to the staging area.</summary>
    public IEnumerable<string> MappingArguments => tablespaces.Select(each =>
        $"--tablespace-mapping={each.Value.Replace("=", @"\=")}={GetTablespaceFolder(each.Key).Replace("=", @"\=")}");

    public IReadOnlyDictionary<string, string> Tablespaces => tablespaces;

    /// <summary>Deletes what is staged in that folder.</summary>
    public static void Discard(string folder, string purpose = ForRepair)
    {
        var staged = Disks.AgentPathIn(folder, purpose);
        if (Directory.Exists(staged)) ServerFiles.Remove(staged);
        Disks.RemoveIfEmpty(Path.Combine(folder, Disks.AgentFolderName));
    }

    public void Discard()
    {
        foreach (var folder in tablespaces.Values.Append(paths.Wal).Append(paths.Data)) Discard(folder, purpose);
    }

    /// <summary>
    /// Returns the staging folder of a tablespace. It includes the OID, because a tablespace that was dropped and
    /// recreated has one folder and two OIDs.
    /// </summary>
    public string GetTablespaceFolder(string oid) => Path.Combine(StagingFolderIn(tablespaces[oid]), oid);

    /// <summary>
    /// Returns the real tablespace folders to which the operator's backup command has written directly. Content that
    /// was created after the staging folder came from that backup; older content may be another server's.
    /// </summary>
    public IEnumerable<string> FindWrittenTablespaces()
    {
        // The creation time of the staging folder, or zero if it is unknown.
        var stagedAt = Libc.GetBirthTime(Data);
        // Each line of this file has an OID and a folder.
        var mappedFolders = ServerFiles.Read(Path.Combine(Data, "tablespace_map")).Split('\n')
            .Select(line => line.Split(' ', 2)[^1]);
        return mappedFolders.Concat(OwnedFiles.TablespacesOf(Data).Values).Where(IsWrittenByBackup);

        bool IsWrittenByBackup(string folder)
        {
            if (!folder.StartsWith('/') || !Directory.Exists(folder) || stagedAt == 0) return false;
            // PostgreSQL keeps a tablespace's files in a subfolder named PG_<major version>_<catalog version>.
            var versionFolders =
                Directory.GetDirectories(folder, $"PG_{ServerPaths.ReadVersionFile(paths.AgentFolder)}_*");
            return versionFolders is [var versionFolder] && Libc.GetBirthTime(versionFolder) >= stagedAt;
        }
    }

    /// <summary>Checks that each folder is writable and can be moved. Changes no data.</summary>
    public void CheckFolders()
    {
        var parts = tablespaces.Values
            .Select(each => OwnedFiles.Tablespace(each, paths))
            .Append(OwnedFiles.Wal(paths.Wal))
            .Append(OwnedFiles.Data(paths.Data));
        foreach (var part in parts)
        {
            try
            {
                DurableFile.CreateDirectory(StagingFolderIn(part.Folder));
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                throw new IOException($"{part.Folder} cannot be written: mount its disk with room to spare, "
                    + $"and give the folder to the server's user ({fault.Message})");
            }

            Discard(part.Folder, purpose);
            part.CheckCanMove();
        }
    }

    /// <summary>Moves the current data into the staging area. The rebuild mark must already be written.</summary>
    public void StageCurrentData()
    {
        // Move PG_VERSION first: without it, what a crash leaves behind does not count as a database.
        OwnedFiles.Data(paths.Data).Only(VersionFile).MoveTo(Data);
        OwnedFiles.Data(paths.Data).MoveTo(Data);
        OwnedFiles.Wal(paths.Wal).MoveTo(Wal);
        File.CreateSymbolicLink(Path.Combine(Data, "pg_wal"), Wal);
        foreach (var (oid, folder) in tablespaces)
        {
            // Give every tablespace a staging folder and a link to it, even one that this copy lacks. Otherwise
            // pg_rewind would write such a tablespace straight into its real folder.
            DurableFile.CreateDirectory(GetTablespaceFolder(oid));
            if (Path.Exists(GetTablespaceLink(oid)))
                OwnedFiles.Tablespace(folder, paths).MoveTo(GetTablespaceFolder(oid));
            File.Delete(GetTablespaceLink(oid));
            File.CreateSymbolicLink(GetTablespaceLink(oid), GetTablespaceFolder(oid));
        }
    }

    /// <summary>
    /// Installs the configuration and other files that came with the new data. If this node already has a file of the
    /// same name, that file is kept.
    /// </summary>
    public void InstallOtherFiles()
    {
        var isOwned = OwnedFiles.Data(Data).IsOwnedPath;
        foreach (var entry in ServerFiles.ListEntries(Data))
        {
            var name = Path.GetFileName(entry);
            if (!isOwned(name) && !Path.Exists(paths.InData(name))) Disks.Rename(entry, paths.InData(name));
        }
    }

    /// <summary>
    /// Moves PostgreSQL's own files to the real folders. Deletes the other staged files, which came from the source.
    /// </summary>
    /// <param name="mark">
    /// Written just before <c>PG_VERSION</c> is moved, which makes the new data count as a database.
    /// </param>
    public void Install(RebuildMark mark)
    {
        foreach (var (oid, folder) in tablespaces)
        {
            File.Delete(GetTablespaceLink(oid));
            if (ServerFiles.ListEntries(GetTablespaceFolder(oid)) is []) continue;
            OwnedFiles.Tablespace(GetTablespaceFolder(oid), paths).MoveTo(folder);
            File.CreateSymbolicLink(GetTablespaceLink(oid), folder);
        }

        Disks.Sync(Path.Combine(Data, "pg_tblspc"));
        OwnedFiles.Wal(Wal).MoveTo(paths.Wal);
        OwnedFiles.Data(Data).Without(VersionFile).MoveTo(paths.Data);
        mark.Write(paths);
        // Only PG_VERSION is left to move.
        OwnedFiles.Data(Data).MoveTo(paths.Data);
        Discard();
    }

    private string StagingFolderIn(string folder) => Disks.AgentPathIn(folder, purpose);

    private string GetTablespaceLink(string oid) => Path.Combine(Data, "pg_tblspc", oid);
}
