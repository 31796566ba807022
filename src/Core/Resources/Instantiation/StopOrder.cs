using System.Runtime.CompilerServices;
using Ocf.Configuration;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>The stop or the demotion of the resource with that index.</summary>
internal readonly record struct StopStep(int Resource, bool IsDemotion = false)
{
    public int Index => 2 * Resource + (IsDemotion ? 1 : 0);
}

/// <param name="IsMandatory">If not, it counts only where both steps are due anyway.</param>
internal readonly record struct StopEdge(StopStep First, StopStep Then, bool IsMandatory);

/// <summary>Which stops and demotions precede which, by the groups and orders of a configuration.</summary>
internal sealed class StopOrder
{
    private static readonly ConditionalWeakTable<ClusterConfiguration, StopOrder> Known = [];

    private readonly ClusterConfiguration _cluster;
    private readonly ILookup<int, StopEdge> _before;

    private StopOrder(ClusterConfiguration cluster)
    {
        _cluster = cluster;
        Edges = [.. cluster.Groups.SelectMany(EdgesOf), .. cluster.Orders.SelectMany(EdgesOf)];
        _before = Edges.ToLookup(edge => edge.Then.Index);
    }

    public IReadOnlyList<StopEdge> Edges { get; }

    public static StopOrder Of(ClusterConfiguration cluster) => Known.GetValue(cluster, static each => new(each));

    public IEnumerable<StopEdge> Before(StopStep step) => _before[step.Index];

    public static bool Ends(string action) => action is "stop" or "demote";

    /// <param name="member">Stands for the resource, if the id is that of a group.</param>
    public static StopStep StepOf(ClusterConfiguration cluster, string id, Index member, string action) => new(
        cluster.FindGroup(id) is >= 0 and var group
            ? cluster.Groups[group].Members[member].Index
            : cluster.FindResource(id),
        IsDemotion: action is "promote" or "demote");

    private static IEnumerable<StopEdge> EdgesOf(ResourceGroup group) =>
        from member in @group.Members.Skip(1)
        from isDemotion in @group.IsPromotable ? (bool[])[false, true] : [false]
        select new StopEdge(new(member.Index, isDemotion), new(member.Index - 1, isDemotion), IsMandatory: true);

    /// <summary>A group goes down from its last member to its first.</summary>
    private IEnumerable<StopEdge> EdgesOf(OrderConstraint order)
    {
        var (earlier, later) = (order.FirstAction, order.ThenAction);
        var isMandatory = order is { Kind: OrderKind.Mandatory, Symmetrical: true };
        foreach (var first in order.Firsts)
            if (Ends(earlier) && Ends(later))
                yield return new(StepOf(first, 0, earlier), StepOf(order.Then, ^1, later), isMandatory);
            else if (order is { Symmetrical: true, Kind: not OrderKind.Serialize } && !Ends(earlier) && !Ends(later))
                yield return new(StepOf(order.Then, 0, later), StepOf(first, ^1, earlier), isMandatory);
    }

    private StopStep StepOf(string id, Index member, string action) => StepOf(_cluster, id, member, action);
}
