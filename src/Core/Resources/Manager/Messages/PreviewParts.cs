using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>One step in a preview, which shows an operator what a command would make the cluster do.</summary>
/// <param name="Action">
/// An agent's action, such as <c>start</c>, or one of these, which have no resource: <c>fence</c>, <c>stop node</c>,
/// <c>restart node</c>, <c>reset node</c> and <c>detach node</c>. An action such as <c>later start</c> follows after
/// <c>shutdown-lock-limit</c>, unless the node that has left is back by then.
/// </param>
[Wire]
public sealed partial record PreviewStep(
    [Max(WireBounds.Id)] string Action, [Max(WireBounds.Id)] string Resource, [Max(MemberTold.MaxName)] string Node)
{
    internal const string Fence = "fence";
    internal const string StopNode = "stop node";
    internal const string RestartNode = "restart node";
    internal const string ResetNode = "reset node";
    internal const string DetachNode = "detach node";

    /// <summary>The prefix of an action that follows only after <c>shutdown-lock-limit</c>.</summary>
    internal const string Later = "later ";

    /// <summary>Only in the answer to <see cref="PreviewStop"/>.</summary>
    internal const string LeaveRunning = "leave running";

    /// <summary>Converts a planned action into a step, replacing its indices with names.</summary>
    public static PreviewStep Of(PlannedAction step, ClusterConfiguration cluster) =>
        new(step.Action.Word(), cluster.Resources[step.Resource].Id, cluster.NameOf(step.Node));

    public override string ToString() => Resource == "" ? $"{Action} {Node}" : $"{Action} {Resource} on {Node}";
}

/// <summary>An effect of a previewed command that its steps do not show, such as a loss of quorum.</summary>
/// <param name="Kind">One of quorum, outage, fencing, site, clients, data, election and node.</param>
/// <param name="Text">A phrase for the operator that completes the sentence "the cluster would".</param>
/// <param name="IsHarmful">
/// The consequence is known to interrupt a service or a client, so <c>ocf</c> asks or warns first.
/// </param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Consequence([Max(20)] string Kind, [Max(1000)] string Text, bool IsHarmful)
{
    internal const string Quorum = "quorum";
    internal const string Outage = "outage";
    internal const string Node = "node";
    internal const string Site = "site";
    internal const string Clients = "clients";
    internal const string Election = "election";
}

/// <summary>
/// Lists the members that can reach the witness. The coordinator sends it to a member that gathers reports.
/// </summary>
[Wire(7, 39), Since(FeatureLevel.SharedClaimants)]
internal sealed partial record WitnessClaimants(ViewId View, NodeSet Nodes) : Message
{
    public override Channel Channel => Channel.Reliable;
}
