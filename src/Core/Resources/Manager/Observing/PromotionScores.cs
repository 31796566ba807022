using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tracks the promotion score of each instance of a clone. Agents set the score (<c>crm_master</c>) as an attribute of
/// their node.
/// </summary>
/// <remarks>
/// The <c>pgsql</c> agent (the standard OCF agent for PostgreSQL, not Ocf's own) also keeps a data status attribute for
/// each node, such as <c>LATEST</c>, <c>STREAMING|SYNC</c> or <c>DISCONNECT</c>. A score may be outdated in two ways.
/// While a node is absent, <c>pgsql</c> changes the node's data status but leaves its score. And a standby may compute
/// its score from an outdated copy of that status. The committed data status therefore overrules the score (scenario
/// <c>a-standby-that-was-cut-off-is-not-promoted-by-its-old-score</c>).
/// <para>
/// This class also tracks the other attributes that decide a promotion: each <see cref="PromotionBan"/>, and the state
/// of each database under Ocf's own agent.
/// </para>
/// </remarks>
internal sealed class PromotionScores(ClusterConfiguration configuration)
{
    private const string DataStatusSuffix = "-data-status";

    // The bans of the promoted role, by the key of their attribute.
    private readonly SortedDictionary<string, PromotionBan> _bans = new(StringComparer.Ordinal);

    // By resource and node: the transient and permanent score attributes, and the data status that pgsql sets.
    private (int? Transient, int? Permanent, string? Status)[,]? _attributes;

    /// <summary>
    /// The scores by resource and node. An element is null if it has no score, and the array is null until the first
    /// report.
    /// </summary>
    public int?[,]? All { get; private set; }

    /// <summary>
    /// The streaming <c>pgsql</c> standbys that could become the primary if the agent held an election. They are listed
    /// apart from the scores, because an asynchronous standby gets no score before the election: any of them may have
    /// the newest data. Each change creates a new list.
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

    /// <summary>Applies changed attributes. A whole list (<c>IsWhole</c>) replaces all that was known.</summary>
    /// <returns>True if scores, bans or database states may have changed.</returns>
    public bool Apply(AttributesChanged changed)
    {
        if (changed.IsWhole)
        {
            if (All is not null) Array.Clear(All);
            _attributes = null;
            Electable = [];
            _bans.Clear();
        }
        var hasChanged = changed.IsWhole;
        foreach (var (name, value) in changed.Changes)
            hasChanged |= name.Scope == PromotionBan.Scope ? ApplyBan(name, value) : ApplyScoreOrStatus(name, value);
        var haveDatabasesChanged = ApplyDatabases(changed);
        return haveDatabasesChanged || hasChanged;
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
        {
            // The owner of a database attribute is the resource's id. The index is negative for an unknown id.
            var resource = configuration.FindResource(change.Name.Owner);
            if (resource < 0 || databases?[resource] is not { } state) continue;
            databases[resource] = state.With(change.Name.Key, change.Value, change.Revision);
            hasChanged = true;
        }

        Databases = databases;
        return hasChanged;
    }

    private bool ApplyBan(AttributeName name, string? value)
    {
        var group = configuration.FindGroup(name.Owner);
        if (group < 0) return false;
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
        var resource = configuration.FindResource(id);
        if (resource < 0) return false;
        _attributes ??= new (int?, int?, string?)[configuration.Resources.Count, configuration.Nodes.Count];
        ref var attributes = ref _attributes[resource, node.Index];
        // PromotedResource is the resource that a score attribute is for. The name of a data status has none.
        var isScore = name.PromotedResource == id;
        if (!isScore) attributes.Status = value;
        else if (name.Scope == AttributeName.Transient)
            attributes.Transient = value is null ? null : Score.Parse(value);
        else attributes.Permanent = value is null ? null : Score.Parse(value);
        // A score affects only its own node. A data status may also affect the nodes without a status (see IsOutdated).
        foreach (var each in isScore ? NodeSet.Of(node) : configuration.AllNodes)
            RecomputeScore(resource, each);
        return true;
    }

    /// <summary>Recomputes one instance's score and electability from its attributes and the bans.</summary>
    private void RecomputeScore(int resource, NodeId node)
    {
        var attributes = _attributes?[resource, node.Index] ?? default;
        var isOutdated = IsOutdated(configuration.Resources[resource], attributes.Status);
        var score = isOutdated ? Score.MinusInfinity : attributes.Transient ?? attributes.Permanent;
        Invariant.That(score is null or (>= Score.MinusInfinity and <= Score.Infinity));
        // A standby that is streaming may be elected, unless it is outdated or a ban covers it.
        var isElectable = (attributes.Status is "STREAMING|SYNC" or "STREAMING|ASYNC") && !isOutdated;
        foreach (var ban in _bans.Values)
        {
            var bannedGroup = configuration.Groups[configuration.FindGroup(ban.Group)];
            if (bannedGroup.Has(configuration.Resources[resource].Id) && ban.BansNode(configuration.NameOf(node)))
            {
                score = Score.MinusInfinity;
                isElectable = false;
            }
        }
        var wasElectable = Electable.Contains((resource, node));
        if (isElectable && !wasElectable) Electable = [.. Electable, (resource, node)];
        if (!isElectable && wasElectable) Electable = [.. Electable.Except([(resource, node)])];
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
    /// Whether a <c>pgsql</c> instance with that data status must not be promoted; false for any other agent. This
    /// follows the agent's own rule, except for a missing status. The agent takes a missing status for the first start
    /// of the database, and allows promotion. But if another node has a status, then the node without a status was
    /// added later, and may have any data (scenario <c>an-added-node-is-not-promoted-before-it-has-streamed</c>).
    /// </summary>
    private bool IsOutdated(Resource resource, string? status) =>
        resource.Agent.EndsWith(":pgsql", StringComparison.Ordinal) && status switch
        {
            null or "" => HasAnyNodeConnectedStatus(resource),
            "LATEST" or "STREAMING|SYNC" => false,
            // An asynchronous standby may lack commits, which matters only if replication is meant to be synchronous.
            "STREAMING|ASYNC" => resource.Parameters.Any(each => each is { Key: "rep_mode", Value: "sync" }),
            _ => true,
        };

    /// <summary>Whether some node has a data status for the resource, other than <c>DISCONNECT</c>.</summary>
    private bool HasAnyNodeConnectedStatus(Resource resource)
    {
        var nodesWithStatus = configuration.AllNodes
            .Where(node => _attributes?[resource.Index, node.Index].Status is not (null or "" or "DISCONNECT"));
        return !nodesWithStatus.IsEmpty;
    }
}
