using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Derives the facts that a condition can test, such as <c>members</c> or <c>running(web)</c>, from the basic
/// observations in <see cref="IFacts"/>. So each fact means the same in the simulator and on real nodes. Resources are
/// identified by their indices.
/// </summary>
public static class ClusterFacts
{
    /// <summary>
    /// Returns the members of the view that all quorate nodes share. If no node is quorate, uses the view that all
    /// running nodes share. Returns an empty set if the views differ.
    /// </summary>
    public static NodeSet Members(this IFacts facts)
    {
        var isAnyQuorate = false;
        foreach (var node in facts.Nodes - facts.RemoteNodes) isAnyQuorate |= facts.Quorate(node);
        View? commonView = null;
        // Compare the views of the quorate nodes or, if there are none, of the running nodes.
        foreach (var node in facts.Nodes - facts.RemoteNodes)
        {
            var isRelevant = isAnyQuorate ? facts.Quorate(node) : facts.IsUp(node);
            if (!isRelevant) continue;
            if (facts.ViewOf(node) is not { } view) return NodeSet.Empty;
            if (commonView is not null && commonView.Id != view.Id) return NodeSet.Empty;
            commonView = view;
        }

        return commonView?.Nodes ?? NodeSet.Empty;
    }

    /// <summary>Returns whether all running nodes have the same view, and are members of it.</summary>
    public static bool Agreed(this IFacts facts)
    {
        View? commonView = null;
        foreach (var node in facts.Nodes - facts.RemoteNodes)
        {
            if (!facts.IsUp(node)) continue;
            if (facts.ViewOf(node) is not { } view || !view.Contains(node)) return false;
            if (commonView is not null && commonView.Id != view.Id) return false;
            commonView = view;
        }

        return commonView is not null;
    }

    /// <summary>Returns whether all these nodes have the same view, which consists of exactly these nodes.</summary>
    /// <param name="besides">Further nodes that may also be in the view, and are ignored.</param>
    public static bool HaveOneView(this IFacts facts, NodeSet nodes, NodeSet besides = default)
    {
        var members = nodes - facts.RemoteNodes;
        var firstView = members.IsEmpty ? null : facts.ViewOf(members.Lowest);
        if (firstView is null) return false;
        var nodesInView = firstView.Nodes | firstView.Remotes;
        if (nodesInView - besides != nodes) return false;
        foreach (var node in nodes)
        {
            // A remote node has no view of its own. It is quorate while it is attached.
            var sharesView = members.Contains(node) ? facts.ViewOf(node)?.Id == firstView.Id : facts.Quorate(node);
            if (!sharesView) return false;
        }

        return true;
    }

    /// <summary>Returns the coordinators of the quorate views. More than one means a split brain.</summary>
    public static NodeSet Coordinators(this IFacts facts)
    {
        var coordinators = NodeSet.Empty;
        foreach (var node in facts.Nodes)
        {
            if (facts.Quorate(node) && facts.ViewOf(node) is { } view) coordinators += view.Coordinator;
        }

        return coordinators;
    }

    /// <summary>The nodes on which any of these resources is active.</summary>
    public static NodeSet ActiveOn(this IFacts facts, ReadOnlySpan<int> resources)
    {
        var nodes = NodeSet.Empty;
        foreach (var resource in resources) nodes |= facts.ActiveOn(resource);
        return nodes;
    }

    /// <summary>The nodes on which any of these resources is promoted.</summary>
    public static NodeSet PromotedOn(this IFacts facts, ReadOnlySpan<int> resources)
    {
        var nodes = NodeSet.Empty;
        foreach (var resource in resources) nodes |= facts.PromotedOn(resource);
        return nodes;
    }

    /// <summary>Returns whether all these resources are active on one and the same node, and nowhere else.</summary>
    public static bool Running(this IFacts facts, ReadOnlySpan<int> resources)
    {
        foreach (var resource in resources)
            if (facts.ActiveOn(resource).IsEmpty)
                return false;
        return facts.ActiveOn(resources).Count == 1;
    }

    /// <summary>Counts how many of these resources are active on a node. Null stands for all resources.</summary>
    public static int CountActiveOn(this IFacts facts, NodeId node, int[]? resources)
    {
        var count = 0;
        var resourceCount = resources?.Length ?? facts.ResourceCount;
        for (var i = 0; i < resourceCount; i++)
        {
            var resource = resources is null ? i : resources[i];
            if (facts.ActiveOn(resource).Contains(node)) count++;
        }

        return count;
    }
}
