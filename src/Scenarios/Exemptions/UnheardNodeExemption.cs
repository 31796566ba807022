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

    public static bool Covers(ITruth truth, StatusAnswer answer) =>
        HasReturnedUnseen(truth, answer) || !FindRelevantAbsentNodes(truth, answer).IsEmpty;

    /// <summary>
    /// Returns whether a fenced node was restored without the members knowing. It counts as off, or as lacking storage,
    /// until it is a member again.
    /// </summary>
    private static bool HasReturnedUnseen(ITruth truth, StatusAnswer answer) =>
        answer is { Fact: "fenced" or "has_storage", Node: { } node } && answer.Snapshot.Facts.Fenced.Contains(node)
        && truth.Fencing.Entries.Any(each => each.Kind == FencingKind.Restored && each.Target == node);

    /// <summary>
    /// Returns the absent, powered nodes on which the answer depends. <c>member</c> depends on all nodes, and any other
    /// fact about a node only on that node.
    /// </summary>
    private static NodeSet FindRelevantAbsentNodes(ITruth truth, StatusAnswer answer)
    {
        var nodes = answer.Absent.Where(truth.HasPower);
        if (answer is { Fact: not "member", Node: { } node }) nodes &= NodeSet.Of(node);
        return answer.Resource >= 0 ? nodes & truth.ActiveOn(answer.Resource) : nodes;
    }
}
