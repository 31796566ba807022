using System.Text;
using Ocf.Client;
using Ocf.Locks;
using static Ocf.LockFiles.FuseSession;

namespace Ocf.LockFiles;

/// <summary>
/// The folders and files of a FUSE mount that offers cluster locks as files. A folder stands for a lockspace, and a
/// file for a lock. The inodes exist on this node only: files with the same path on several nodes stand for the same
/// lock. The methods that return bytes return the body of the FUSE reply.
/// </summary>
internal sealed class LockTree(ClusterLocks locks)
{
    private const ulong RootNumber = 1;
    private const uint RootMode = LockInode.FolderType | 0b111_101_101; // rwxr-xr-x

    private readonly Dictionary<ulong, LockInode> _inodes =
        new() { [RootNumber] = new LockInode(RootNumber, name: "", parent: null, RootMode) };
    private ulong _lastInodeNumber = RootNumber;

    /// <summary>Returns the inode that a request addresses. For a request with a name, that is the folder.</summary>
    public LockInode this[FuseRequest request] =>
        _inodes.GetValueOrDefault(request.Inode) ?? throw new FuseError(Errno.NoEntry);

    public LockInode Lookup(FuseRequest request) =>
        this[request].Children.GetValueOrDefault(request.ReadName(0)) ?? throw new FuseError(Errno.NoEntry);

    /// <summary>Returns the lockspace of a folder, reopening it if the connection to the node was lost.</summary>
    public async Task<LockScope> GetLockspaceAsync(LockInode? folder, CancellationToken cancellation)
    {
        // The root folder, which has no parent, stands for the default lockspace.
        if (folder?.Parent is null) return locks;
        if (FindUsableSpace(folder) is { } open) return open;
        var space = await locks.TryOpenSpaceAsync(folder.Name, cancellation: cancellation)
            ?? await locks.OpenSpaceAsync(folder.Name, cancellation: cancellation);
        // Another request may have opened the lockspace during the awaits above.
        if (FindUsableSpace(folder) is not { } alreadyOpen)
        {
            folder.Space = space;
            return space;
        }

        await space.DisposeAsync();
        return alreadyOpen;
    }

    /// <summary>Returns the lockspace of a folder, or null if it has not been opened or has been lost.</summary>
    private static Lockspace? FindUsableSpace(LockInode folder) =>
        folder.Space is { Lost.IsCancellationRequested: false } space ? space : null;

    /// <summary>Handles mkdir and mknod. A folder is a lockspace, and a file is a lock.</summary>
    public async Task<byte[]> CreateAsync(FuseRequest request, CancellationToken cancellation)
    {
        var parent = this[request];
        var isFolder = request.Operation == FuseOperation.MakeFolder;
        var mode = request.ReadUInt32(0) | (isFolder ? LockInode.FolderType : 0);
        // The name follows fuse_mkdir_in, of 8 bytes, or fuse_mknod_in, of 16.
        var name = request.ReadName(isFolder ? 8 : 16);
        // Lockspaces do not nest, and only regular files can stand for locks.
        var isPermitted = isFolder ? parent.Number == RootNumber : (mode & LockInode.TypeMask) == LockInode.FileType;
        if (!isPermitted) throw new FuseError(Errno.NotPermitted);
        if (name.StartsWith('$') || name.Any(char.IsControl)) throw new FuseError(Errno.Invalid);
        if (Encoding.UTF8.GetByteCount(name) > LockLimits.Space) throw new FuseError(Errno.NameTooLong);
        if (_inodes.Count >= LockLimits.OnNode) throw new FuseError(Errno.NoSpace);
        _lastInodeNumber++;
        var inode =
            new LockInode(_lastInodeNumber, name, parent, mode) { User = request.UserId, Group = request.GroupId };
        if (isFolder) await GetLockspaceAsync(inode, cancellation);
        parent.Children[name] = inode;
        _inodes[inode.Number] = inode;
        return inode.EntryReply;
    }

    public async Task<byte[]> RemoveAsync(FuseRequest request)
    {
        var inode = Lookup(request);
        if (inode.Children.Count > 0) throw new FuseError(Errno.NotEmpty);
        var isLockspaceInUse = inode is { Space: not null, OpenCount: > 0 };
        if (isLockspaceInUse) throw new FuseError(Errno.Busy);
        this[request].Children.Remove(inode.Name);
        // Frees the inode now, unless it is still open.
        await AdjustOpenCountAsync(inode, change: 0);
        return [];
    }

    /// <summary>
    /// Adjusts the open count of an inode and of the folders above it. Frees the inode if it has been removed and is no
    /// longer open.
    /// </summary>
    public async Task AdjustOpenCountAsync(LockInode inode, int change)
    {
        for (var each = inode; each is not null; each = each.Parent) each.OpenCount += change;
        if (inode.OpenCount > 0) return;
        var isStillListed = inode.Parent?.Children.GetValueOrDefault(inode.Name) == inode;
        if (isStillListed) return;
        _inodes.Remove(inode.Number);
        // A folder holds its lockspace. A file may hold a lock in mode Null that keeps the lock's value alive.
        var held = (IAsyncDisposable?)inode.Space ?? inode.ValueKeeperLock;
        if (held is not null) await held.DisposeAsync();
    }

    /// <summary>
    /// Sets the mode, user and group from <c>fuse_setattr_in</c>, each only if the first field marks it as valid.
    /// </summary>
    public byte[] SetAttributes(FuseRequest request)
    {
        const uint modeIsValid = 1, userIsValid = 2, groupIsValid = 4;
        const int modeOffset = 68, userOffset = 76, groupOffset = 80;
        var inode = this[request];
        var validFields = request.ReadUInt32(0);
        if ((validFields & modeIsValid) != 0)
            inode.Mode = (inode.Mode & LockInode.TypeMask) | (request.ReadUInt32(modeOffset) & ~LockInode.TypeMask);
        if ((validFields & userIsValid) != 0) inode.User = request.ReadUInt32(userOffset);
        if ((validFields & groupIsValid) != 0) inode.Group = request.ReadUInt32(groupOffset);
        return inode.AttributesReply;
    }

    /// <summary>
    /// Returns a <c>fuse_dirent</c> for each child. The inode number serves as the offset, so removals do not shift
    /// entries.
    /// </summary>
    public byte[] List(FuseRequest request)
    {
        // fuse_read_in has the offset, which here is the number of the last inode listed, and the size of the reply.
        var lastListedInode = request.ReadUInt64(8);
        var maxBytes = request.ReadUInt32(16);
        var reply = new List<byte>();
        var children = this[request].Children.Values.Where(each => each.Number > lastListedInode);
        foreach (var child in children.OrderBy(each => each.Number))
        {
            var name = Encoding.UTF8.GetBytes(child.Name);
            var type = child.Mode >> 12; // The file type bits of the mode are the entry's DT_ value.
            var padding = new byte[-name.Length & 7]; // Entries are aligned to 8 bytes.
            // The fields are the inode number, the offset, the length of the name, the type, and the name.
            byte[] entry = [.. EncodeUInt64s(child.Number, child.Number), .. EncodeUInt32s((uint)name.Length, type),
                .. name, .. padding];
            if (reply.Count + entry.Length > maxBytes) break;
            reply.AddRange(entry);
        }

        return [.. reply];
    }
}
