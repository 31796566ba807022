namespace Ocf.PostgreSql;

/// <summary>
/// The previous data of a database, which an earlier restore moved aside on this node. A later restore can go back to
/// this data. That restore copies the data instead of moving it, so that a failure or a power loss cannot damage it.
/// </summary>
/// <param name="setAsidePath">
/// The path to which <see cref="PreviousDataMover.MoveDataAway"/> has moved the data.
/// </param>
internal sealed class SetAsideData(ServerPaths paths, string setAsidePath)
{
    /// <summary>
    /// Folders that are not copied. The restore supplies the WAL, and the replication slots would need older WAL than
    /// it has.
    /// </summary>
    private static readonly string[] SkippedFolders = ["pg_wal", "pg_replslot"];

    // The set-aside data directory. Files can be renamed only within a mount, so it is on the mount of the live data.
    private readonly string _setAsideData =
        Path.Combine(Disks.GetPathOnSameMount(paths.Data, paths, setAsidePath), "data");

    /// <summary>The original folder of each tablespace, by OID.</summary>
    public Dictionary<string, string> Tablespaces => OwnedFiles.TablespacesOf(_setAsideData);

    /// <summary>The bytes that a copy needs in each destination: the data directory, and each tablespace.</summary>
    public (string Folder, long Bytes)[] Sizes =>
    [
        (paths.Data, OwnedFiles.Data(_setAsideData).Bytes),
        .. Tablespaces.Select(each => (each.Value, OwnedFiles.Tablespace(GetSetAsideFolder(each), paths).Bytes)),
    ];

    /// <summary>
    /// Returns the control file, or null if the data cannot be used as it is. That is so if the data is gone, a server
    /// runs on it, it is an unrecovered backup, the folder of a tablespace is missing, or it needs crash recovery.
    /// </summary>
    public ControlFile? ReadControlFile()
    {
        var asidePaths = paths with { Data = _setAsideData };
        var isUsable = asidePaths.HasData
            && new Postmaster(asidePaths).RunningProcessId is null
            && !File.Exists(asidePaths.InData("backup_label"))
            && Tablespaces.All(each => Directory.Exists(GetSetAsideFolder(each)));
        if (!isUsable) return null;
        var control = ControlFile.Read(asidePaths);
        return control is { IsInBackup: false, State: "shut down" or "shut down in recovery" or "in archive recovery" }
            ? control
            : null;
    }

    /// <summary>Copies the data and its tablespaces to the staging folders of a restore.</summary>
    public void CopyTo(StagedData staged, DataJobSteps jobSteps)
    {
        staged.CheckFolders();
        Directory.CreateDirectory(Path.Combine(staged.Data, "pg_replslot"));
        Directory.CreateDirectory(Path.Combine(staged.Wal, "archive_status"));
        ServerLog.Write($"copy the data in {_setAsideData}");
        jobSteps.RunWithSizeProgress(staged, Sizes.Sum(each => each.Bytes), programs =>
        {
            var entries =
                ServerFiles.ListEntries(_setAsideData).Where(each => !SkippedFolders.Contains(Path.GetFileName(each)));
            foreach (var entry in entries) programs.Run("cp", "-a", "--reflink=auto", entry, staged.Data);
            foreach (var tablespace in Tablespaces)
            {
                Directory.CreateDirectory(staged.GetTablespaceFolder(tablespace.Key));
                programs.Run(
                    "cp", "-a", "--reflink=auto", $"{GetSetAsideFolder(tablespace)}/.",
                    staged.GetTablespaceFolder(tablespace.Key));
            }

            // Sync the copy here, because the server syncs its files only after a crash.
            programs.Run(["sync", "--file-system", staged.Data, .. Tablespaces.Values]);
        });
    }

    /// <summary>Returns the folder to which a tablespace, given by its OID and real folder, was moved.</summary>
    private string GetSetAsideFolder(KeyValuePair<string, string> tablespace) =>
        $"{Disks.GetPathOnSameMount(tablespace.Value, paths, setAsidePath)}/tablespace-{tablespace.Key}";
}
