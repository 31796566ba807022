using System.Buffers.Text;
using System.Runtime.InteropServices;
using System.Text;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Native;

/// <summary><c>struct cpg_name</c>: a process group's name in Corosync's C API (CPG). It may hold any bytes.</summary>
[StructLayout(LayoutKind.Sequential)]
internal unsafe struct CpgName
{
    /// <summary>
    /// Ocf's group names are text. A CPG name that cannot be used as such, like the empty name, becomes this prefix
    /// followed by its bytes in Base64.
    /// </summary>
    private const string Base64Prefix = "base64:";

    private uint _length;
    private fixed byte _value[GroupItem.MaxName];

    /// <summary>
    /// Converts a CPG name to the group name used in requests. The empty name is valid, as in Corosync.
    /// </summary>
    public static string Read(CpgName* name)
    {
        Arguments.RequireNotNull(name);
        if (name->_length > GroupItem.MaxName) throw new CsException(CsError.NameTooLong, "a name has 128 bytes");
        return name->_length == 0 ? Base64Prefix : GroupName.Of(new(name->_value, (int)name->_length));
    }

    /// <summary>
    /// Converts a group name to a CPG name. Returns null for a group, created by other clients, that has no CPG
    /// equivalent.
    /// </summary>
    public static CpgName? FromGroupName(string group)
    {
        var isEncoded = group.StartsWith(Base64Prefix, StringComparison.Ordinal)
            && Base64.IsValid(group.AsSpan(Base64Prefix.Length));
        var bytes = isEncoded ? Convert.FromBase64String(group[Base64Prefix.Length..]) : Encoding.UTF8.GetBytes(group);
        var name = new CpgName { _length = (uint)bytes.Length };
        var fits = bytes.AsSpan().TryCopyTo(new(name._value, GroupItem.MaxName));
        if (!fits) return null;

        // The conversion must round-trip, or the CPG name would stand for another group.
        return Read(&name) == group ? name : null;
    }
}

/// <summary><c>cpg_reason_t</c>.</summary>
internal enum CpgReason
{
    Undefined,
    Join,
    Leave,
    NodeDown,
    NodeUp,
    ProcessDown,
}

/// <summary><c>struct cpg_address</c>: identifies a member. Corosync numbers nodes from 1, and Ocf from 0.</summary>
internal readonly record struct CpgAddress(int Node, int Process, CpgReason Reason)
{
    public static CpgAddress FromMember(GroupMember member, CpgReason reason = CpgReason.Undefined) =>
        new(member.Call.Node.Index + 1, member.Process?.Id ?? 0, reason);

    /// <summary>
    /// Sorts addresses as Corosync does. Clients rely on this order to pick the same member on every node.
    /// </summary>
    public static CpgAddress[] Sorted(IEnumerable<CpgAddress> addresses) =>
        [.. addresses.OrderBy(each => each.Node).ThenBy(each => each.Process)];
}

/// <summary>
/// <c>cpg_guarantee_t</c>. Every value below <c>Safe</c> gets agreed order, which satisfies the weaker guarantees too.
/// </summary>
internal enum CpgGuarantee
{
    Unordered = 0,
    Safe = 3,
}

/// <summary><c>cpg_callbacks_t</c>.</summary>
internal readonly record struct CpgFunctions(nint Deliver, nint Change);

/// <summary><c>cpg_model_v1_data_t</c>.</summary>
internal readonly record struct CpgModel(int Version, CpgFunctions Functions, nint RingChange, uint Flags)
{
    public const int V1 = 1;

    /// <summary>The flag that asks for the current view (Corosync's "ring") right after a join.</summary>
    public const uint InitialRing = 1;
}

/// <summary><c>struct iovec</c>.</summary>
internal readonly record struct IoVector(nint Start, nuint Length);
