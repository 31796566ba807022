using System.Security.Cryptography;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// What the data directory holds, and which copy that is. It reads the WAL once, so each stop needs a new one.
/// </summary>
internal sealed class DataFolder(ServerPaths paths)
{
    public const string IdName = "ocf.id";

    private readonly DataParts _parts = new(paths);
    private (DateTime Written, ControlFile? File) _control;
    private (ControlFile? For, WalEnd? End) _wal;
    private bool _mayHaveProcesses = true, _isRenewed;

    public ulong SegmentSize => Control.SegmentSize;

    /// <summary>As last observed; null if the WAL does not suffice.</summary>
    public WalEnd? End => _wal.End;

    /// <summary>
    /// A restored backup has the same file and older data, and must not pass for the copy that has acknowledged a
    /// write. So the file's birth is part of the id.
    /// </summary>
    public ulong Id => WalText.Hex(ServerFiles.Read(IdFile).Trim()) ^ Libc.BirthOf(IdFile);

    /// <summary>
    /// As Debian's package leaves one on each node. Only after a clean stop are the files of its catalogs current.
    /// </summary>
    public bool IsPristine => paths.HasData && !File.Exists(IdFile) && IsAtRest
        && new CatalogFiles(paths, (int)Control.NumberOf("Database block size")).HaveOnlyBuiltInObjects;

    /// <summary>Nothing has run on it since it was stopped cleanly as a primary.</summary>
    public bool IsAtRest => Control.State == "shut down";

    /// <summary>Each start as a standby resets an unlogged relation to its init fork.</summary>
    public bool HasUnloggedRows => ((string[])["base", "pg_tblspc"]).SelectMany(folder =>
            new DirectoryInfo(paths.InData(folder)).EnumerateFiles(
                "*_init", new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 3 }))
        .Any(each => new FileInfo(each.FullName[..^"_init".Length]) is { Exists: true } main
            && main.Length > each.Length);

    /// <summary>What each of its folders has, without the WAL.</summary>
    /// <param name="data">Stands for the data directory.</param>
    public (string Folder, long Bytes)[] Sizes(string data) =>
    [
        (data, OwnedFiles.Data(paths.Data).Bytes),
        .. OwnedFiles.TablespacesOf(paths.Data).Values.Select(each => (each, OwnedFiles.Tablespace(each, paths).Bytes)),
    ];

    private string IdFile => paths.InData(IdName);

    /// <summary>Has the id of a copy that has replayed WAL while a part of it was missing.</summary>
    private string SpoiledFile => paths.InHome("spoiled");

    private ControlFile Control
    {
        get
        {
            var written = File.GetLastWriteTimeUtc(paths.InData("global/pg_control"));
            if (written != _control.Written) _control = (written, null);
            return _control.File ??= ControlFile.Read(paths);
        }
    }

    public LocalCopy Observe()
    {
        _mayHaveProcesses = _mayHaveProcesses && new Postmaster(paths).FindHung() is not [];
        if (_mayHaveProcesses)
            return Incomplete("a disk hangs, and processes of its last server wait for it: repair that");
        if (ReplacementMark.Read(paths) is not null) return new LocalCopy([], CopyData.Partial);
        if (RebuildMark.Read(paths) is { } mark)
            return new LocalCopy([], mark.Stage == RebuildStage.Creating ? CopyData.None : CopyData.Partial);
        if (!paths.HasData || IsPristine)
            return _parts.FindUnmounted() is { } unmounted ? Incomplete(unmounted) : LocalCopy.Empty;
        // A restore may write into the files that are there, and so keep the birth of the id.
        if (!File.Exists(IdFile) || (!_isRenewed && File.Exists(paths.InData("backup_label")))) RenewId();
        if (_parts.FindMissing(Id) is { } missing) return Incomplete(missing);
        if (ServerFiles.Read(SpoiledFile) == $"{Id:x16}")
            return Partial("it has replayed WAL while a disk was missing, and needs a new copy");
        if (_wal.For != Control || End is null) _wal = (Control, WalEnd.Find(paths));
        if (End is not { Position: var end }) return Partial($"WAL that it needs is missing in {paths.Wal}");
        var wal = new WalFolder(paths.Wal);
        return LocalCopy.Empty with
        {
            Data = CopyData.Whole, System = Control.System, Id = Id, NewestTimeline = wal.NewestTimeline,
            Position = end, IsFinal = true, Forks = wal.HistoryUpTo(end).LastForks,
        };
    }

    /// <summary>
    /// Null while the copy under a running server has all its parts. A primary's writes to a missing part fail, but a
    /// standby's go to new files, and are lost to the part when it returns.
    /// </summary>
    public LocalCopy? ObserveLoss(bool isPrimary)
    {
        // DROP TABLESPACE removes the folder a moment before its link.
        string? missing = null;
        if (Postmaster.WaitFor(() => (missing = _parts.FindMissing(Id)) is null, TimeSpan.FromSeconds(1))) return null;
        if (!isPrimary) ServerFiles.Keep(SpoiledFile, $"{Id:x16}");
        return Incomplete(missing ?? "") with { Server = isPrimary ? ServerState.Primary : ServerState.Starting };
    }

    public void RenewId()
    {
        ServerFiles.Keep(IdFile, RandomNumberGenerator.GetHexString(16) + "\n");
        _isRenewed = true;
    }

    private static LocalCopy Partial(string fault) => new([], CopyData.Partial, Fault: fault);

    private static LocalCopy Incomplete(string fault) => Partial(fault) with { IsIncomplete = true };
}
