using System.Runtime.InteropServices;
using System.Text;
using Ocf.Client;
using static Ocf.Native.CorosyncImports;

namespace Ocf.Native;

/// <summary>
/// A member of one of Corosync's closed process groups (CPG). Names and messages are passed on unchanged.
/// </summary>
internal sealed class CorosyncMember(string name, IGroupListener listener) : CorosyncConnection
{
    // CPG_TYPE_AGREED and CPG_MAX_NAME_LENGTH.
    private const int AgreedOrder = 2, MaxNameLength = 128;

    // CPG_REASON_LEAVE and CPG_REASON_PROCDOWN.
    private const uint ReasonLeave = 2, ReasonProcessDown = 5;

    private uint _localNodeId;
    private bool _hasJoined;

    public async Task RunAsync(CancellationToken cancellation)
    {
        Start(cancellation);
        listener.OnConnected(SendAsync);
        await RetryAsync(() => CpgLocalGet(Handle, out _localNodeId), cancellation);
        await RetryAsync(Join, cancellation);
        await Ended;
    }

    protected override unsafe int Initialize(out ulong handle)
    {
        // The fields of cpg_callbacks_t.
        var callbacks = stackalloc void*[]
        {
            (delegate* unmanaged<ulong, void*, uint, int, byte*, nint, void>)&OnMessage,
            (delegate* unmanaged<ulong, void*, Address*, nint, Address*, nint, Address*, nint, void>)&OnMembers,
        };
        return CpgInitialize(out handle, callbacks);
    }

    protected override int GetFd(out int fd) => CpgFdGet(Handle, out fd);

    protected override int Dispatch() => CpgDispatch(Handle, DispatchOne);

    /// <summary>
    /// Leaves the group and closes the handle. If a busy daemon refuses the leave, the others see the member die
    /// instead.
    /// </summary>
    protected override void Close()
    {
        if (_hasJoined) CpgLeave(Handle, EncodeName());
        CpgFinalize(Handle);
    }

    // Corosync's two callbacks. They must be static, so they find their instance through Current: the connection that
    // owns the calling thread.
    [UnmanagedCallersOnly]
    private static unsafe void OnMessage(ulong handle, void* group, uint node, int pid, byte* content, nint length) =>
        (Current as CorosyncMember)?.Deliver(new(node, pid, Reason: 0), new Span<byte>(content, (int)length).ToArray());

    [UnmanagedCallersOnly]
    private static unsafe void OnMembers(
        ulong handle, void* group, Address* members, nint count, Address* left, nint leftCount, Address* joined,
        nint joinedCount) => (Current as CorosyncMember)?.ReportMembers(
        new(members, (int)count), new(joined, (int)joinedCount), new(left, (int)leftCount));

    private void Deliver(Address sender, byte[] content) => listener.OnMessage(ToPeer(sender), content);

    private void ReportMembers(Span<Address> members, Span<Address> joined, Span<Address> left) => listener.OnMembers(
        [.. members.ToArray().Select(ToPeer)],
        [.. joined.ToArray().Select(ToPeer)],
        [.. left.ToArray().Select(address => ToPeer(address).WithDepartureReason(TranslateReason(address.Reason)))]);

    private static GoneBecause TranslateReason(uint reason) => reason switch
    {
        ReasonLeave => GoneBecause.Left,
        ReasonProcessDown => GoneBecause.Died,
        _ => GoneBecause.NodeLost,
    };

    private GroupPeer ToPeer(Address address)
    {
        var isSelf = address.Node == _localNodeId && address.Pid == Environment.ProcessId;
        return new(address.Node, address.Pid, Instance: 0, IsSelf: isSelf ? 1 : 0);
    }

    private int Join()
    {
        var result = CpgJoin(Handle, EncodeName());
        _hasJoined = result == Ok;
        return result;
    }

    private Task SendAsync(byte[] content, GroupSend delivery, CancellationToken cancellation) =>
        delivery == GroupSend.Agreed
            ? RetryAsync(() => Multicast(content), cancellation)
            : throw new ErrnoException(
                Errno.ENOTSUP, "corosync: safe delivery is not implemented; omit OCF_GROUP_SAFE");

    private unsafe int Multicast(byte[] content)
    {
        // The address and the length together form one struct iovec.
        fixed (byte* bytes = content) return CpgMcastJoined(
            Handle, AgreedOrder, [(nint)bytes, content.Length], count: 1);
    }

    /// <summary>Encodes the group's name as a <c>struct cpg_name</c>: its length, and then its bytes.</summary>
    private byte[] EncodeName()
    {
        var bytes = new byte[sizeof(int) + MaxNameLength];
        var nameLength = Encoding.UTF8.GetBytes(name, bytes.AsSpan(sizeof(int)));
        MemoryMarshal.Write(bytes, in nameLength);
        return bytes;
    }

    /// <summary><c>struct cpg_address</c>.</summary>
    private readonly record struct Address(uint Node, int Pid, uint Reason);
}
