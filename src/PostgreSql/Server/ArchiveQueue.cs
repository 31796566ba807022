using System.Runtime.InteropServices;
using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>
/// Preserves WAL files that still have to be archived but that no server would archive. Ocf starts every server as a
/// standby, and a standby deletes such files, as does a repair of the data. The queue holds hard links instead of
/// copies, because a stuck archive may already have filled the disk.
/// </summary>
/// <remarks>
/// PostgreSQL keeps a status file for each WAL file: <c>NAME.ready</c> while it waits for the server's own archiver,
/// and <c>NAME.done</c> afterwards. A file that this queue takes over is marked as done.
/// </remarks>
internal sealed class ArchiveQueue(ServerPaths paths)
{
    /// <summary>
    /// Guards the queue's folders, so that an archive pass that is ending does not remove a folder that a server start
    /// is filling.
    /// </summary>
    private static readonly Lock FolderLock = new();

    /// <summary>The folder for files that this node's server has left as <c>.ready</c>.</summary>
    public string OwnFolder => Disks.AgentPathIn(paths.Wal, "unarchived");

    /// <summary>The folder for files that an earlier primary may not have archived.</summary>
    public string InheritedFolder => Disks.AgentPathIn(paths.Wal, "inherited");

    /// <summary>The folder for unarchived files that are not needed to restore the primary's history.</summary>
    public string AbandonedFolder =>
        Disks.GetPathOnSameMount(paths.Wal, paths, paths.InAgentFolder("set-aside/wal-unarchived"));

    /// <summary>The folder for files that the archive has refused, presumably because it has them already.</summary>
    public string RefusedFolder =>
        Disks.GetPathOnSameMount(paths.Wal, paths, paths.InAgentFolder("set-aside/wal-refused"));

    /// <summary>The queued files, in WAL order.</summary>
    public string[] Files =>
        [.. FilesIn(OwnFolder).Concat(FilesIn(InheritedFolder)).OrderBy(Path.GetFileName, StringComparer.Ordinal)];

    /// <summary>
    /// Whether the queue is empty. While it is not, the server must not recycle segments, because that would overwrite
    /// the linked files here too.
    /// </summary>
    public bool IsEmpty => !Directory.Exists(OwnFolder) && !Directory.Exists(InheritedFolder);

    /// <summary>The names of the WAL files that wait for the server's own archiver.</summary>
    public string[] ReadyNames =>
    [
        .. from status in ServerFiles.ListEntries(StatusFolder)
           where Path.GetExtension(status) == ".ready"
           select Path.GetFileNameWithoutExtension(status),
    ];

    private string StatusFolder => Path.Combine(paths.Wal, "archive_status");

    /// <summary>
    /// Whether a segment has the WAL that its name says, and was not recycled. The WAL address in its first page must
    /// match the part of the name after the eight digits of the timeline.
    /// </summary>
    /// <param name="intendedName">The intended name, if the file does not have it yet.</param>
    public static bool IsIntact(string file, string? intendedName = null)
    {
        const int addressOffset = 8;
        const int timelineDigits = 8;
        const int segmentNameLength = 24;
        var name = intendedName ?? Path.GetFileName(file);
        // Other files, such as history files, have no address to check.
        if (name.Length != segmentNameLength) return true;
        return ReadHeaderField(file, addressOffset) is { } address
            && name[timelineDigits..] == WalFolder.GetSegmentSuffix(address, (ulong)new FileInfo(file).Length);
    }

    /// <summary>
    /// Whether a segment belongs to another database, such as one that an operator has moved away. The header of each
    /// segment has PostgreSQL's system identifier, which is compared with <paramref name="systemIdentifier"/>.
    /// </summary>
    public static bool IsForeign(string file, ulong systemIdentifier, string? intendedName = null)
    {
        const int systemOffset = 24;
        if (!WalFolder.IsSegment(intendedName ?? Path.GetFileName(file))) return false;
        return ReadHeaderField(file, systemOffset) is { } segmentSystem && segmentSystem != systemIdentifier;
    }

    /// <summary>Moves the files that wait for a stopped server's archiver into this queue.</summary>
    public void EnqueueReady() => Enqueue(ReadyNames, OwnFolder);

    /// <summary>
    /// Queues the files that wait for the archiver, before a start as a standby. With <c>archive_mode = always</c> the
    /// standby archives them itself, so they are left alone.
    /// </summary>
    public void EnqueueReadyBeforeStart(string config)
    {
        if (ReadyNames is not [] && new ServerPrograms(paths).ReadSetting("archive_mode", config) == "on")
            EnqueueReady();
    }

    /// <summary>
    /// Queues WAL files that an earlier primary may not have archived. Files that already wait for the server's
    /// archiver, or in <see cref="OwnFolder"/>, are skipped.
    /// </summary>
    public void EnqueueInherited(IEnumerable<string> names) =>
        Enqueue(
            [.. names.Except(ReadyNames).Where(each => !File.Exists(Path.Combine(OwnFolder, each)))], InheritedFolder);

    public bool IsInherited(string file) => Path.GetDirectoryName(file) == InheritedFolder;

    public bool IsDone(string name) => File.Exists(StatusFileOf(name, "done"));

    /// <summary>
    /// Marks the files as archived, so that the server does not archive them too. A second attempt could block its
    /// archiver, as many commands refuse to overwrite.
    /// </summary>
    public void MarkDone(string[] names)
    {
        if (names is []) return;
        foreach (var name in names)
        {
            if (File.Exists(StatusFileOf(name, "ready")))
                Disks.Rename(StatusFileOf(name, "ready"), StatusFileOf(name, "done"));
            else File.WriteAllText(StatusFileOf(name, "done"), "");
        }

        Disks.Sync(StatusFolder);
    }

    /// <summary>
    /// Turns hard links into copies, because <c>pg_rewind</c> overwrites the WAL files of those names in place.
    /// </summary>
    public void BreakHardLinks(IReadOnlyCollection<string> names)
    {
        foreach (var file in Files)
        {
            var name = Path.GetFileName(file);
            if (!names.Contains(name)) continue;
            var isHardLink = Libc.GetIdentity(file) == Libc.GetIdentity(Path.Combine(paths.Wal, name));
            if (isHardLink) DurableFile.Replace(file, File.ReadAllBytes(file));
        }
    }

    /// <summary>
    /// Moves a file from this queue to the primary's own archiver. Its <c>.ready</c> status keeps a checkpoint from
    /// deleting it.
    /// </summary>
    public void HandToServer(string file)
    {
        var name = Path.GetFileName(file);
        var inWal = Path.Combine(paths.Wal, name);
        File.Delete(StatusFileOf(name, "done"));
        if (!File.Exists(inWal)) Disks.Link(file, inWal);
        Disks.Sync(paths.Wal);
        MarkReady(name);
        DurableFile.Delete(file);
    }

    public void MarkReady(string name)
    {
        File.WriteAllText(StatusFileOf(name, "ready"), "");
        Disks.Sync(StatusFolder);
    }

    /// <summary>Queues a segment that a restore has found outside the archive.</summary>
    public void Add(string file)
    {
        using var folderLock = FolderLock.EnterScope();
        DurableFile.CreateDirectory(OwnFolder);
        var queued = Path.Combine(OwnFolder, Path.GetFileName(file));
        if (!File.Exists(queued)) Disks.Link(file, queued);
        Disks.Sync(OwnFolder);
    }

    /// <summary>
    /// Sets all queued files aside when another database replaces this one. A history file does not identify its
    /// database, so it would otherwise be archived for the new one.
    /// </summary>
    public void Abandon()
    {
        foreach (var file in Files) SetAside(file, "it is of the database that another one replaces");
        RemoveIfEmpty();
    }

    /// <summary>Moves a file out of the queue without archiving it, and logs the reason.</summary>
    /// <param name="folder">The destination; null for <see cref="AbandonedFolder"/>.</param>
    public void SetAside(string file, string reason, string? folder = null)
    {
        var name = Path.GetFileName(file);
        folder ??= AbandonedFolder;
        DurableFile.CreateDirectory(folder);
        BreakHardLinks([name]);
        Disks.Rename(file, Path.Combine(folder, name));
        Disks.Sync(folder);
        ServerLog.Write($"{name} is in {folder}: {reason}");
    }

    public void RemoveIfEmpty()
    {
        using var folderLock = FolderLock.EnterScope();
        foreach (var folder in (string[])[OwnFolder, InheritedFolder])
            if (Directory.Exists(folder) && !FilesIn(folder).Any())
                ServerFiles.Remove(folder);
        Disks.RemoveIfEmpty(Path.Combine(paths.Wal, Disks.AgentFolderName));
    }

    /// <summary>Reads the 64-bit header field at that offset; null if the file is too short.</summary>
    private static ulong? ReadHeaderField(string file, int offset)
    {
        using var segment = File.OpenHandle(file, share: FileShare.ReadWrite);
        Span<byte> field = stackalloc byte[sizeof(ulong)];
        return RandomAccess.Read(segment, field, offset) == field.Length ? MemoryMarshal.Read<ulong>(field) : null;
    }

    /// <summary>Lists the WAL files in a folder. Their names begin with a hexadecimal digit.</summary>
    private static IEnumerable<string> FilesIn(string folder) => ServerFiles.ListEntries(folder)
        .Where(each => char.IsAsciiHexDigitUpper(Path.GetFileName(each)[0]));

    private void Enqueue(string[] names, string folder)
    {
        names = Array.FindAll(names, each => File.Exists(Path.Combine(paths.Wal, each)));
        if (names is []) return;
        using var folderLock = FolderLock.EnterScope();
        DurableFile.CreateDirectory(folder);
        foreach (var name in names.Where(each => !File.Exists(Path.Combine(folder, each))))
            Disks.Link(Path.Combine(paths.Wal, name), Path.Combine(folder, name));
        Disks.Sync(folder);
        MarkDone(names);
    }

    private string StatusFileOf(string name, string status) => Path.Combine(StatusFolder, $"{name}.{status}");
}
