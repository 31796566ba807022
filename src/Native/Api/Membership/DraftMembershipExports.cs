using System.Runtime.InteropServices;
using Ocf.Client;

namespace Ocf.Native;

/// <summary>The C functions of <c>ocf/oc_membership.h</c>, the membership API of the OCF draft standard.</summary>
/// <remarks>
/// Most functions read one field of a membership event, which the caller passes as <c>data</c> and <c>size</c>. The
/// event is a <see cref="MembershipBody"/>, followed by the ids of the nodes that have joined, have gone, and have
/// stayed ("constant"). <c>Posix.Call</c> and <c>Posix.Run</c> turn an exception into <c>errno</c> and the result -1.
/// </remarks>
internal static unsafe class DraftMembershipExports
{
    [UnmanagedCallersOnly(EntryPoint = "oc_cmp_node_id")]
    public static int CompareNodes(DraftId* left, DraftId* right) => AsBytes(left).SequenceCompareTo(AsBytes(right));

    /// <summary>
    /// Orders two views by their numbers (<c>Instance</c>): -1, 0 or 1. Returns 2 for different views with the same
    /// number.
    /// </summary>
    /// <remarks>
    /// The structs are passed by value. That works through the stub that forwards calls to this library, because the
    /// stub passes on six stack words, which on x86-64 is exactly the size of the two structs.
    /// </remarks>
    [UnmanagedCallersOnly(EntryPoint = "oc_cmp_uniqueid")]
    public static int CompareViews(DraftViewId left, DraftViewId right)
    {
        if (left.Instance != right.Instance) return Math.Sign(left.Instance.CompareTo(right.Instance));
        return left == right ? 0 : 2;
    }

    [UnmanagedCallersOnly(EntryPoint = "oc_localnodeid")]
    public static int LocalNode(DraftId* localId, void* handle) => CallNode(() =>
    {
        Arguments.RequireNotNull(localId);
        if (handle is not null) throw new ErrnoException(Errno.EINVAL, "the cluster handle must be NULL");
        using var session = new Session(socket: null);
        *localId = DraftId.Create(MembershipExports.ReadCurrentView(session, Session.ConnectTimeout).Local);
    });

    /// <summary>Returns whether the event lists the full membership or only the changes.</summary>
    [UnmanagedCallersOnly(EntryPoint = "oc_member_etype")]
    public static int Detail(void* data, nuint size)
    {
        var detail = Posix.Call(() => (int)MembershipBody.Decode(data, size).Detail);
        // This function reports a failure as None, and not as -1.
        return Math.Max((int)MembershipDetail.None, detail);
    }

    [UnmanagedCallersOnly(EntryPoint = "ocf_member_event")]
    public static int Event(void* data, nuint size) => Posix.Call(() => MembershipBody.Decode(data, size).Event);

    [UnmanagedCallersOnly(EntryPoint = "oc_member_uniqueid")]
    public static int UniqueId(void* data, nuint size, DraftViewId* id) => Posix.Run(() =>
    {
        Arguments.RequireNotNull(id);
        *id = MembershipBody.Decode(data, size).View;
    });

    [UnmanagedCallersOnly(EntryPoint = "oc_member_n_nodesjoined")]
    public static int CountJoined(void* data, nuint size) => Posix.Call(() => MembershipBody.Decode(data, size).Joined);

    [UnmanagedCallersOnly(EntryPoint = "oc_member_n_nodesgone")]
    public static int CountGone(void* data, nuint size) => Posix.Call(() => MembershipBody.Decode(data, size).Gone);

    [UnmanagedCallersOnly(EntryPoint = "oc_member_n_nodesconst")]
    public static int CountConstant(void* data, nuint size) =>
        Posix.Call(() => RequireFullDetail(MembershipBody.Decode(data, size)).Constant);

    [UnmanagedCallersOnly(EntryPoint = "oc_member_nodesjoined")]
    public static DraftId* Joined(void* data, nuint size) => GetNodeIds(data, size, _ => 0);

    [UnmanagedCallersOnly(EntryPoint = "oc_member_nodesgone")]
    public static DraftId* Gone(void* data, nuint size) => GetNodeIds(data, size, body => body.Joined);

    [UnmanagedCallersOnly(EntryPoint = "oc_member_nodesconst")]
    public static DraftId* Constant(void* data, nuint size) =>
        GetNodeIds(data, size, body => RequireFullDetail(body).Joined + body.Gone);

    /// <summary>Runs a call, and reports a lost node as EL2HLT, as the OCF draft specifies.</summary>
    public static int CallNode(Action call) => Posix.Run(() =>
    {
        try
        {
            call();
        }
        catch (Exception fault) when (fault is NodeUnavailableException or ErrnoException { Errno: Errno.ENOTCONN })
        {
            throw new ErrnoException(Errno.EL2HLT, fault.Message);
        }
    });

    private static ReadOnlySpan<byte> AsBytes(DraftId* id) => new(id, id is null ? 0 : sizeof(DraftId));

    /// <summary>
    /// Returns a pointer into the node ids that follow the event's body, or null on an error. The ids are those of the
    /// joined, gone and constant nodes, in that order.
    /// </summary>
    private static DraftId* GetNodeIds(void* data, nuint size, Func<MembershipBody, int> getFirstIndex)
    {
        var index = Posix.Call(() => getFirstIndex(MembershipBody.Decode(data, size)));
        if (index < 0) return null;
        var ids = (DraftId*)((MembershipBody*)data + 1);
        return ids + index;
    }

    private static MembershipBody RequireFullDetail(MembershipBody body) => body.Detail == MembershipDetail.Full
        ? body
        : throw new ErrnoException(Errno.ENOSYS, "the event is incremental; request OC_FULL_MEMBERSHIP");
}
