using System.Runtime.InteropServices;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Helpers for the file systems that hold a database: finding the mount of a folder, checking free space, and renaming
/// or linking within one mount.
/// </summary>
internal static partial class Disks
{
    /// <summary>
    /// The name of the subfolder in which the agent keeps its own files inside the data directory, the WAL folder or a
    /// tablespace.
    /// </summary>
    public const string AgentFolderName = "ocf.kept";

    /// <summary>
    /// A name prefix that <c>pg_basebackup</c> skips, and that <c>pg_rewind</c> skips below the top level.
    /// </summary>
    public const string NotCopiedPrefix = "pgsql_tmp.";

    /// <summary>
    /// Returns a path for the agent's own files inside the given folder. It is on the folder's file system, but no copy
    /// or backup of this node includes it.
    /// </summary>
    public static string AgentPathIn(string folder, string name) =>
        Path.Combine(folder, AgentFolderName, NotCopiedPrefix + name);

    /// <summary>
    /// Returns a path to which files of <paramref name="folder"/> can be renamed, which works only within one mount.
    /// The result is <paramref name="inHome"/>, a path in the agent's home folder, if that folder is on the same mount
    /// as <paramref name="folder"/>. Otherwise it is the corresponding path inside <paramref name="folder"/>.
    /// </summary>
    public static string GetPathOnSameMount(string folder, ServerPaths paths, string inHome) =>
        GetMount(folder) == GetMount(paths.AgentFolder)
            ? inHome
            : AgentPathIn(folder, Path.GetRelativePath(paths.AgentFolder, inHome));

    /// <summary>
    /// Identifies the mount of a path. A file can be renamed from one path to another exactly if their results are
    /// equal. The mount id tells two mounts of one device apart, and the device tells two subvolumes apart.
    /// </summary>
    public static (ulong? Device, string Mount) GetMount(string path)
    {
        // O_PATH: open the folder only to identify it, which needs no permission to read it.
        const int openPathFlag = 0x200000;
        path = NearestExistingFolder(path);
        var descriptor = Libc.Open(path, openPathFlag | Libc.CloseOnExec);
        // The descriptor's fdinfo has a line with the id of its mount.
        var mount = ServerFiles.Read($"/proc/self/fdinfo/{descriptor}").Split('\n')
            .FirstOrDefault(each => each.StartsWith("mnt_id", StringComparison.Ordinal), "");
        _ = Libc.Close(descriptor);
        return (Libc.GetIdentity(path)?.Device, mount);
    }

    /// <summary>Checks that each file system has room for the sum of what its folders need.</summary>
    /// <returns>A message about a file system that is too small; null if none is.</returns>
    public static string? FindShortage(params IEnumerable<(string Folder, long Bytes)> needs)
    {
        foreach (var needsOnDevice in needs.GroupBy(need => GetMount(need.Folder).Device))
        {
            // The message names the folder that needs the most.
            var folder = needsOnDevice.MaxBy(each => each.Bytes).Folder;
            var disk = new DriveInfo(NearestExistingFolder(folder));
            var bytes = needsOnDevice.Sum(each => each.Bytes);
            // ZFS and Btrfs compress, so a copy may fit although its files are larger than the free space.
            if (bytes > disk.AvailableFreeSpace && disk.DriveFormat is not ("zfs" or "btrfs"))
                return $"{folder} needs {(bytes >> 20) + 1} MB of space, and has {disk.AvailableFreeSpace >> 20} MB: "
                    + "make room there";
        }

        return null;
    }

    /// <summary>
    /// Returns how much room the fullest of the copy's file systems has, and a warning unless that is enough.
    /// </summary>
    public static (DiskRoom Room, string? Warning) MeasureRoom(ServerPaths paths)
    {
        // The copy's folders are the data directory, the WAL folder, and the tablespaces, which pg_tblspc links to.
        var folders = ServerFiles.ListEntries(paths.InData("pg_tblspc")).Prepend(paths.Wal).Prepend(paths.Data);
        // The values of DiskRoom are ordered from enough to full, so the maximum is the worst.
        var (folder, space) = folders
            .Select(each => (Folder: each, Space: FileSpace.Measure(NearestExistingFolder(each))))
            .MaxBy(each => ClassifyRoom(each.Space));
        var room = ClassifyRoom(space);
        if (room == DiskRoom.Enough) return (room, null);
        var left = HasNoInodes(space) ? "no inodes" : $"{space.FreeBytes >> 20} MB";
        var warning = $"the disk of {new FileInfo(folder).LinkTarget ?? folder} has {left} left, "
            + "so writes may fail: make room there";
        return (room, warning);
    }

    /// <summary>Whether the path is a real folder, not a link to one.</summary>
    public static bool IsFolder(string path) => new DirectoryInfo(path) is { Exists: true, LinkTarget: null };

    /// <summary>
    /// Renames a file, folder or link. Unlike <see cref="File.Move(string, string)"/>, it never falls back to copying.
    /// </summary>
    public static void Rename(string from, string to) => ThrowIfFailed(Libc.Rename(from, to), from, "moved", to);

    public static void Link(string from, string to) => ThrowIfFailed(CreateHardLink(from, to), from, "linked", to);

    /// <summary>
    /// Makes changes to the folder's entries durable. <c>SyncEntry</c> syncs the parent of a path, so any name will do.
    /// </summary>
    public static void Sync(string folder) => DurableFile.SyncEntry(Path.Combine(folder, "any"));

    public static void RemoveIfEmpty(string folder)
    {
        try
        {
            if (IsFolder(folder) && ServerFiles.ListEntries(folder) is []) Directory.Delete(folder);
        }
        catch (DirectoryNotFoundException)
        {
            // The background clean-up after a restore has removed the folder meanwhile.
        }
    }

    private static bool HasNoInodes(FileSpace space) => space is { Files: > 0, FreeFiles: 0 };

    /// <summary>A disk is full below 1 MB, and low below both 5 % and 1 GB.</summary>
    private static DiskRoom ClassifyRoom(FileSpace space)
    {
        // A file system that reports no size cannot be judged.
        if (space.Bytes == 0) return DiskRoom.Enough;
        const int megabyte = 1 << 20;
        const int gigabyte = 1 << 30;
        if (space.FreeBytes < megabyte || HasNoInodes(space)) return DiskRoom.Full;
        var fivePercent = space.Bytes / 20;
        return space.FreeBytes < Math.Min(fivePercent, gigabyte) ? DiskRoom.Low : DiskRoom.Enough;
    }

    private static string NearestExistingFolder(string path) =>
        Directory.Exists(path) ? path : NearestExistingFolder(Path.GetDirectoryName(path) ?? "/");

    private static void ThrowIfFailed(int result, string from, string verb, string to)
    {
        if (result != 0)
            throw new IOException($"{from} cannot be {verb} to {to}: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    [LibraryImport("libc", EntryPoint = "link", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int CreateHardLink(string from, string to);
}
