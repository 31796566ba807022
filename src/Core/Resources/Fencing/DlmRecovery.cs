using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Answers a client's <see cref="AskDlmRecovery"/>: decides whether the kernel's distributed lock manager (DLM) may
/// recover the locks of a node (paper 4.8.2). docs/internals/kernel-dlm.md explains why the rules are safe.
/// </summary>
/// <remarks>
/// The client repeats its request until recovery is allowed. The request names a node, and the incarnation under which
/// that node's <c>dlm_controld</c> ran. It may also ask for the node to be fenced, if that is still a member.
/// </remarks>
internal static class DlmRecovery
{
    public static DlmRecoveryTold AnswerRequest(AskDlmRecovery request, FencingState state, Effects effects)
    {
        var cluster = state.Configuration;
        var refusal = FindRefusal(state);
        // Without a view nothing is known yet. The response then allows no recovery, and the client asks again.
        if (refusal is not null || state.View is not { } view) return new DlmRecoveryTold(refusal ?? "");

        // The response always says whether every node is accounted for: in the view, or known off.
        var isAllKnown = state.IsQuorate && (view.Nodes | state.KnownOff).Contains(cluster.MemberNodes);
        var response = new DlmRecoveryTold(Refusal: "", isAllKnown);

        // The index of the node in question; null if the client asks only about the cluster.
        var nodeIndex = request.Number;
        if (MayRecoverLocks(nodeIndex, request.Incarnation, state)) return response with { MayRecover = true };

        // The locks may not be recovered yet. If the node is lost, the resource manager fences it anyway. But if the
        // node is still a member, the resource manager has no reason to, so the fencing is requested here.
        var matchingMembers = (view.Nodes - state.Self).Where(node => (ulong)node.Index == nodeIndex);
        if (matchingMembers.IsEmpty) return response;
        var target = matchingMembers.Lowest;
        var incarnation = view.IncarnationOf(target);

        // The client must name the incarnation to fence, so that a repeated request cannot hit a node that has
        // restarted since. The client learns the member's current incarnation from the Member field of an earlier
        // response. It sends zero to request no fencing.
        var incarnationToFence = request.Fence;
        var mayFence =
            state.IsQuorate && !cluster.Properties.MaintenanceMode && view.Level >= FeatureLevel.FenceCommands;
        if (incarnationToFence == incarnation && mayFence)
            effects.Send(view.Coordinator, new FenceOrdered(view.Id, target, incarnation, "dlm_controld"));
        return response with { Member = incarnation };
    }

    /// <summary>
    /// Whether the locks of a node's incarnation may be recovered. Recovery needs an "off fact": a record that the
    /// incarnation is known off. A later incarnation alone proves nothing, because the kernel and its locks outlive a
    /// restart of the daemon. Returns false for incarnation zero, which stands for none.
    /// </summary>
    private static bool MayRecoverLocks(ulong? nodeIndex, ulong incarnation, FencingState state)
    {
        if (incarnation == 0 || state.View is not { } view) return false;
        foreach (var fact in state.OffFacts)
        {
            // An off fact covers the incarnation that it names (Life), and all earlier ones.
            var coversIncarnation = (ulong)fact.Node.Index == nodeIndex && fact.Life >= incarnation;
            if (!coversIncarnation) continue;

            // A node that was fenced as a member stays in the view for a moment. Wait until it has left, or
            // dlm_controld would begin a recovery that includes the dead node, and never complete the next one.
            var isOffButStillInView = view.Contains(fact.Node) && state.HasEnded(fact.Node);
            if (!isOffButStillInView) return true;
        }
        return false;
    }

    /// <summary>Returns why the DLM must not run on this node, or null if it may.</summary>
    private static string? FindRefusal(FencingState state)
    {
        var cluster = state.Configuration;
        // A node that left cleanly has released its locks only if the DLM is managed as a resource.
        if (!KernelDlm.IsUsedBy(cluster)) return $"no resource has the agent {KernelDlm.Agent}; add one as a clone";
        if (cluster.RemoteNodes.Contains(state.Self))
            return "the kernel's DLM cannot run on a remote node; ban it here";
        return KernelDlm.ExplainWeakFencing(cluster);
    }
}
