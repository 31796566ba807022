using System.Runtime.CompilerServices;
using static Ocf.Native.CorosyncImports;

namespace Ocf.Native;

/// <summary>
/// Provides membership and process groups from a running Corosync. Its own cmap connection reads the names of nodes.
/// </summary>
internal sealed class CorosyncStack : CorosyncConnection, IClusterStack
{
    /// <summary>The address that selects Corosync when it is given instead of a socket path.</summary>
    public const string Address = "corosync:";

    /// <summary>Waits until the connection is up, by running an empty call on its thread.</summary>
    public Task<bool> AwaitConnectedAsync(CancellationToken cancellation) => CallAsync(() => true, cancellation);

    public async IAsyncEnumerable<NodeView> WatchAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        await foreach (var view in CorosyncViewReader.ReadAsync(cancellation))
            yield return await CallAsync(() => WithNodeNames(view), cancellation);
    }

    public IAsyncEnumerable<bool> WatchQuorumAsync(CancellationToken cancellation) =>
        CorosyncViewReader.ReadAsync(cancellation).Select(view => view.IsQuorate);

    public Task RunMemberAsync(
        string name, bool isPrimaryOnly, IGroupListener listener, CancellationToken cancellation) => isPrimaryOnly
        ? throw new ErrnoException(Errno.ENOTSUP, "corosync: groups have no quorum; omit OCF_GROUP_PRIMARY_ONLY")
        : new CorosyncMember(name, listener).RunAsync(cancellation);

    protected override int Initialize(out ulong handle)
    {
        Load();
        return CmapInitialize(out handle);
    }

    protected override int GetFd(out int fd) => CmapFdGet(Handle, out fd);

    protected override int Dispatch() => CmapDispatch(Handle, DispatchOne);

    protected override void Close() => CmapFinalize(Handle);

    /// <summary>Fills in the local node's id and the members' names from Corosync's configuration map.</summary>
    private NodeView WithNodeNames(NodeView view)
    {
        ThrowOnError(CmapGetUint32(Handle, "runtime.votequorum.this_node_id", out var localNodeId));
        var names = new Dictionary<uint, string>();
        for (var i = 0; ; i++)
        {
            // A node without a name goes by its address. The list ends at the first index that has neither.
            var name = ReadString($"nodelist.node.{i}.name") ?? ReadString($"nodelist.node.{i}.ring0_addr");
            if (name is null) break;
            if (CmapGetUint32(Handle, $"nodelist.node.{i}.nodeid", out var id) == Ok) names[id] = name;
        }

        var members = view.Members.Select(node => node with { Name = names.GetValueOrDefault(node.Id, node.Name) });
        return view with { Local = localNodeId, Members = [.. members] };
    }

    /// <summary>Reads a string from the configuration map. Returns null if the key does not exist.</summary>
    private string? ReadString(string key)
    {
        var result = CmapGetString(Handle, key, out var text);
        if (result != NotExist) ThrowOnError(result);
        return text;
    }
}
