using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// How gladly each instance of a clone is promoted, as its agents say (<c>crm_master</c>): an attribute of its node.
/// </summary>
/// <remarks>
/// A score may be older than what is known of the data. It outlasts an absence of its node, during which the agent
/// <c>pgsql</c> changes only the data status, and a standby may derive it from an outdated copy of that status. So the
/// committed status overrules it (a-standby-that-was-cut-off-is-not-promoted-by-its-old-score).
/// </remarks>
internal sealed class PromotionScores(ClusterConfiguration configuration)
{
    private const string DataStatus = "-data-status";

    private (int? Score, bool IsOutdated)[,]? _reported;

    /// <summary>By resource and node; null where nothing has been said, and as a whole until then.</summary>
    public int?[,]? All { get; private set; }

    /// <returns>False if nothing of this has changed.</returns>
    public bool Take(AttributesChanged changed)
    {
        Invariant.That(changed.IsWhole || changed.Changes.Count > 0);
        if (changed.IsWhole && All is not null) Array.Clear(All);
        if (changed.IsWhole) _reported = null;
        var isNews = changed.IsWhole;
        foreach (var (name, value) in changed.Changes)
        {
            if (ResourceOf(name) is not { } id || configuration.FindNode(name.Owner) is not { } node) continue;
            if (configuration.FindResource(id) is not (>= 0 and var resource)) continue;
            All ??= new int?[configuration.Resources.Count, configuration.Nodes.Count];
            _reported ??= new (int?, bool)[configuration.Resources.Count, configuration.Nodes.Count];
            ref var reported = ref _reported[resource, node.Index];
            if (name.Scope == AttributeName.Transient) reported.Score = value is null ? null : Score.Parse(value);
            else reported.IsOutdated = IsOutdated(configuration.Resources[resource], value);
            All[resource, node.Index] = reported.IsOutdated ? Score.MinusInfinity : reported.Score;
            Invariant.That(All[resource, node.Index] is null or (>= Score.MinusInfinity and <= Score.Infinity));
            isNews = true;
        }

        return isNews;
    }

    private static string? ResourceOf(AttributeName name) => name.Scope switch
    {
        AttributeName.Transient => name.PromotedResource,
        AttributeName.Permanent when name.Name.EndsWith(DataStatus, StringComparison.Ordinal) =>
            name.Name[..^DataStatus.Length],
        _ => null,
    };

    /// <summary>Whether the agent itself would refuse the promoted role with that status.</summary>
    private static bool IsOutdated(Resource resource, string? status) =>
        resource.Agent.EndsWith(":pgsql", StringComparison.Ordinal) && status switch
        {
            null or "" or "LATEST" or "STREAMING|SYNC" => false,
            "STREAMING|ASYNC" => resource.Parameters.Any(each => each is { Key: "rep_mode", Value: "sync" }),
            _ => true,
        };
}
