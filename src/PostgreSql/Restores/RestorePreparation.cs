using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>
/// The result of preparing a restore: the backup staged next to the current copy, with its control file and history,
/// the source of its WAL, and the search which shows that this WAL reaches the restore's target.
/// </summary>
internal sealed record PreparedRestore(
    StagedData Staged, ControlFile Control, RestoreHistory History, WalSupply Supply, TargetSearch Search);

/// <summary>
/// Tracks the files that are fetched for a restore of a database from a backup.
/// </summary>
/// <remarks>
/// A restore has two phases. The check fetches the backup and its WAL, and verifies them. The restore job then makes
/// them the data of this copy. Only the keeper process that fetched the files trusts them, so after a power loss they
/// are deleted and fetched again. A list file records the folders that must then be cleaned up.
/// </remarks>
/// <param name="cleanUp">The task that deletes the files of an earlier restore.</param>
internal sealed class RestorePreparation(ServerPaths paths, Task cleanUp)
{
    /// <summary>
    /// The prefixes of the lines in the list file. A line names a tablespace folder in which the backup is staged, or
    /// to which the operator's backup command has written directly.
    /// </summary>
    private const string StagedPrefix = "staged ", WrittenPrefix = "written ";

    /// <summary>Null unless the check has prepared everything.</summary>
    public PreparedRestore? Prepared { get; set; }

    /// <summary>Deletes all files of a restore that have not become the data of this copy.</summary>
    public static void Discard(ServerPaths paths)
    {
        if (!File.Exists(ListFileOf(paths))) return;
        DiscardBackup(paths);
        if (Directory.Exists(WalSupply.GetRestoreFolder(paths))) ServerFiles.Remove(WalSupply.GetRestoreFolder(paths));
        Disks.RemoveIfEmpty(Path.Combine(paths.Wal, Disks.AgentFolderName));
        DurableFile.Delete(ListFileOf(paths));
    }

    /// <summary>Waits until the files of an earlier restore are deleted. A failure of that task is ignored.</summary>
    public void AwaitCleanUp() => Task.WaitAny(cleanUp);

    /// <summary>
    /// Deletes any previously fetched backup, records the folders of the next one, and returns its staging area.
    /// </summary>
    public StagedData Stage(Dictionary<string, string> tablespaces)
    {
        DiscardBackup(paths);
        ServerFiles.WriteIfChanged(
            ListFileOf(paths), string.Concat(tablespaces.Values.Select(folder => $"{StagedPrefix}{folder}\n")));
        return new StagedData(paths, tablespaces, StagedData.ForRestore);
    }

    /// <summary>Adds to the list file the tablespace folders to which the backup command has written.</summary>
    public void RecordWrittenTablespaces(StagedData staged) =>
        File.AppendAllLines(
            ListFileOf(paths), staged.FindWrittenTablespaces().Select(folder => WrittenPrefix + folder));

    /// <summary>The file that lists the folders to clean up. It exists while a restore may have left files.</summary>
    private static string ListFileOf(ServerPaths paths) => paths.InAgentFolder("restore");

    private static void DiscardBackup(ServerPaths paths)
    {
        var inUse = OwnedFiles.TablespacesOf(paths.Data).Values;
        foreach (var line in ServerFiles.Read(ListFileOf(paths)).Split('\n'))
        {
            // The folder follows the line's prefix. A written folder stays if the current data uses it as a tablespace.
            var folder = line.Split(' ', 2)[^1];
            if (line.StartsWith(StagedPrefix, StringComparison.Ordinal))
                StagedData.Discard(folder, StagedData.ForRestore);
            else if (line.StartsWith(WrittenPrefix, StringComparison.Ordinal) && !inUse.Contains(folder))
                OwnedFiles.Tablespace(folder, paths).Delete();
        }

        new StagedData(paths, tablespaces: [], StagedData.ForRestore).Discard();
    }
}
