using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Explains to operators, node by node, why a group may not run. Each call computes a schedule.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Refusals
{
    /// <summary>Explains why the group cannot run on any node.</summary>
    public static string Describe(in Situation situation, ResourceGroup group) =>
        ScheduleExplainer.Explain(situation).ExplainNoNode(group);

    /// <summary>
    /// Explains why a group runs on <paramref name="place"/> although an operator moved it to
    /// <paramref name="wanted"/>.
    /// </summary>
    public static string DescribeMove(in Situation situation, ResourceGroup group, NodeId place, NodeId wanted) =>
        ScheduleExplainer.Explain(situation).ExplainFailedMove(group, place, wanted);

    /// <summary>Explains what keeps the group from the node. Returns null if nothing does.</summary>
    public static string? Reason(in Situation situation, ResourceGroup group, NodeId node) =>
        ScheduleExplainer.Explain(situation).ExplainBan(group, node);
}
