namespace Ocf.PostgreSql;

/// <summary>
/// The data that an earlier restore has set aside on this node. A restore that returns to it copies it like a backup,
/// so that a failure or a power loss leaves it unchanged.
/// </summary>
/// <param name="place">The path to which <see cref="PreviousData.MoveDataAway"/> has moved the data.</param>
internal sealed class SetAsideData(ServerPaths paths, string place)
{
    /// <summary>
    /// Folders that are not copied. The restore supplies the WAL, and the replication slots would need older WAL than
    /// it has.
    /// </summary>
    private static readonly string[] NotCopied = ["pg_wal", "pg_replslot"];

    private readonly string _data = Path.Combine(Disks.GetPathOnSameMount(paths.Data, paths, place), "data");

    public Dictionary<string, string> Tablespaces => OwnedFiles.TablespacesOf(_data);

    public (string Folder, long Bytes)[] Sizes =>
    [
        (paths.Data, OwnedFiles.Data(_data).Bytes),
        .. Tablespaces.Select(each => (each.Value, OwnedFiles.Tablespace(FolderOf(each), paths).Bytes)),
    ];

    /// <summary>
    /// Returns the control file, or null if the data is gone or unusable as it is: an operator runs a server on it or
    /// has changed its links, or it needs crash recovery.
    /// </summary>
    public ControlFile? ReadControlFile()
    {
        var asidePaths = paths with { Data = _data };
        var isUsable = asidePaths.HasData
            && new Postmaster(asidePaths).Id is null
            && !File.Exists(asidePaths.InData("backup_label"))
            && Tablespaces.All(each => Directory.Exists(FolderOf(each)));
        if (!isUsable) return null;
        var control = ControlFile.Read(asidePaths);
        return control is { IsInBackup: false, State: "shut down" or "shut down in recovery" or "in archive recovery" }
            ? control
            : null;
    }

    public void CopyTo(StagedData staged, DataJobSteps work)
    {
        staged.Check();
        Directory.CreateDirectory(Path.Combine(staged.Data, "pg_replslot"));
        Directory.CreateDirectory(Path.Combine(staged.Wal, "archive_status"));
        ServerLog.Write($"copy the data in {_data}");
        work.RunWithSizeProgress(staged, Sizes.Sum(each => each.Bytes), programs =>
        {
            var entries = ServerFiles.ListEntries(_data).Where(each => !NotCopied.Contains(Path.GetFileName(each)));
            foreach (var entry in entries) programs.Run("cp", "-a", "--reflink=auto", entry, staged.Data);
            foreach (var tablespace in Tablespaces)
            {
                Directory.CreateDirectory(staged.Tablespace(tablespace.Key));
                programs.Run(
                    "cp", "-a", "--reflink=auto", $"{FolderOf(tablespace)}/.", staged.Tablespace(tablespace.Key));
            }

            // Sync the copy here, because the server syncs its files only after a crash.
            programs.Run(["sync", "--file-system", staged.Data, .. Tablespaces.Values]);
        });
    }

    /// <summary>Returns the folder to which a tablespace, given by its OID and real folder, was moved.</summary>
    private string FolderOf(KeyValuePair<string, string> tablespace) =>
        $"{Disks.GetPathOnSameMount(tablespace.Value, paths, place)}/tablespace-{tablespace.Key}";
}
