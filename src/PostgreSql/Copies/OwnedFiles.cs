using System.Text.RegularExpressions;
using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>
/// Measures, moves or deletes the files that PostgreSQL owns in a data directory, a WAL folder or a tablespace. They
/// are recognised by name. Any other file belongs to the operator, and is never opened, moved or deleted. Symbolic
/// links are not followed.
/// </summary>
/// <param name="IsOwnedPath">Returns whether PostgreSQL owns a path, given relative to the top folder.</param>
/// <param name="RelativePrefix">The path from the top folder to <paramref name="Folder"/>.</param>
internal sealed partial record OwnedFiles(string Folder, Func<string, bool> IsOwnedPath, string RelativePrefix = "")
{
    /// <summary>A pattern for the files of a database or of <c>global</c>, such as <c>16384_fsm.1</c>.</summary>
    private const string Relations = @"(/((t\d+_)?\d+(_fsm|_vm|_init)?(\.\d+)?|PG_VERSION|pg_control"
        + @"|pg_filenode\.map(\.tmp)?|pg_internal\.init(\.\d+)?))?";

    /// <summary>A pattern for the temporary files and database folders in <c>base</c> or a tablespace.</summary>
    private const string Databases = @"(/pgsql_tmp(/pgsql_tmp.*)?|/\d+" + Relations + ")?";

    /// <summary>A pattern for a WAL segment, a backup history file or a timeline history file.</summary>
    private const string WalFile = @"([0-9A-F]{24}(\.partial|\.[0-9A-F]{8}\.backup)?|[0-9A-F]{8}\.history)";

    /// <summary>The disk space that the owned files occupy, including those in subfolders.</summary>
    public long Bytes =>
        OwnedEntries.Sum(each => Disks.IsFolder(each) ? Subfolder(each).Bytes : Libc.GetAllocatedBytes(each));

    public bool HasFiles => OwnedEntries.Any(each => !Disks.IsFolder(each) || Subfolder(each).HasFiles);

    private string[] OwnedEntries => Array.FindAll(ServerFiles.ListEntries(Folder), Owns);

    private bool OwnsAll =>
        ServerFiles.ListEntries(Folder).All(each => Owns(each) && (!Disks.IsFolder(each) || Subfolder(each).OwnsAll));

    /// <summary>
    /// PostgreSQL's files in a data directory. This excludes <c>pg_wal</c>, and also <c>pg_stat_tmp</c>, which has no
    /// data and is often a mount point.
    /// </summary>
    public static OwnedFiles Data(string folder) => new(folder, DataNames().IsMatch);

    public static OwnedFiles Wal(string folder) => new(folder, WalNames().IsMatch);

    /// <summary>
    /// The files of this major version in a tablespace folder. Servers of other versions may share the folder.
    /// </summary>
    public static OwnedFiles Tablespace(string folder, ServerPaths paths)
    {
        var versionPrefix = $"PG_{ServerPaths.ReadVersionFile(paths.AgentFolder)}_";
        return new(folder, name =>
            name.StartsWith(versionPrefix, StringComparison.Ordinal) && DataNames().IsMatch($"pg_tblspc/0/{name}"));
    }

    /// <summary>
    /// Whether the entry may exist in a data directory that counts as empty. That directory may be a mount point, and
    /// its WAL location may already be prepared.
    /// </summary>
    public static bool IsAllowedWhenEmpty(string entry) =>
        Path.GetFileName(entry) is RepairAccess.LostAndFound or "pg_wal" or Disks.AgentFolderName;

    /// <summary>The operator's entries of a data directory, such as configuration and certificates.</summary>
    public static string[] OperatorEntriesIn(string data) => Array.FindAll(
        ServerFiles.ListEntries(data), each => !Data(data).Owns(each) && !IsAllowedWhenEmpty(each));

    /// <summary>The folders of the tablespaces of a data directory, by their OIDs.</summary>
    public static Dictionary<string, string> TablespacesOf(string data)
    {
        var linkFolder = Path.Combine(data, "pg_tblspc");
        var tablespaces =
            from link in ServerFiles.ListEntries(linkFolder)
            let target = new FileInfo(link).LinkTarget
            where target is not null && Path.GetFileName(link).All(char.IsAsciiDigit)
            select (Path.GetFileName(link), Path.GetFullPath(target, linkFolder));
        return tablespaces.ToDictionary();
    }

    /// <summary>
    /// Throws if a subfolder is a mount point and so cannot be renamed. A move that failed halfway would leave no
    /// usable data.
    /// </summary>
    public void CheckCanMove()
    {
        foreach (var folder in OwnedEntries.Where(Disks.IsFolder))
        {
            if (Disks.GetMount(folder) != Disks.GetMount(Folder))
                throw new IOException($"{folder} is a mount point, which a repair cannot move: "
                    + "mount only the data directory, pg_wal, or the location of a tablespace");
            Subfolder(folder).CheckCanMove();
        }
    }

    public OwnedFiles Without(string name) => this with { IsOwnedPath = each => each != name && IsOwnedPath(each) };

    public OwnedFiles Only(string name) => this with { IsOwnedPath = each => each == name };

    /// <summary>
    /// Moves the files by renaming them, which needs no disk space. Folders that already exist in the target are
    /// merged.
    /// </summary>
    public void MoveTo(string target)
    {
        if (OwnedEntries is not [_, ..] entries) return;
        DurableFile.CreateDirectory(target);
        foreach (var entry in entries)
        {
            var destination = Path.Combine(target, Path.GetFileName(entry));
            if (!Disks.IsFolder(entry))
            {
                Disks.Rename(entry, destination);
                continue;
            }

            // Rename a folder whole if it has no file of the operator. Otherwise, or if that fails, move its files.
            if (Subfolder(entry).OwnsAll && Libc.Rename(entry, destination) == 0) continue;
            DurableFile.CreateDirectory(destination);
            Subfolder(entry).MoveTo(destination);
            Disks.RemoveIfEmpty(entry);
        }

        Disks.Sync(target);
        Disks.Sync(Folder);
    }

    public void Delete()
    {
        if (OwnedEntries is not [_, ..] entries) return;
        foreach (var entry in entries)
        {
            if (Disks.IsFolder(entry)) Subfolder(entry).Delete();
            else File.Delete(entry);
            Disks.RemoveIfEmpty(entry);
        }

        Disks.Sync(Folder);
    }

    private bool Owns(string entry) => IsOwnedPath(RelativePrefix + Path.GetFileName(entry));

    private OwnedFiles Subfolder(string folder) =>
        new(folder, IsOwnedPath, $"{RelativePrefix}{Path.GetFileName(folder)}/");

    /// <summary>Matches the relative path of a file or folder that PostgreSQL owns in a data directory.</summary>
    [GeneratedRegex(@"^(base" + Databases + "|global" + Relations + @"|pg_tblspc(/\d+(/PG_\d+_\d+" + Databases + ")?)?"
        + "|pg_(commit_ts|notify|serial|subtrans|twophase|xact|multixact(/members|/offsets)?)(/[0-9A-F]+)?"
        + "|pg_(dynshmem|logical|replslot|snapshots|stat)(/.*)?"
        + @"|PG_VERSION|postmaster\.(pid|opts)|current_logfiles|backup_manifest|(backup_label|tablespace_map)(\.old)?"
        + @"|(standby|recovery)\.signal|promote|ocf\.id)\z", RegexOptions.ExplicitCapture)]
    private static partial Regex DataNames();

    /// <summary>Matches the relative path of a file or folder that PostgreSQL owns in a WAL folder.</summary>
    [GeneratedRegex("^(" + WalFile + "|archive_status(/" + WalFile + @"\.(ready|done))?|summaries(/\w+\.summary)?"
        + @"|xlogtemp\.\d+|RECOVERYXLOG|RECOVERYHISTORY)\z", RegexOptions.ExplicitCapture)]
    private static partial Regex WalNames();
}
