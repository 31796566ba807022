using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tracks the promotion score of each instance of a clone. Agents set the score (<c>crm_master</c>) as an attribute of
/// their node.
/// </summary>
/// <remarks>
/// A score may be outdated. It survives an absence of its node, during which the <c>pgsql</c> agent changes only the
/// data status attribute, and a standby may compute its score from an outdated copy of that status. The committed data
/// status therefore overrules the score (scenario <c>a-standby-that-was-cut-off-is-not-promoted-by-its-old-score</c>).
/// </remarks>
internal sealed class PromotionScores(ClusterConfiguration configuration)
{
    private const string DataStatusSuffix = "-data-status";

    private readonly SortedDictionary<string, PromotionBan> _bans = new(StringComparer.Ordinal);

    // By resource and node: the transient and permanent score attributes, and the data status that pgsql sets.
    private (int? Transient, int? Permanent, string? Status)[,]? _reported;

    /// <summary>
    /// The scores by resource and node. An element is null if it has no score, and the array is null until the first
    /// report.
    /// </summary>
    public int?[,]? All { get; private set; }

    /// <summary>
    /// The standbys of <c>pgsql</c> that would elect a new primary. Asynchronous ones have no score until then, since
    /// any of them may be ahead. Each change creates a new list.
    /// </summary>
    public IReadOnlyList<(int Resource, NodeId Node)> Electable { get; private set; } = [];

    /// <inheritdoc cref="Situation.Databases"/>
    public IReadOnlyList<DatabaseState?>? Databases { get; private set; } =
        CreateEmptyDatabaseStates(configuration, generation: 0);

    /// <summary>Returns the names of the attributes that determine the score of a resource on a node.</summary>
    public static AttributeName[] GetAttributeNames(string node, string resource) =>
    [
        AttributeName.PromotionScore(node, resource),
        AttributeName.PromotionScore(node, resource) with { Scope = AttributeName.Permanent },
        new(AttributeName.Permanent, node, resource + DataStatusSuffix),
    ];

    /// <returns>True if scores, bans or database states may have changed.</returns>
    public bool Apply(AttributesChanged changed)
    {
        if (changed.IsWhole)
        {
            if (All is not null) Array.Clear(All);
            _reported = null;
            Electable = [];
            _bans.Clear();
        }
        var hasChanged = changed.IsWhole;
        foreach (var (name, value) in changed.Changes)
            hasChanged |= name.Scope == PromotionBan.Scope ? ApplyBan(name, value) : ApplyScoreOrStatus(name, value);
        return ApplyDatabases(changed) | hasChanged;
    }

    /// <summary>Creates an empty state for each database, by resource index. Returns null if there is none.</summary>
    private static DatabaseState?[]? CreateEmptyDatabaseStates(ClusterConfiguration cluster, ulong generation) =>
        cluster.Resources.Any(each => each.IsDatabase)
            ? [.. cluster.Resources.Select(each => each.IsDatabase ? DatabaseState.CreateEmpty(generation) : null)]
            : null;

    private bool ApplyDatabases(AttributesChanged changed)
    {
        if (Databases is null) return false;
        var databases = changed.IsWhole ? CreateEmptyDatabaseStates(configuration, changed.Generation) : [.. Databases];
        var hasChanged = false;
        foreach (var change in changed.Changes.Where(each => each.Name.Scope == AttributeName.DatabaseScope))
            if (configuration.FindResource(change.Name.Owner) is >= 0 and var resource
                && databases?[resource] is { } state)
            {
                databases[resource] = state.With(change.Name.Key, change.Value, change.Revision);
                hasChanged = true;
            }
        Databases = databases;
        return hasChanged;
    }

    private bool ApplyBan(AttributeName name, string? value)
    {
        if (configuration.FindGroup(name.Owner) is not (>= 0 and var group)) return false;
        if (PromotionBan.Parse(name, value) is { } ban) _bans[name.Key] = ban;
        else _bans.Remove(name.Key);
        foreach (var member in configuration.Groups[group].Members)
        foreach (var node in configuration.AllNodes)
            RecomputeScore(member.Index, node);
        return true;
    }

    /// <summary>Applies a score or data status attribute. Returns false for any other attribute.</summary>
    private bool ApplyScoreOrStatus(AttributeName name, string? value)
    {
        if (ParseResourceId(name) is not { } id || configuration.FindNode(name.Owner) is not { } node) return false;
        if (configuration.FindResource(id) is not (>= 0 and var resource)) return false;
        _reported ??= new (int?, int?, string?)[configuration.Resources.Count, configuration.Nodes.Count];
        ref var reported = ref _reported[resource, node.Index];
        var isScore = name.PromotedResource == id;
        if (!isScore) reported.Status = value;
        else if (name.Scope == AttributeName.Transient) reported.Transient = value is null ? null : Score.Parse(value);
        else reported.Permanent = value is null ? null : Score.Parse(value);
        // A score affects only its own node. A data status may affect the nodes that have none (see IsOutdated).
        foreach (var each in isScore ? NodeSet.Of(node) : configuration.AllNodes)
            RecomputeScore(resource, each);
        return true;
    }

    /// <summary>Recomputes one instance's score and electability from its attributes and the bans.</summary>
    private void RecomputeScore(int resource, NodeId node)
    {
        var reported = _reported?[resource, node.Index] ?? default;
        var isOutdated = IsOutdated(configuration.Resources[resource], reported.Status);
        var score = isOutdated ? Score.MinusInfinity : reported.Transient ?? reported.Permanent;
        Invariant.That(score is null or (>= Score.MinusInfinity and <= Score.Infinity));
        var isElectable = (reported.Status is "STREAMING|SYNC" or "STREAMING|ASYNC") && !isOutdated;
        foreach (var ban in _bans.Values)
            if (configuration.Groups[configuration.FindGroup(ban.Group)].Has(configuration.Resources[resource].Id)
                && ban.BansNode(configuration.NameOf(node)))
            {
                score = Score.MinusInfinity;
                isElectable = false;
            }
        if (isElectable != Electable.Contains((resource, node)))
            Electable = isElectable ? [.. Electable, (resource, node)] : [.. Electable.Except([(resource, node)])];
        All ??= new int?[configuration.Resources.Count, configuration.Nodes.Count];
        All[resource, node.Index] = score;
    }

    /// <summary>Returns the resource id in the name of a score or data status attribute; otherwise null.</summary>
    private static string? ParseResourceId(AttributeName name) => name.Scope switch
    {
        AttributeName.Permanent when name.Name.EndsWith(DataStatusSuffix, StringComparison.Ordinal) =>
            name.Name[..^DataStatusSuffix.Length],
        AttributeName.Transient or AttributeName.Permanent => name.PromotedResource,
        _ => null,
    };

    /// <summary>
    /// Whether the agent itself would refuse the promoted role with that status. The agent treats a missing status as a
    /// first start, but a node that was added later may have any data
    /// (an-added-node-is-not-promoted-before-it-has-streamed).
    /// </summary>
    private bool IsOutdated(Resource resource, string? status) =>
        resource.Agent.EndsWith(":pgsql", StringComparison.Ordinal) && status switch
        {
            // A missing status counts as outdated if some node has a status other than DISCONNECT.
            null or "" => !configuration.AllNodes
                .Where(node => _reported?[resource.Index, node.Index].Status is not (null or "" or "DISCONNECT"))
                .IsEmpty,
            "LATEST" or "STREAMING|SYNC" => false,
            "STREAMING|ASYNC" => resource.Parameters.Any(each => each is { Key: "rep_mode", Value: "sync" }),
            _ => true,
        };
}
