using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// May the kernel's DLM recover the locks of a node? Answered at once, and repeated by the client until it may.
/// </summary>
/// <param name="Number">That of the node. Absent: the answer is only about the cluster.</param>
/// <param name="Incarnation">That under which its <c>dlm_controld</c> ran.</param>
/// <param name="Fence">The incarnation to fence if it is a member, for as long as this is repeated; else zero.</param>
[Wire(5, 19), Since(4)]
internal sealed partial record AskDlmRecovery(ulong? Number = null, ulong Incarnation = 0, ulong Fence = 0)
    : ClientRequest
{
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    public override ClientAccess Needs => ClientAccess.Administer;
}

/// <summary>The answer to an <see cref="AskDlmRecovery"/>.</summary>
/// <param name="Refusal">Why the DLM must not run in this cluster; empty if it may.</param>
/// <param name="IsAllKnown">This node has quorum, and each node is a member or known to be off.</param>
/// <param name="MayRecover">The kernel that ran that incarnation holds no locks any more.</param>
/// <param name="Member">The incarnation with which the node is a member now; else zero.</param>
[Wire(5, 20), Since(4)]
internal sealed partial record DlmRecoveryTold(
    [Max(WireBounds.Text)] string Refusal, bool IsAllKnown = false, bool MayRecover = false, ulong Member = 0)
    : ClientAnswer;
