using System.Net;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;

namespace Ocf.Native;

/// <summary>
/// The layout of Corosync's <c>corosync_cfg_node_address_t</c>: a node's address as a <c>sockaddr</c>, with its length.
/// </summary>
[StructLayout(LayoutKind.Sequential)]
internal unsafe struct CfgAddress
{
    private const int MaxLength = 28; // sizeof(struct sockaddr_in6)

    private readonly int _length;
    private fixed byte _address[MaxLength];

    public CfgAddress(IPAddress address)
    {
        var native = new IPEndPoint(address, 0).Serialize();
        _length = native.Size;
        fixed (byte* target = _address) native.Buffer.Span[.._length].CopyTo(new(target, MaxLength));
    }
}

/// <summary>
/// The layout of Corosync's <c>struct corosync_knet_link_status_v1</c>: the state of one network link to a node. The
/// fields are read only by the C caller.
/// </summary>
[StructLayout(LayoutKind.Explicit)]
internal unsafe struct CfgLink
{
    private const int HostLength = 256;

    [FieldOffset(0)] private readonly bool _isEnabled;
    [FieldOffset(1)] private readonly bool _isConnected;
    [FieldOffset(8)] private fixed byte _source[HostLength];
    [FieldOffset(8 + HostLength)] private fixed byte _destination[HostLength];

    public CfgLink(bool isConnected, string source, string destination)
    {
        this = default;
        _isEnabled = true;
        _isConnected = isConnected;
        // Leave the last byte of each buffer zero, so that the C string is terminated.
        fixed (byte* target = _source) Encoding.UTF8.GetBytes(source, new(target, HostLength - 1));
        fixed (byte* target = _destination) Encoding.UTF8.GetBytes(destination, new(target, HostLength - 1));
    }
}

/// <summary>The layout of Corosync's <c>struct corosync_cfg_node_status_v1</c>: a node and its links.</summary>
[StructLayout(LayoutKind.Explicit)]
internal struct CfgNodeStatus
{
    [FieldOffset(0)] public int Version;
    [FieldOffset(4)] public uint Id;
    [FieldOffset(8)] public bool IsReachable;
    [FieldOffset(16)] public InlineArray8<CfgLink> Links;
}
