using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Answers a client's <see cref="AskDlmRecovery"/>: decides whether the kernel's distributed lock manager (DLM) may
/// recover the locks of a node (paper 4.8.2). docs/internals/kernel-dlm.md explains why the rules are safe.
/// </summary>
internal static class DlmRecovery
{
    public static DlmRecoveryTold AnswerRequest(AskDlmRecovery request, FencingState state, Effects effects)
    {
        var cluster = state.Configuration;
        var refusal = FindRefusal(state);
        if (refusal is not null || state.View is not { } view) return new DlmRecoveryTold(refusal ?? "");

        var isAllKnown = state.IsQuorate && (view.Nodes | state.KnownOff).Contains(cluster.MemberNodes);
        var response = new DlmRecoveryTold(Refusal: "", isAllKnown);
        // Recovery needs a record that the incarnation is off. A later incarnation alone proves nothing, because the
        // kernel outlives a restart of the daemon. A fenced node must also have left the view, or dlm_controld would
        // begin a recovery with it, and never complete the next.
        var mayRecover = request.Incarnation > 0 && state.OffFacts.Any(fact =>
            (ulong)fact.Node.Index == request.Number && fact.Life >= request.Incarnation
            && !(view.Contains(fact.Node) && state.HasEnded(fact.Node)));
        if (mayRecover) return response with { MayRecover = true };

        // The resource manager fences a lost node, with its delays and limits. It has no reason to fence a member, so
        // that is requested here.
        var matchingMembers = (view.Nodes - state.Self).Where(node => (ulong)node.Index == request.Number);
        if (matchingMembers.IsEmpty) return response;
        var target = matchingMembers.Lowest;
        var incarnation = view.IncarnationOf(target);
        var mayFence =
            state.IsQuorate && !cluster.Properties.MaintenanceMode && view.Level >= FeatureLevel.FenceCommands;
        if (request.Fence == incarnation && mayFence)
            effects.Send(view.Coordinator, new FenceOrdered(view.Id, target, incarnation, "dlm_controld"));
        return response with { Member = incarnation };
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
