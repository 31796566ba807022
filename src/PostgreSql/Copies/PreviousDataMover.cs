using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Moves the current data of a copy out of the way before a rewind, a new copy or a restore would destroy it, and later
/// deletes it or puts it back. Each method can be repeated after a power loss.
/// </summary>
/// <remarks>
/// The rebuild mark is a file that records the stage of such a job until the new data is consistent. The stage is
/// <c>Clearing</c> while this class moves the old data away, and then <c>Creating</c> (initdb), <c>Copying</c>
/// (pg_basebackup) or <c>Repairing</c> (pg_rewind).
/// <para>
/// The old data goes to the agent's own folder, its "home". But data is moved by renaming, so it cannot leave its
/// mount. If the home is on another mount, <c>Disks.GetPathOnSameMount</c> substitutes a path inside the source folder.
/// </para>
/// </remarks>
internal sealed class PreviousDataMover(ServerPaths paths, ServerPrograms programs)
{
    /// <summary>The folder for data that is kept for the operator.</summary>
    public const string SetAsideFolderName = "set-aside";

    /// <summary>The folder for data that is deleted once the new copy is consistent.</summary>
    private const string OutdatedFolderName = "outdated";

    private static readonly string[] ConfigFileNames =
        ["postgresql.conf", "postgresql.auto.conf", "pg_hba.conf", "pg_ident.conf"];

    /// <summary>The target of <c>pg_wal</c> if that is a symbolic link; otherwise empty.</summary>
    public string WalLink =>
        new DirectoryInfo(paths.Wal).LinkTarget is { } target ? Path.Combine(paths.Data, target) : "";

    /// <summary>The tablespace folders of this copy, according to its links or to the rebuild mark.</summary>
    public string[] Tablespaces =>
        [.. OwnedFiles.TablespacesOf(paths.Data).Values.Union(RebuildMark.Read(paths)?.Tablespaces ?? [])];

    /// <summary>A fresh path, named after the current time, at which data can be set aside.</summary>
    public string NewSetAsidePath => paths.InAgentFolder($"{SetAsideFolderName}/data-{Timestamp}");

    /// <summary>Where release 0.3.0 has saved the operator's files during a repair.</summary>
    private string LegacyOperatorFiles => paths.InAgentFolder("own-files");

    private static string Timestamp => $"{DateTime.UtcNow:yyyyMMdd'T'HHmmss.fff}Z";

    /// <summary>
    /// Saves the WAL files that only this copy has. The folder's name depends only on the timeline and the fork point,
    /// so repeated failed attempts do not fill the disk.
    /// </summary>
    public void SetWalAside(string[] files, int timeline, ulong fork)
    {
        var inHome =
            paths.InAgentFolder(
                $"{SetAsideFolderName}/wal-{timeline}-{DatabaseCopyFormatter.FormatLsn(fork).Replace('/', '-')}");
        // Prefer a folder on the disk of the WAL, and fall back to the agent's own folder.
        string[] places = [Disks.GetPathOnSameMount(paths.Wal, paths, inHome), inHome];
        var folder = Array.Find(places, each => DescribeShortageIn(each) is null)
            ?? throw new IOException(DescribeShortageIn(inHome));
        CopyInto(folder, files);
        ServerLog.Write($"the WAL that only this copy has is in {folder}");

        // Returns why the place has no room, or null. What an earlier attempt has copied there needs no more room.
        string? DescribeShortageIn(string setAsidePath) =>
            Disks.FindShortage((setAsidePath, files.Sum(Libc.GetAllocatedBytes) - OwnedFiles.Wal(setAsidePath).Bytes));
    }

    /// <summary>
    /// Moves away the configuration that <c>initdb</c> wrote for an unused database, so that the primary's can replace
    /// it.
    /// </summary>
    public void SetConfigurationAside() => new OwnedFiles(paths.Data, name => ConfigFileNames.Contains(name))
        .MoveTo(Disks.GetPathOnSameMount(
            paths.Data, paths, paths.InAgentFolder($"{SetAsideFolderName}/configuration-{Timestamp}")));

    /// <summary>
    /// Puts back the files that release 0.3.0 moved out of the data directory during a repair that it did not finish.
    /// </summary>
    public void RestoreOperatorFiles()
    {
        if (RebuildMark.Read(paths) is { } mark)
        {
            CopyInto(paths.Data, ServerFiles.ListEntries(LegacyOperatorFiles));
            if (mark.WalLink != "" && !Path.Exists(paths.Wal)) File.CreateSymbolicLink(paths.Wal, mark.WalLink);
        }

        if (!Directory.Exists(LegacyOperatorFiles)) return;
        DurableFile.CreateDirectory(paths.InAgentFolder(SetAsideFolderName));
        Disks.Rename(LegacyOperatorFiles, paths.InAgentFolder($"{SetAsideFolderName}/files-{Timestamp}"));
        Disks.Sync(paths.AgentFolder);
    }

    /// <summary>
    /// Moves everything that PostgreSQL owns out of the data directory, the WAL folder and the tablespaces. Returns the
    /// rebuild mark that it has written, but with <c>Aside</c> (the path to which the data went) cleared.
    /// </summary>
    /// <param name="isMerelyOutdated">
    /// The data is merely outdated, and may be deleted once the new copy is consistent. Any other complete data is
    /// kept.
    /// </param>
    /// <param name="setAsidePath">Where the data is moved to; null for a <see cref="NewSetAsidePath"/>.</param>
    public RebuildMark MoveDataAway(bool isMerelyOutdated, string? setAsidePath = null)
    {
        var mark = RebuildMark.Read(paths);
        var keptDataPath = setAsidePath ?? NewSetAsidePath;
        // Where the data goes. An empty path means that it is deleted.
        var destinationPath = mark switch
        {
            // No rebuild was under way, so the data is complete.
            null => isMerelyOutdated ? paths.InAgentFolder($"{OutdatedFolderName}/{Timestamp}") : keptDataPath,
            // An interrupted clearing continues with the same destination.
            { Stage: RebuildStage.Clearing } => mark.Aside,
            // In the stages Creating and Copying, the new data is written to separate staging folders. So if the data
            // directory has a control file, an operator may have put data there, and that data is kept.
            { Stage: not RebuildStage.Repairing } when File.Exists(paths.InData("global/pg_control")) => keptDataPath,
            // The leftovers of an unfinished rebuild have no destination, and are deleted.
            _ => "",
        };
        mark = new RebuildMark(RebuildStage.Clearing, destinationPath, WalLink, Tablespaces);
        mark.Write(paths);
        // Move PG_VERSION first. Without it, the remaining files cannot be mistaken for a database after a power loss.
        Move(OwnedFiles.Data(paths.Data).Only("PG_VERSION"), "data");
        var links = OwnedFiles.TablespacesOf(paths.Data);
        foreach (var (index, folder) in mark.Tablespaces.Index())
        {
            var files = OwnedFiles.Tablespace(folder, paths);
            // A folder that only the mark lists has no link, and so no OID. Its index names it instead.
            var oid = links.FirstOrDefault(each => each.Value == folder).Key;
            Move(files, $"tablespace-{oid ?? $"{index}"}");
        }

        Move(OwnedFiles.Wal(paths.Wal), WalLink == "" ? "data/pg_wal" : "wal");
        Move(OwnedFiles.Data(paths.Data), "data");
        return mark with { Aside = "" };

        // Moves the files into the subfolder 'name' of the destination, or deletes them if there is no destination.
        void Move(OwnedFiles part, string name)
        {
            StagedData.Discard(part.Folder);
            if (destinationPath == "" || !part.HasFiles)
            {
                part.Delete();
                return;
            }

            var destination = Disks.GetPathOnSameMount(part.Folder, paths, destinationPath);
            if (!Directory.Exists(destination))
                ServerLog.Write($"the former data of {part.Folder} goes to {destination}");
            part.MoveTo(Path.Combine(destination, name));
        }
    }

    /// <summary>Returns where <see cref="MoveDataAway"/> has put the WAL when it was called with that path.</summary>
    public string GetMovedWalPath(string setAsidePath) =>
        Path.Combine(Disks.GetPathOnSameMount(paths.Wal, paths, setAsidePath), WalLink == "" ? "data/pg_wal" : "wal");

    /// <summary>Undoes <see cref="MoveDataAway"/>.</summary>
    public void PutBack(string setAsidePath)
    {
        var data = OwnedFiles.Data(Path.Combine(Disks.GetPathOnSameMount(paths.Data, paths, setAsidePath), "data"));
        // PG_VERSION moves last, because the directory counts as a database as soon as it has that file.
        data.Without("PG_VERSION").MoveTo(paths.Data);
        foreach (var (oid, folder) in OwnedFiles.TablespacesOf(paths.Data))
            MoveBack(
                OwnedFiles.Tablespace(
                    $"{Disks.GetPathOnSameMount(folder, paths, setAsidePath)}/tablespace-{oid}", paths), folder);
        MoveBack(OwnedFiles.Wal(GetMovedWalPath(setAsidePath)), paths.Wal);
        MoveBack(data, paths.Data);

        static void MoveBack(OwnedFiles part, string folder)
        {
            part.MoveTo(folder);
            Disks.RemoveIfEmpty(part.Folder);
            Disks.RemoveIfEmpty(Path.GetDirectoryName(part.Folder) ?? "");
        }
    }

    /// <summary>
    /// Ends a rebuild once the new data is consistent, and deletes the outdated data. The mark is removed first,
    /// because a power loss must leave one complete copy.
    /// </summary>
    public void FinishRebuild()
    {
        string[] folders = [.. Tablespaces, paths.Wal, paths.Data];
        // Delete any configuration files that an upgrade has held for the new major version.
        new CarriedFiles(paths).Discard();
        RebuildMark.Remove(paths);
        foreach (var folder in folders)
        {
            DeleteOutdated(Disks.AgentPathIn(folder, OutdatedFolderName));
            Disks.RemoveIfEmpty(Path.Combine(folder, Disks.AgentFolderName));
        }

        DeleteOutdated(paths.InAgentFolder(OutdatedFolderName));
    }

    /// <summary>
    /// Deletes PostgreSQL's files from the outdated copies. The operator's files, which release 0.3.0 moved there too,
    /// are kept.
    /// </summary>
    private void DeleteOutdated(string outdated)
    {
        foreach (var copy in ServerFiles.ListEntries(outdated))
        {
            OwnedFiles[] parts =
            [
                OwnedFiles.Wal($"{copy}/wal"), OwnedFiles.Wal($"{copy}/data/pg_wal"), OwnedFiles.Data($"{copy}/data"),
                .. ServerFiles.ListEntries(copy).Select(each => OwnedFiles.Tablespace(each, paths)),
            ];
            // Skip symbolic links. A link that was moved there still leads to the folder that now has the new WAL.
            foreach (var part in parts.Where(each => Disks.IsFolder(each.Folder)))
            {
                part.Delete();
                Disks.RemoveIfEmpty(part.Folder);
            }

            Disks.RemoveIfEmpty(copy);
        }

        Disks.RemoveIfEmpty(outdated);
    }

    /// <summary>Copies the entries into the folder and syncs them. Batches keep the command lines short.</summary>
    private void CopyInto(string folder, IEnumerable<string> entries)
    {
        DurableFile.CreateDirectory(folder);
        foreach (var batch in entries.Chunk(100))
        {
            programs.Run(["cp", "-a", "--remove-destination", "-t", folder, "--", .. batch]);
            var copies = batch.Select(each => Path.Combine(folder, Path.GetFileName(each)));
            programs.Run(["find", .. copies, "-type", "f,d", "-exec", "sync", folder, "{}", "+"]);
        }
    }
}
