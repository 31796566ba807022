using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>The demo's cluster in one moment of virtual time, and what has just happened.</summary>
/// <param name="EventKind">The kind of the latest event; null if <c>Description</c> is empty.</param>
internal sealed record DemoFrame(TimeSpan At, IReadOnlyList<DemoNode> Nodes, Happening? EventKind, string Description);

/// <summary>What the demo shows of a node.</summary>
/// <param name="View">The names of the members of its view.</param>
/// <param name="ActiveResources">The resources that are really active on it.</param>
internal sealed record DemoNode(
    string Name, bool HasPower, bool IsUp, bool IsQuorate, bool IsFenced, string View, string ActiveResources)
{
    public string State => this switch
    {
        { IsFenced: true, HasPower: false } => "fenced, off",
        { HasPower: false } => "off",
        { IsUp: false } => "starting",
        { View: "" } => "alone",
        { IsQuorate: true } => "quorate",
        _ => "no quorum",
    };
}
