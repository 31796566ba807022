using System.Text;
using Ocf.Client;
using Ocf.Locks;
using static Ocf.LockFiles.FuseSession;

namespace Ocf.LockFiles;

/// <summary>
/// The folders and files of a mount. They exist on this node only: files with the same path on several nodes stand for
/// the same lock.
/// </summary>
internal sealed class LockTree(ClusterLocks locks)
{
    private const ulong Root = 1;
    private const uint RootMode = LockInode.Folder | 0b111_101_101; // rwxr-xr-x

    private readonly Dictionary<ulong, LockInode> _inodes =
        new() { [Root] = new LockInode(Root, name: "", parent: null, RootMode) };
    private ulong _last = Root;

    public LockInode this[FuseRequest request] =>
        _inodes.GetValueOrDefault(request.Inode) ?? throw new FuseError(Errno.NoEntry);

    public LockInode Lookup(FuseRequest request) =>
        this[request].Children.GetValueOrDefault(request.Name(0)) ?? throw new FuseError(Errno.NoEntry);

    /// <summary>Returns the lockspace of a folder, reopening it if the connection to the node was lost.</summary>
    public async Task<LockScope> SpaceOfAsync(LockInode? folder, CancellationToken signal)
    {
        if (folder?.Parent is null) return locks;
        if (folder.Space is { Lost.IsCancellationRequested: false } open) return open;
        var space = await locks.TryOpenSpaceAsync(folder.Name, cancellation: signal)
            ?? await locks.OpenSpaceAsync(folder.Name, cancellation: signal);
        // Another request may have opened the lockspace during the awaits above.
        if (folder.Space is not { Lost.IsCancellationRequested: false } faster)
        {
            folder.Space = space;
            return space;
        }

        await space.DisposeAsync();
        return faster;
    }

    public async Task<byte[]> MakeAsync(FuseRequest request, CancellationToken signal)
    {
        var parent = this[request];
        var isFolder = request.Operation == FuseOperation.MakeFolder;
        var mode = request.Word(0) | (isFolder ? LockInode.Folder : 0);
        // The name follows fuse_mkdir_in, of 8 bytes, or fuse_mknod_in, of 16.
        var name = request.Name(isFolder ? 8 : 16);
        // Lockspaces do not nest, and only regular files can stand for locks.
        var isPermitted = isFolder ? parent.Number == Root : (mode & LockInode.TypeBits) == LockInode.File;
        if (!isPermitted) throw new FuseError(Errno.NotPermitted);
        if (name.StartsWith('$') || name.Any(char.IsControl)) throw new FuseError(Errno.Invalid);
        if (Encoding.UTF8.GetByteCount(name) > LockLimits.Space) throw new FuseError(Errno.NameTooLong);
        if (_inodes.Count >= LockLimits.OnNode) throw new FuseError(Errno.NoSpace);
        _last++;
        var inode = new LockInode(_last, name, parent, mode) { User = request.User, Group = request.Group };
        if (isFolder) await SpaceOfAsync(inode, signal);
        parent.Children[name] = inode;
        _inodes[inode.Number] = inode;
        return inode.Entry;
    }

    public async Task<byte[]> RemoveAsync(FuseRequest request)
    {
        var inode = Lookup(request);
        if (inode.Children.Count > 0) throw new FuseError(Errno.NotEmpty);
        if (inode is { Space: not null, Opens: > 0 }) throw new FuseError(Errno.Busy);
        this[request].Children.Remove(inode.Name);
        // Frees the inode now, unless it is still open.
        await CountOpensAsync(inode, change: 0);
        return [];
    }

    /// <summary>Adjusts the open counts, and frees an inode that has been removed and is no longer open.</summary>
    public async Task CountOpensAsync(LockInode inode, int change)
    {
        for (var each = inode; each is not null; each = each.Parent) each.Opens += change;
        if (inode.Opens > 0) return;
        var isStillListed = inode.Parent?.Children.GetValueOrDefault(inode.Name) == inode;
        if (isStillListed) return;
        _inodes.Remove(inode.Number);
        var held = (IAsyncDisposable?)inode.Space ?? inode.Keeper;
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
        var given = request.Word(0);
        if ((given & modeIsValid) != 0)
            inode.Mode = (inode.Mode & LockInode.TypeBits) | (request.Word(modeOffset) & ~LockInode.TypeBits);
        if ((given & userIsValid) != 0) inode.User = request.Word(userOffset);
        if ((given & groupIsValid) != 0) inode.Group = request.Word(groupOffset);
        return inode.Status;
    }

    /// <summary>
    /// Returns a <c>fuse_dirent</c> for each child. The inode number serves as the offset, so removals do not shift
    /// entries.
    /// </summary>
    public byte[] List(FuseRequest request)
    {
        var after = request.Long(8);
        var room = request.Word(16);
        var all = new List<byte>();
        var children = this[request].Children.Values.Where(each => each.Number > after);
        foreach (var child in children.OrderBy(each => each.Number))
        {
            var name = Encoding.UTF8.GetBytes(child.Name);
            var type = child.Mode >> 12; // The file type bits of the mode are the entry's DT_ value.
            var padding = new byte[-name.Length & 7]; // Entries are aligned to 8 bytes.
            byte[] one = [.. Longs(child.Number, child.Number), .. Words((uint)name.Length, type), .. name, .. padding];
            if (all.Count + one.Length > room) break;
            all.AddRange(one);
        }

        return [.. all];
    }
}
