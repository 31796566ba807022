using System.Runtime.CompilerServices;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The place of a resource in the order of stops, by groups and order constraints. An orphan keeps it, because the
/// configuration no longer says it.
/// </summary>
/// <param name="Prerequisites">The resources that stop after it, nearest first.</param>
/// <param name="Dependents">The resources that stop before it, nearest first.</param>
[Wire, Since(FeatureLevel.Definitions)]
internal sealed partial record Dependencies(
    [Max(Dependencies.Max, WireBounds.Id)] IReadOnlyList<string> Prerequisites,
    [Max(Dependencies.Max, WireBounds.Id)] IReadOnlyList<string> Dependents)
{
    /// <summary>A longer chain is still stopped in order, because each of its resources names its neighbours.</summary>
    public const int Max = 32;

    private static readonly ConditionalWeakTable<ClusterConfiguration, Dependencies[]> Known = [];

    public static Dependencies Of(Resource resource, ClusterConfiguration configuration) =>
        Known.GetValue(configuration, Find)[resource.Index];

    private static Dependencies[] Find(ClusterConfiguration configuration)
    {
        var edges = StopOrder.Of(configuration).Edges;
        var before = edges.ToLookup(edge => edge.First.Resource, edge => edge.Then.Resource);
        var after = edges.ToLookup(edge => edge.Then.Resource, edge => edge.First.Resource);
        return [.. configuration.Resources.Select(each => new Dependencies(Reach(each, before), Reach(each, after)))];

        string[] Reach(Resource from, ILookup<int, int> next)
        {
            var found = new List<int> { from.Index };
            for (var i = 0; i < found.Count; i++)
                foreach (var each in next[found[i]].TakeWhile(_ => found.Count <= Max))
                    if (!found.Contains(each))
                        found.Add(each);
            return [.. found.Skip(1).Select(index => configuration.Resources[index].Id)];
        }
    }
}
