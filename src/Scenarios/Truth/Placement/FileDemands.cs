using System.Runtime.CompilerServices;
using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>A resource in any role, or in the promoted one.</summary>
internal readonly record struct InRole(int Resource, bool IsPromoted = false)
{
    public ResourceTruth In(ITruth truth) => IsPromoted ? truth.Promotion(Resource) : truth.Resource(Resource);

    public string NameIn(ClusterConfiguration cluster) =>
        (IsPromoted ? "the promoted " : "") + cluster.Resources[Resource].Id;
}

/// <summary>An ordering requirement: one resource starts only after another.</summary>
/// <param name="IsSymmetrical">True if the dependent resource must also stop before the other.</param>
/// <param name="IsLocal">True if it needs the instance on its own node.</param>
/// <param name="Least">The number of instances that it needs (<c>clone-min</c>).</param>
internal readonly record struct Prerequisite(
    InRole First, InRole Then, bool IsSymmetrical, bool IsLocal, int Least = 1);

/// <summary>A colocation requirement: one resource must, or must not, be on the same node as another.</summary>
internal readonly record struct Tie(InRole Dependent, InRole Primary, bool IsTogether);

/// <summary>
/// Translates the groups and the mandatory order and colocation constraints of a cluster file into requirements between
/// primitive resources. Checkers use this so that they share no code with the planner. It omits orders after one of
/// several resources, orders between a stop and a start, colocations by attribute or with the unpromoted role, and the
/// roles of globally unique clones.
/// </summary>
internal sealed class FileDemands
{
    private static readonly ConditionalWeakTable<ClusterConfiguration, FileDemands> Known = [];

    private readonly ClusterConfiguration _cluster;
    private readonly HashSet<(int Dependent, int Primary)> _together;

    private FileDemands(ClusterConfiguration cluster)
    {
        _cluster = cluster;
        var ties = cluster.Colocations.SelectMany(TiesOf).ToList();
        TiesOn =
            ties.Select(tie => (tie.Dependent.Resource, tie)).Concat(ties.Select(tie => (tie.Primary.Resource, tie)))
            .ToLookup(each => each.Resource, each => each.tie);
        _together = [.. from tie in ties where tie.IsTogether select (KeyOf(tie.Dependent), KeyOf(tie.Primary))];
        var needs = cluster.Groups.SelectMany(NeedsWithin)
            .Concat(cluster.Orders.Select(Placers.Forward).SelectMany(NeedsOf)).ToList();
        NeededBy = needs.ToLookup(need => need.Then.Resource);
        UsersOf = needs.Where(need => need.IsSymmetrical).ToLookup(need => need.First.Resource);
    }

    /// <summary>The prerequisites of each resource. Like the other lookups, this is keyed by resource index.</summary>
    public ILookup<int, Prerequisite> NeededBy { get; }

    /// <summary>
    /// The symmetrical prerequisites in which each resource comes first, so that its dependents must stop before it.
    /// </summary>
    public ILookup<int, Prerequisite> UsersOf { get; }

    /// <summary>The colocations in which each resource takes part, on either side.</summary>
    public ILookup<int, Tie> TiesOn { get; }

    public static FileDemands Of(ClusterConfiguration cluster) => Known.GetValue(cluster, static each => new(each));

    private static IEnumerable<Prerequisite> NeedsWithin(ResourceGroup group) =>
        from member in @group.Members.Skip(1)
        from isPromoted in @group.IsPromotable ? (bool[])[false, true] : [false]
        select new Prerequisite(
            new(member.Index - 1, isPromoted), new(member.Index, isPromoted), IsSymmetrical: true, IsLocal: true);

    private IEnumerable<Prerequisite> NeedsOf(OrderConstraint order)
    {
        if (order is not { Kind: OrderKind.Mandatory, Sets: [], FirstAction: "start" or "promote",
            ThenAction: "start" or "promote" })
            yield break;
        var first = MembersOf(order.First)[^1];
        var then = MembersOf(order.Then)[0];
        var earlier = new InRole(first.Index, order.FirstAction == "promote");
        var later = new InRole(then.Index, order.ThenAction == "promote");
        if (IsShared(earlier) || IsShared(later)) yield break;
        var isLocal = _together.Contains((KeyOf(new(then.Index)), KeyOf(earlier)))
            || _together.Contains((KeyOf(later), KeyOf(earlier)))
            || (first.CloneOptions is { Min: 0 } && then.CloneOptions is { IsInterleaved: true } && order.RequireAll);
        var least = Math.Clamp(first.CloneOptions?.Min ?? 1, 1, Math.Max(1, first.MaxActive));
        yield return new Prerequisite(earlier, later, order.Symmetrical, isLocal, least);
    }

    private IEnumerable<Tie> TiesOf(ColocationConstraint colocation)
    {
        if (Math.Abs(colocation.Score) < Score.Infinity || colocation.NodeAttribute is not null
            || colocation.DependentRole == Role.Unpromoted || colocation.PrimaryRole == Role.Unpromoted) yield break;
        var dependent = new InRole(MembersOf(colocation.Dependent)[0].Index, colocation.DependentRole == Role.Promoted);
        var primary = new InRole(MembersOf(colocation.Primary)[0].Index, colocation.PrimaryRole == Role.Promoted);
        if (!IsShared(dependent) && !IsShared(primary)) yield return new Tie(dependent, primary, colocation.Score > 0);
    }

    /// <summary>
    /// Returns whether this is the promoted role of a globally unique clone, which any of its instances may hold.
    /// </summary>
    private bool IsShared(InRole each) => each.IsPromoted && _cluster.Resources[each.Resource].Instance is not null;

    /// <summary>Returns a key that is equal for all members of a group in the same role.</summary>
    private int KeyOf(InRole each) =>
        2 * _cluster.FindGroupWith(_cluster.Resources[each.Resource].Id) + (each.IsPromoted ? 1 : 0);

    private IReadOnlyList<Resource> MembersOf(string id)
    {
        var group = _cluster.FindGroup(id);
        if (group >= 0) return _cluster.Groups[group].Members;
        return [_cluster.Resources[_cluster.FindResource(id)]];
    }
}
