using System.Runtime.CompilerServices;
using Ocf.Configuration;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>The stop or the demotion of the resource with that index.</summary>
internal readonly record struct StopStep(int Resource, bool IsDemotion = false)
{
    /// <summary>A dense index for tables, with two entries for each resource.</summary>
    public int Index => 2 * Resource + (IsDemotion ? 1 : 0);
}

/// <summary>An ordering between two steps: the first must finish before the second begins.</summary>
/// <param name="IsMandatory">If false, the edge applies only when both steps are due anyway.</param>
internal readonly record struct StopEdge(StopStep First, StopStep Then, bool IsMandatory);

/// <summary>
/// The graph of which stops and demotions precede which, derived from a configuration's groups and order constraints.
/// </summary>
internal sealed class StopOrder
{
    private static readonly ConditionalWeakTable<ClusterConfiguration, StopOrder> Cache = [];

    private readonly ClusterConfiguration _cluster;
    private readonly ILookup<int, StopEdge> _incomingEdges;

    private StopOrder(ClusterConfiguration cluster)
    {
        _cluster = cluster;
        Edges = [.. cluster.Groups.SelectMany(GetEdges), .. cluster.Orders.SelectMany(GetEdges)];
        _incomingEdges = Edges.ToLookup(edge => edge.Then.Index);
    }

    public IReadOnlyList<StopEdge> Edges { get; }

    public static StopOrder ForConfiguration(ClusterConfiguration cluster) =>
        Cache.GetValue(cluster, static each => new(each));

    public IEnumerable<StopEdge> GetIncomingEdges(StopStep step) => _incomingEdges[step.Index];

    public static bool IsStopOrDemote(string action) => action is "stop" or "demote";

    /// <summary>Returns the stop or demotion that corresponds to an action in an order constraint.</summary>
    /// <param name="member">The member to use if the id names a group.</param>
    public static StopStep GetStep(ClusterConfiguration cluster, string id, Index member, string action) => new(
        cluster.FindGroup(id) is >= 0 and var group
            ? cluster.Groups[group].Members[member].Index
            : cluster.FindResource(id),
        IsDemotion: action is "promote" or "demote");

    /// <summary>Returns the edges within a group: each member goes down before the member that precedes it.</summary>
    private static IEnumerable<StopEdge> GetEdges(ResourceGroup group)
    {
        foreach (var member in group.Members.Skip(1))
        {
            var stop = new StopStep(member.Index);
            var precedingStop = new StopStep(member.Index - 1);
            yield return new StopEdge(stop, precedingStop, IsMandatory: true);
            if (!group.IsPromotable) continue;
            yield return new StopEdge(
                stop with { IsDemotion = true }, precedingStop with { IsDemotion = true }, IsMandatory: true);
        }
    }

    /// <summary>Returns the edges of an order constraint. A group stops from its last member to its first.</summary>
    private IEnumerable<StopEdge> GetEdges(OrderConstraint order)
    {
        var firstAction = order.FirstAction;
        var thenAction = order.ThenAction;
        var isMandatory = order is { Kind: OrderKind.Mandatory, Symmetrical: true };
        var ordersTwoStops = IsStopOrDemote(firstAction) && IsStopOrDemote(thenAction);
        var ordersTwoStarts = !IsStopOrDemote(firstAction) && !IsStopOrDemote(thenAction);
        var appliesInReverse = ordersTwoStarts && order is { Symmetrical: true, Kind: not OrderKind.Serialize };
        // A group has stopped when its first member (0) has, and it begins to stop with its last member (^1).
        foreach (var first in order.Firsts)
        {
            if (ordersTwoStops)
            {
                // "Stop A, then stop B" applies as written.
                yield return new StopEdge(
                    GetStep(first, member: 0, firstAction), GetStep(order.Then, member: ^1, thenAction), isMandatory);
            }
            else if (appliesInReverse)
            {
                // "Start A, then start B" implies "stop B, then stop A".
                yield return new StopEdge(
                    GetStep(order.Then, member: 0, thenAction), GetStep(first, member: ^1, firstAction), isMandatory);
            }
        }
    }

    private StopStep GetStep(string id, Index member, string action) => GetStep(_cluster, id, member, action);
}
