using System.Net;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;

namespace Ocf.Native;

/// <summary><c>corosync_cfg_node_address_t</c>.</summary>
[StructLayout(LayoutKind.Sequential)]
internal unsafe struct CfgAddress
{
    private const int MaxLength = 28;

    private readonly int _length;
    private fixed byte _address[MaxLength];

    public CfgAddress(IPAddress address)
    {
        var native = new IPEndPoint(address, 0).Serialize();
        _length = native.Size;
        fixed (byte* target = _address) native.Buffer.Span[.._length].CopyTo(new(target, MaxLength));
    }
}

/// <summary><c>struct corosync_knet_link_status_v1</c>.</summary>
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
        fixed (byte* target = _source) Encoding.UTF8.GetBytes(source, new(target, HostLength - 1));
        fixed (byte* target = _destination) Encoding.UTF8.GetBytes(destination, new(target, HostLength - 1));
    }
}

/// <summary><c>struct corosync_cfg_node_status_v1</c>.</summary>
[StructLayout(LayoutKind.Explicit)]
internal struct CfgNodeStatus
{
    [FieldOffset(0)] public int Version;
    [FieldOffset(4)] public uint Id;
    [FieldOffset(8)] public bool IsReachable;
    [FieldOffset(16)] public InlineArray8<CfgLink> Links;
}
