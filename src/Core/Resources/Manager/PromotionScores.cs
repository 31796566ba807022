using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// How gladly each instance of a clone is promoted, as its agents say (<c>crm_master</c>): an attribute of its node.
/// </summary>
internal sealed class PromotionScores(ClusterConfiguration configuration)
{
    /// <summary>By resource and node; null where nothing has been said, and as a whole until then.</summary>
    public int?[,]? All { get; private set; }

    /// <returns>False if nothing of this has changed.</returns>
    public bool Take(AttributesChanged changed)
    {
        Invariant.That(changed.IsWhole || changed.Changes.Count > 0);
        if (changed.IsWhole && All is not null) Array.Clear(All);
        var isNews = changed.IsWhole;
        foreach (var (name, value) in changed.Changes)
        {
            if (name.Scope != AttributeName.Transient || name.PromotedResource is not { } id) continue;
            if (configuration.FindNode(name.Owner) is not { } node) continue;
            if (configuration.FindResource(id) is not (>= 0 and var resource)) continue;
            All ??= new int?[configuration.Resources.Count, configuration.Nodes.Count];
            All[resource, node.Index] = value is null ? null : Score.Parse(value);
            Invariant.That(All[resource, node.Index] is null or (>= Score.MinusInfinity and <= Score.Infinity));
            isNews = true;
        }

        return isNews;
    }
}
