using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a wrong status about a node outside the view, because the members cannot know what that node does.
/// </summary>
internal static class UnheardNodeExemption
{
    public static Exemption Definition { get; } = new(
        "unheard-node",
        "A node outside the view has power, or has had it since its fencing. Nothing tells the members what it does.");

    /// <summary>Returns whether the exemption applies to a fact that a node's status reports wrongly.</summary>
    public static bool Covers(ITruth truth, StatusAnswer answer) =>
        HasReturnedUnseen(truth, answer) || !FindRelevantAbsentNodes(truth, answer).IsEmpty;

    /// <summary>
    /// Returns whether the answer is about a fenced node whose power or storage was restored without the members
    /// knowing. The members report that node as off, or as lacking storage, until it is a member again.
    /// </summary>
    private static bool HasReturnedUnseen(ITruth truth, StatusAnswer answer) =>
        answer is { Fact: "fenced" or "has_storage", Node: { } node } && answer.Snapshot.Facts.Fenced.Contains(node)
        && truth.Fencing.Entries.Any(each => each.Kind == FencingKind.Restored && each.Target == node);

    /// <summary>
    /// Returns the nodes that are outside the view, have power, and could make the answer wrong. For the fact
    /// <c>member</c>, any such node counts. For another fact about a node, only that node counts. For a fact about a
    /// resource, only the nodes on which the resource is active count.
    /// </summary>
    private static NodeSet FindRelevantAbsentNodes(ITruth truth, StatusAnswer answer)
    {
        var nodes = answer.Absent.Where(truth.HasPower);
        if (answer is { Fact: not "member", Node: { } node }) nodes &= NodeSet.Of(node);
        var isAboutResource = answer.Resource >= 0;
        return isAboutResource ? nodes & truth.ActiveOn(answer.Resource) : nodes;
    }
}
