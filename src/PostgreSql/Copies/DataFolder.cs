using System.Security.Cryptography;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Inspects the data directory and reports the state and identity of the copy in it. The end of the WAL is cached, so a
/// new instance is needed after each stop of the server.
/// </summary>
/// <remarks>
/// <see cref="Observe"/> reports data that cannot be used in one of two ways. A "partial" copy is unusable, and gets
/// replaced. An "incomplete" copy is partial only because something is out of reach, such as a tablespace on an
/// unmounted disk. An incomplete copy is left alone.
/// </remarks>
internal sealed class DataFolder(ServerPaths paths)
{
    public const string IdName = "ocf.id";

    private readonly DataParts _parts = new(paths);

    /// <summary>The cached control file, and the modification time at which it was read.</summary>
    private (DateTime Written, ControlFile? File) _cachedControl;

    /// <summary>The cached end of the WAL, and the control file for which it was found.</summary>
    private (ControlFile? For, WalEnd? End) _cachedWalEnd;

    /// <summary>
    /// True until a check has found no hung process of the last server. The check is then not repeated.
    /// </summary>
    private bool _mayHaveHungProcesses = true;

    /// <summary>Whether this object has given the copy a new id.</summary>
    private bool _isIdRenewed;

    public ulong SegmentSize => Control.SegmentSize;

    /// <summary>The end of the WAL as last observed; null if required WAL is missing.</summary>
    public WalEnd? End => _cachedWalEnd.End;

    /// <summary>
    /// The id of this copy: the content of the id file combined with that file's creation time. A restored backup has
    /// the same content but older data, and must not be mistaken for the copy that acknowledged a write.
    /// </summary>
    public ulong Id => WalText.ParseHex(ServerFiles.Read(IdFile).Trim()) ^ Libc.GetBirthTime(IdFile);

    /// <summary>
    /// Whether the directory holds a freshly created, unused database, such as Debian's package leaves on each node.
    /// This requires a clean stop, because only then are the catalog files current.
    /// </summary>
    public bool IsPristine => paths.HasData && !File.Exists(IdFile) && IsCleanlyShutDown
        && new CatalogFiles(paths, (int)Control.NumberOf("Database block size")).HaveOnlyBuiltInObjects;

    /// <summary>Whether the server was stopped cleanly as a primary and has not run since.</summary>
    public bool IsCleanlyShutDown => Control.State == "shut down";

    /// <summary>
    /// Whether any unlogged relation has rows. They would be lost, because each start as a standby resets such a
    /// relation to its init fork: the file named <c>*_init</c>, which holds its empty state.
    /// </summary>
    public bool HasUnloggedRows
    {
        get
        {
            string[] folders = ["base", "pg_tblspc"];
            var search = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 3 };
            return folders
                .SelectMany(folder => new DirectoryInfo(paths.InData(folder)).EnumerateFiles("*_init", search))
                .Any(HasLargerMainFork);

            static bool HasLargerMainFork(FileInfo initFork)
            {
                var main = new FileInfo(initFork.FullName[..^"_init".Length]);
                return main.Exists && main.Length > initFork.Length;
            }
        }
    }

    /// <summary>Returns the size of the data directory and of each tablespace, excluding the WAL.</summary>
    /// <param name="data">The path under which to list the data directory.</param>
    public (string Folder, long Bytes)[] MeasureSizes(string data) =>
    [
        (data, OwnedFiles.Data(paths.Data).Bytes),
        .. OwnedFiles.TablespacesOf(paths.Data).Values.Select(each => (each, OwnedFiles.Tablespace(each, paths).Bytes)),
    ];

    private string IdFile => paths.InData(IdName);

    /// <summary>The file that holds the id of a copy that replayed WAL while one of its folders was missing.</summary>
    private string SpoiledCopyIdFile => paths.InAgentFolder("spoiled");

    private ControlFile Control
    {
        get
        {
            var written = File.GetLastWriteTimeUtc(paths.InData("global/pg_control"));
            if (written != _cachedControl.Written) _cachedControl = (written, null);
            _cachedControl.File ??= ControlFile.Read(paths);
            return _cachedControl.File;
        }
    }

    /// <summary>
    /// Returns the state of the copy while its server is stopped, and gives the copy an id if it needs one.
    /// </summary>
    public LocalCopy Observe()
    {
        // Once no hung process is found, the search is not repeated.
        if (_mayHaveHungProcesses) _mayHaveHungProcesses = new Postmaster(paths).FindHungProcesses() is not [];
        if (_mayHaveHungProcesses)
            return CreateIncompleteCopy("a disk hangs, and processes of its last server wait for it: repair that");
        // Each of these marks is a file that exists while a job replaces the data.
        if (ReplacementMark.Read(paths) is not null) return new LocalCopy(Streams: [], CopyData.Partial);
        if (RebuildMark.Read(paths) is { } mark)
            return new LocalCopy(Streams: [], mark.Stage == RebuildStage.Creating ? CopyData.None : CopyData.Partial);
        // The copy has no data worth keeping. It counts as empty, unless a disk is merely not mounted.
        if (!paths.HasData || IsPristine)
            return _parts.FindUnmounted() is { } unmounted ? CreateIncompleteCopy(unmounted) : LocalCopy.Empty;

        // Data that was restored from a backup, as its backup_label shows, must get a new id. The id does not change by
        // itself if the restore has overwritten the files in place, because the id file then keeps its creation time.
        bool IsNewlyRestored() => !_isIdRenewed && File.Exists(paths.InData("backup_label"));
        if (!File.Exists(IdFile) || IsNewlyRestored()) RenewId();
        if (_parts.FindMissing(Id) is { } missing) return CreateIncompleteCopy(missing);
        if (ServerFiles.Read(SpoiledCopyIdFile) == $"{Id:x16}")
            return CreatePartialCopy("it has replayed WAL while a disk was missing, and needs a new copy");

        // Search for the end of the WAL only if the control file has changed, or the last search has failed.
        if (_cachedWalEnd.For != Control || End is null) _cachedWalEnd = (Control, WalEnd.Find(paths));
        if (End is not { Position: var end }) return CreatePartialCopy($"WAL that it needs is missing in {paths.Wal}");
        var wal = new WalFolder(paths.Wal);
        return LocalCopy.Empty with
        {
            Data = CopyData.Whole, System = Control.System, Id = Id, NewestTimeline = wal.NewestTimeline,
            Position = end, IsFinal = true, Forks = wal.ReadHistoryUpTo(end).LastForks,
        };
    }

    /// <summary>
    /// Checks that the copy under a running server still has all its folders, and returns null if so. A primary's
    /// writes to a missing folder fail, but a standby's go to new files, which are lost when the real folder returns.
    /// </summary>
    public LocalCopy? DetectMissingFolder(bool isPrimary)
    {
        // Wait briefly, because DROP TABLESPACE removes the folder a moment before its link.
        string? missing = null;
        var isComplete = Postmaster.WaitFor(
            () =>
            {
                missing = _parts.FindMissing(Id);
                return missing is null;
            },
            TimeSpan.FromSeconds(1));
        if (isComplete) return null;
        // A standby may already have replayed WAL into the wrong files, so mark its copy as needing replacement.
        if (!isPrimary) ServerFiles.WriteIfChanged(SpoiledCopyIdFile, $"{Id:x16}");
        var serverState = isPrimary ? ServerState.Primary : ServerState.Starting;
        return CreateIncompleteCopy(missing ?? "") with { Server = serverState };
    }

    public void RenewId()
    {
        ServerFiles.WriteIfChanged(IdFile, RandomNumberGenerator.GetHexString(16) + "\n");
        _isIdRenewed = true;
    }

    private static LocalCopy CreatePartialCopy(string fault) => new(Streams: [], CopyData.Partial, Fault: fault);

    /// <summary>A partial copy with a part out of reach. See <see cref="LocalCopy.IsIncomplete"/>.</summary>
    private static LocalCopy CreateIncompleteCopy(string fault) =>
        CreatePartialCopy(fault) with { IsIncomplete = true };
}
