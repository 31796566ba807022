using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// Declares the invariants, workload and coverage probes for messaging in process groups. In the texts below, a message
/// is "said" when a client sends it, and "told" or "heard" when it is delivered.
/// </summary>
public static class MessagingTestbed
{
    /// <summary>
    /// The invariant S5: members of a group receive the same messages in the same order. Members that move on to the
    /// next view together must also have received the same messages in the old view. The checker needs the simulator.
    /// </summary>
    public static Promise GroupOrder { get; } = new(
        "S5",
        "group-order",
        FailureKind.Safety,
        "members that stay together hear the same, in the same order",
        "Two nodes told their clients different things, or in another order, or one left a view with less than those "
        + "that left it with it. Look at how the last order of the view was ended.",
        static truth => truth is IExactTruth exact ? new GroupOrderChecker(exact) : null)
    {
        WhyUnknown = "the reports of the nodes do not name what is said in groups",
    };

    /// <summary>
    /// The invariant S3b: at most one partition has the quorum of a process group, which makes it the group's
    /// "primary". The checker needs the simulator.
    /// </summary>
    public static Promise GroupPrimaries { get; } = new(
        "S3b",
        "group-quorum",
        FailureKind.Safety,
        "at most one partition has the quorum of a group",
        "Members of a group could act in two partitions at once. Look at what each node knew of the last primary.",
        static truth => truth is IServiceTruth exact ? new GroupPrimaryChecker(exact) : null)
    {
        Exemptions = [BeforeLevel3Exemption.Definition, RemovedPrimaryExemption.Definition],
        WhyUnknown = "the reports of the nodes do not name the quorum of groups",
    };

    /// <summary>Registers these invariants with the testbed, along with the events, workload and probes.</summary>
    public static TestbedSlice Slice { get; } = new("messaging")
    {
        Promises = [GroupOrder, GroupPrimaries],
        Observes = [typeof(OrderBegun), typeof(ItemsSent), typeof(ItemDelivered), typeof(GroupPrimaryFormed)],
        Workloads = [WorkloadKind.GroupMember],
        Probes =
        [
            // A message is delivered during normal operation, or while its view is being replaced.
            Probe.Of<ItemDelivered>("messaging: told within its view", item => !item.IsEnding),
            Probe.Of<ItemDelivered>("messaging: told when its view was over", item => item.IsEnding),
            // A new view merges nodes that come from different views, so not all of them came "together".
            Probe.Of<OrderBegun>("messaging: partitions meet", begun => begun.Together != begun.View.Nodes),
            Probe.Of<GroupPrimaryFormed>("group quorum: a primary is formed", _ => true),
            // Dynamic voting has let the group's quorum shrink to a single node.
            Probe.Of<GroupPrimaryFormed>(
                "group quorum: fewer than half of the first voters", formed => formed.Primary.Nodes.Count == 1),
        ],
        Facts = LiveFacts.Messaging,
    };
}
