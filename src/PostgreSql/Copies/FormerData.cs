using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>Saves what a rewind or a copy would destroy. Each method can be repeated after a power loss.</summary>
internal sealed class FormerData(ServerPaths paths, ServerPrograms programs)
{
    private static readonly string[] ServersOwn =
    [
        "base", "global", "PG_VERSION", "postmaster.pid", "postmaster.opts", "current_logfiles", "backup_label",
        "backup_label.old", "backup_manifest", "tablespace_map", "tablespace_map.old", "standby.signal",
        "recovery.signal", DataFolder.IdName,
    ];

    public string WalLink =>
        new DirectoryInfo(paths.Wal).LinkTarget is { } target ? Path.Combine(paths.Data, target) : "";

    private string Outdated => paths.InHome("outdated");

    private string OwnFiles => paths.InHome("own-files");

    private static string Now => $"{DateTime.UtcNow:yyyyMMdd'T'HHmmss.fff}Z";

    /// <summary>The name depends only on the WAL, so attempts that fail do not fill the disk.</summary>
    public void SetWalAside(string[] files, int timeline, ulong fork)
    {
        var folder = paths.InHome($"set-aside/wal-{timeline}-{CopyWords.Lsn(fork).Replace('/', '-')}");
        CopyInto(folder, files);
        ServerLog.Write($"the WAL that only this copy has is in {folder}");
    }

    /// <summary>Both programs bring the source's configuration, certificates and logs along.</summary>
    public void SaveOwnFiles()
    {
        ServerFiles.Remove(OwnFiles);
        CopyInto(OwnFiles, ServerFiles.EntriesOf(paths.Data).Where(each => Path.GetFileName(each) is var name
            && !ServersOwn.Contains(name) && !(name is ['p', 'g', '_', ..] && Directory.Exists(each))));
    }

    public void RestoreOwnFiles() => CopyInto(paths.Data, ServerFiles.EntriesOf(OwnFiles));

    /// <summary>Empties the data directory, and the folders that its links lead to.</summary>
    /// <param name="isOnlyBehind">
    /// Whole data may go once the new copy is consistent. Any other is never deleted.
    /// </param>
    public RebuildMark Clear(bool isOnlyBehind)
    {
        var (mark, aside) = (RebuildMark.Read(paths), paths.InHome($"set-aside/data-{Now}"));
        mark = mark switch
        {
            null => new(RebuildStage.Clearing, isOnlyBehind ? Path.Combine(Outdated, Now) : aside, WalLink, []),
            { Stage: RebuildStage.Clearing } => mark,
            // A copy gets its control file last, so data that has one may be an operator's.
            { Stage: not RebuildStage.Repairing } when File.Exists(paths.InData("global/pg_control")) =>
                mark with { Stage = RebuildStage.Clearing, Aside = aside },
            _ => mark with { Stage = RebuildStage.Clearing, Aside = "" },
        };
        mark.Write(paths);
        var own = $"PG_{ServerPaths.VersionIn(paths.Home)}_*";
        foreach (var space in ServerFiles.EntriesOf(paths.InData("pg_tblspc")).Concat(mark.Tablespaces))
            if (Directory.Exists(space))
                Move(Directory.GetDirectories(space, own), $"tablespace-{Path.GetFileName(space)}");
        Move(ServerFiles.EntriesOf(mark.WalLink), "wal");
        // Without this file the rest is no database, also to the mark.
        Move(paths.HasData ? [paths.InData("PG_VERSION")] : [], "data");
        Move(ServerFiles.EntriesOf(paths.Data), "data");
        if (Directory.Exists(mark.Aside)) ServerLog.Write($"the former data is in {mark.Aside}");
        return mark with { Aside = "", Tablespaces = [] };

        void Move(string[] entries, string part)
        {
            if (entries is []) return;
            if (mark.Aside == "") Array.ForEach(entries, ServerFiles.Remove);
            else MoveInto(Path.Combine(mark.Aside, part), entries);
            DurableFile.SyncEntry(entries[0]);
        }
    }

    /// <summary>The new data is consistent.</summary>
    public void Release()
    {
        RebuildMark.Remove(paths);
        ServerFiles.Remove(OwnFiles);
        ServerFiles.Remove(Outdated);
    }

    /// <summary>Between file systems the original goes only when its copy is durable.</summary>
    private void MoveInto(string folder, string[] entries)
    {
        DurableFile.CreateDirectory(folder);
        var left = Array.FindAll(entries, each => Libc.Rename(each, Path.Combine(folder, Path.GetFileName(each))) != 0);
        CopyInto(folder, left);
        DurableFile.SyncEntry(Path.Combine(folder, "any"));
        Array.ForEach(left, ServerFiles.Remove);
    }

    private void CopyInto(string folder, IEnumerable<string> entries)
    {
        DurableFile.CreateDirectory(folder);
        foreach (var some in entries.Chunk(100))
        {
            programs.Run(["cp", "-a", "--remove-destination", "-t", folder, "--", .. some]);
            var copies = some.Select(each => Path.Combine(folder, Path.GetFileName(each)));
            programs.Run(["find", .. copies, "-type", "f,d", "-exec", "sync", folder, "{}", "+"]);
        }
    }
}
