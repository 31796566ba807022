using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Applies the settings that the agent <c>ocf:ocf:postgresql</c> implies for its resource, and rejects those that it
/// cannot work with.
/// </summary>
internal sealed class DatabaseResourceReader(ValueReader values, NodeNames nodes, YamlMapping resourceYaml)
{
    private static readonly TimeSpan MinStartTimeout = ElectionStallDetector.Timeout + CandidateRules.PromotionMargin;

    /// <summary>
    /// Makes a resource with the database agent a promotable clone, and returns any other item unchanged.
    /// </summary>
    public static YamlNode ApplyImpliedSettings(YamlNode item)
    {
        if (item is not YamlMapping definition || definition.TextOf("agent") != DatabaseSettings.Agent) return item;
        var clone = definition.Find("clone");
        var lacksPromotable = clone is null || (clone is YamlMapping options && options.Find("promotable") is null);
        return lacksPromotable ? definition.Put("clone", "promotable", "true") : item;
    }

    /// <summary>
    /// Validates a group that contains a database. Returns the group with a score of minus infinity for each node that
    /// holds no copy, which bans it from those nodes. Any other group is returned unchanged.
    /// </summary>
    public ResourceGroup ValidateAndRestrictNodes(ResourceGroup group)
    {
        if (group.Members.FirstOrDefault(each => each.IsDatabase) is not { } database) return group;
        // A resource that is listed alone is stored as a group of one, with the resource's own id.
        if (database.Id != group.Id)
        {
            ReportError(
                "group", $"database '{database.Id}' cannot be in a group; list it alone, and tie the others to it "
                + $"with 'colocation: ... with promoted {database.Id}'");
            return group;
        }

        // A database must be a clone with one promoted instance, and the default of one instance for each node.
        if (database.CloneOptions is not { PromotedMax: 1 } clone || clone.Max != nodes.Count)
            ReportError("clone", $"database '{database.Id}' has one primary, and one copy on each of its nodes; remove "
                + $"'clone', and name the nodes in the parameter '{DatabaseSettings.NodesKey}'");
        if (database.StartTimeout < MinStartTimeout)
            ReportError(
                "start-timeout", $"the promotion of '{database.Id}' includes an election; give it a 'start-timeout' "
                + $"of at least {TimeText.Write(MinStartTimeout)}");
        var settings = DatabaseSettings.Read(DatabaseSettings.CreateParameterLookup(database), out var error);
        if (error is var (faultyKey, message))
            values.Diagnostics.Error(PlaceOf(faultyKey), Codes.Contradiction, message);
        foreach (var name in settings.NodeNames)
            if (nodes.Find(name, PlaceOf(DatabaseSettings.NodesKey)) is { } node && nodes.IsRemote(node))
                ReportError("params", $"remote node '{name}' cannot hold a copy of a database; name only members");

        var copyNodes = nodes.Ids.Where(node => !nodes.IsRemote(node) && settings.AllowsNode(nodes.NameOf(node)));
        // The lookup reports an error for each unknown name.
        foreach (var name in settings.NeverSyncNames) nodes.Find(name, PlaceOf(DatabaseSettings.NeverSyncKey));
        // In strict mode every commit waits for a synchronous standby. So at least two copies must be allowed to be
        // synchronous, because either one may be the primary.
        var isStrict = settings.Mode == ReplicationMode.Strict;
        if (isStrict && copyNodes.Count < 2)
            ReportError("params", $"with one copy, a strict '{database.Id}' would never commit; add a node, or write "
                + $"'{DatabaseSettings.ModeKey}: sync'");
        else if (isStrict && copyNodes.Where(node => !settings.IsNeverSync(nodes.NameOf(node))).Count < 2)
            ReportError("params", $"a strict '{database.Id}' needs two copies that may be synchronous; name fewer in "
                + $"'{DatabaseSettings.NeverSyncKey}'");

        var scores = group.Scores.ToArray();
        foreach (var node in nodes.Ids - copyNodes) scores[node.Index] = Score.MinusInfinity;
        return group with { Scores = scores };
    }

    private YamlScalar? FindParameter(string key) =>
        (resourceYaml.Find("params") as YamlMapping)?.Find(key) as YamlScalar;

    private Place PlaceOf(string parameter) => FindParameter(parameter)?.Place ?? resourceYaml.Place;

    private void ReportError(string key, string message) =>
        values.Diagnostics.Error((resourceYaml.Find(key) ?? resourceYaml).Place, Codes.Contradiction, message);
}
