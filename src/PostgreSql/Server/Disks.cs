using System.Runtime.InteropServices;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>The file systems under a database: which one has a folder, its room, and moves within it.</summary>
internal static partial class Disks
{
    /// <summary>Has what the agent keeps in the data directory, the WAL folder or a tablespace.</summary>
    public const string KeptName = "ocf.kept";

    /// <summary><c>pg_basebackup</c> leaves out such names, and so does <c>pg_rewind</c> below the top level.</summary>
    public const string NotCopied = "pgsql_tmp.";

    /// <summary>A place on the file system of that folder, which no copy or backup of this node takes along.</summary>
    public static string KeptIn(string folder, string name) => Path.Combine(folder, KeptName, NotCopied + name);

    /// <summary>A path in the agent's folder, or its counterpart on the file system of another folder.</summary>
    public static string Near(string folder, ServerPaths paths, string inHome) => MountOf(folder) == MountOf(paths.Home)
        ? inHome
        : KeptIn(folder, Path.GetRelativePath(paths.Home, inHome));

    /// <summary>Equal where a rename works. That excludes two mounts of one device, and two subvolumes.</summary>
    public static (ulong? Device, string Mount) MountOf(string path)
    {
        const int onlyPath = 0x200000;
        path = Existing(path);
        var folder = Libc.Open(path, onlyPath | Libc.CloseOnExec);
        var mount = ServerFiles.Read($"/proc/self/fdinfo/{folder}").Split('\n')
            .FirstOrDefault(each => each.StartsWith("mnt_id", StringComparison.Ordinal), "");
        _ = Libc.Close(folder);
        return (Libc.IdentityOf(path)?.Device, mount);
    }

    /// <returns>Which file system is too small for what its folders need together; null if none is.</returns>
    public static string? FindShortage(params IEnumerable<(string Folder, long Bytes)> needs) => (
        from need in needs
        group need by MountOf(need.Folder).Device into shared
        let folder = shared.MaxBy(each => each.Bytes).Folder
        let disk = new DriveInfo(Existing(folder))
        let bytes = shared.Sum(each => each.Bytes)
        // These compress, so a copy may fit although its files are larger than the free space.
        where bytes > disk.AvailableFreeSpace && disk.DriveFormat is not ("zfs" or "btrfs")
        select $"{folder} needs {(bytes >> 20) + 1} MB of space, and has {disk.AvailableFreeSpace >> 20} MB: "
            + "make room there").FirstOrDefault();

    /// <summary>The fullest of the copy's file systems, with a warning unless it has enough room.</summary>
    public static (DiskRoom Room, string? Warning) MeasureRoom(ServerPaths paths)
    {
        var (folder, space) = ServerFiles.EntriesOf(paths.InData("pg_tblspc")).Prepend(paths.Wal).Prepend(paths.Data)
            .Select(each => (Folder: each, Space: FileSpace.Of(Existing(each)))).MaxBy(each => RoomIn(each.Space));
        var left = HasNoInodes(space) ? "no inodes" : $"{space.FreeBytes >> 20} MB";
        return RoomIn(space) == DiskRoom.Enough
            ? (DiskRoom.Enough, null)
            : (RoomIn(space),
                $"the disk of {new FileInfo(folder).LinkTarget ?? folder} has {left} left, "
                + "so writes may fail: make room there");
    }

    /// <summary>A link to a folder is none.</summary>
    public static bool IsFolder(string path) => new DirectoryInfo(path) is { Exists: true, LinkTarget: null };

    /// <summary>Unlike <see cref="File.Move(string, string)"/> it never copies, and takes folders and links.</summary>
    public static void Rename(string from, string to) => Check(Libc.Rename(from, to), from, "moved", to);

    public static void Link(string from, string to) => Check(AddName(from, to), from, "linked", to);

    /// <summary>Makes the changes of its entries durable.</summary>
    public static void Sync(string folder) => DurableFile.SyncEntry(Path.Combine(folder, "any"));

    public static void RemoveIfEmpty(string folder)
    {
        try
        {
            if (IsFolder(folder) && ServerFiles.EntriesOf(folder) is []) Directory.Delete(folder);
        }
        catch (DirectoryNotFoundException)
        {
            // The clean-up after a restore runs in the background, and was faster.
        }
    }

    private static bool HasNoInodes(FileSpace space) => space is { Files: > 0, FreeFiles: 0 };

    /// <summary>A disk is full below 1 MB, and low below both 5 % and 1 GB.</summary>
    private static DiskRoom RoomIn(FileSpace space) => space.Bytes == 0 ? DiskRoom.Enough
        : space.FreeBytes < 1 << 20 || HasNoInodes(space) ? DiskRoom.Full
        : space.FreeBytes < Math.Min(space.Bytes / 20, 1 << 30) ? DiskRoom.Low
        : DiskRoom.Enough;

    private static string Existing(string path) =>
        Directory.Exists(path) ? path : Existing(Path.GetDirectoryName(path) ?? "/");

    private static void Check(int result, string from, string verb, string to)
    {
        if (result != 0)
            throw new IOException($"{from} cannot be {verb} to {to}: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    [LibraryImport("libc", EntryPoint = "link", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int AddName(string from, string to);
}
