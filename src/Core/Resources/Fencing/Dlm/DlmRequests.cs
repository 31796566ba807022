using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Asks whether the kernel's distributed lock manager (DLM) may recover the locks of a node, and optionally has that
/// node fenced. The request is answered at once, and the client repeats it until recovery is allowed.
/// </summary>
/// <param name="Number">The node's number. If null, the answer is only about the cluster.</param>
/// <param name="Incarnation">The incarnation under which the node's <c>dlm_controld</c> ran.</param>
/// <param name="Fence">
/// The incarnation of that node to fence; zero requests no fencing. The node is fenced only if it is a member, and the
/// demand lasts for as long as the request is repeated.
/// </param>
[Wire(5, 19), Since(4)]
internal sealed partial record AskDlmRecovery(ulong? Number = null, ulong Incarnation = 0, ulong Fence = 0)
    : ClientRequest
{
    /// <summary>How often the client repeats the request.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    public override ClientAccess Needs => ClientAccess.Administer;
}

/// <summary>The answer to an <see cref="AskDlmRecovery"/>.</summary>
/// <param name="Refusal">Why the DLM must not run in this cluster; empty if it may.</param>
/// <param name="IsAllKnown">This node has quorum, and each node is a member or known to be off.</param>
/// <param name="MayRecover">The kernel that ran the incarnation in the request holds no locks any more.</param>
/// <param name="Member">The number of the node's current incarnation if it is a member, and otherwise zero.</param>
[Wire(5, 20), Since(4)]
internal sealed partial record DlmRecoveryTold(
    [Max(WireBounds.Text)] string Refusal, bool IsAllKnown = false, bool MayRecover = false, ulong Member = 0)
    : ClientAnswer;
