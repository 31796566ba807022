namespace Ocf.Scenarios;

/// <summary>Declares the swarm features for zones and for the quorum scopes of resources.</summary>
/// <remarks>
/// A feature is an optional part of a randomly generated scenario. It is added to one in <c>OneIn</c> of the scenarios
/// that satisfy <c>Fits</c>, never together with a feature named in <c>Excludes</c>, and writes YAML into the
/// scenario's draft. A zone path is a site with an optional rack, such as <c>east</c> or <c>east/a</c>. A resource's
/// quorum scope is the zone whose quorum the resource needs.
/// </remarks>
internal static class ZonesTestbed
{
    private const string Dummy = "agent: 'ocf:heartbeat:Dummy', monitor: 3s";

    private static readonly string[] IncompatibleWithZones =
        [.. Feature.PairFeatureNames, "an upgrade", "an upgrade by clean restarts"];

    private static readonly string[] IncompatibleWithScopes =
        [.. IncompatibleWithZones, "watchdogs", "a poison pill", "mixed kinds of fencing", "no fencing"];

    private static readonly Feature ZonesFeature = new("zones", OneIn: 4, AddZones)
    {
        Fits = draft => draft.Members.Length > 2, Excludes = IncompatibleWithZones,
    };

    private static readonly Feature ScopesFeature = new("quorum scopes", OneIn: 1, AddScopes)
    {
        Fits = draft =>
            draft.Has(ZonesFeature) && draft.GetSetting("properties", "no-quorum-policy") is not ("fence" or "ignore"),
        Excludes = IncompatibleWithScopes,
    };

    public static TestbedSlice Slice { get; } = new("zones")
    {
        Features =
        [
            ZonesFeature,
            ScopesFeature,
            new("a site is cut off", OneIn: 2, CutOffRandomSite)
            {
                Fits = draft => draft.Has(ZonesFeature),
                Excludes = [.. IncompatibleWithZones, "failover without fencing"],
            },
            new("a change of zones", OneIn: 3, ChangeZones)
            {
                Fits = draft => draft.Has(ZonesFeature), Excludes = IncompatibleWithZones,
            },
            new("a change of scope", OneIn: 3, ChangeScope)
            {
                Fits = draft => draft.Has(ScopesFeature), Excludes = IncompatibleWithScopes,
            },
        ],
    };

    /// <summary>
    /// Adds a step that moves the members to other zones for a while. The step may instead remove all zones, unless
    /// quorum scopes name them.
    /// </summary>
    private static void ChangeZones(ScenarioDraft draft)
    {
        var zonePaths = draft.Has(ScopesFeature) ? DrawZonePaths(draft) : draft.ChooseOneOf(DrawZonePaths(draft), "");
        draft.AddStep("at: 5s..25s, for: 3s..15s, reconfigure: {zones: " + $"[{zonePaths}]}}");
    }

    private static void AddZones(ScenarioDraft draft)
    {
        foreach (var (node, zone) in draft.Members.Zip(DrawZonePaths(draft).Split(", ")))
            draft.SetOnNode(node, "zone", zone);
    }

    /// <summary>
    /// Generates a comma-separated list with a zone path for each member. The first member is in the east and the last
    /// in the west, so that both sites exist for the quorum scopes to name.
    /// </summary>
    private static string DrawZonePaths(ScenarioDraft draft)
    {
        // Half of the clusters may have a third site, north. One in three has racks.
        var thirdSite = draft.ChooseOneOf("east", "north");
        var hasRacks = draft.ChooseOneOf("flat", "flat", "racks") == "racks";
        // Members[2..] serves only as a count: one random site for each member between the first and the last.
        string[] sites =
            ["east", .. draft.Members[2..].Select(_ => draft.ChooseOneOf("east", "west", thirdSite)), "west"];
        return string.Join(", ", sites.Select(site => hasRacks ? $"{site}/{draft.ChooseOneOf("a", "b", "c")}" : site));
    }

    /// <summary>
    /// Adds two resources: <c>roaming</c>, which has no scope or the scope west, and <c>local</c>, with the scope east.
    /// </summary>
    private static void AddScopes(ScenarioDraft draft)
    {
        draft.Add("resources", $"id: roaming, {Dummy}" + draft.ChooseOneOf("", ", meta: {quorum-scope: west}"));
        draft.Add("resources", "id: local, " + draft.ChooseOneOf(
            $"{Dummy}, meta: {{quorum-scope: east}}",
            $"{Dummy}, meta: {{quorum-scope: east, allow-migrate: true}}",
            $"group: [{{id: local-a, {Dummy}}}, {{id: local-b, {Dummy}}}], meta: {{quorum-scope: east}}",
            "agent: 'ocf:heartbeat:Stateful', monitor: 3s, clone: {promotable: true}, meta: {quorum-scope: east}"));
    }

    /// <summary>
    /// Adds steps that change a resource's quorum scope. The change is most dangerous while the previous site is cut
    /// off, still runs the resource and cannot be fenced. Random faults almost never produce that case, so it is set up
    /// here. It needs a third site, north, so that the other nodes keep the quorum to commit the change.
    /// </summary>
    private static void ChangeScope(ScenarioDraft draft)
    {
        if (!draft.Members.Any(node => GetSite(draft, node) == "north"))
        {
            var scope = draft.ChooseOneOf("east", "west");
            draft.AddStep($"at: 5s..25s, for: 3s..15s, edit: resource update roaming meta quorum-scope={scope}");
            return;
        }

        // Break all fence devices, cut off the east, and then move the scope of 'local' from east to west.
        foreach (var device in draft.Cluster.ItemsOf("fencing").OfType<YamlMapping>())
            draft.AddStep($"at: 5s, for: 20s, fail-device: {{device: {device.TextOf("id")}}}");
        AddSitePartition(draft, "east", "at: 5s..7s, for: 18s");
        draft.AddStep("at: 7s..14s, for: 15s, edit: resource update local meta quorum-scope=west");
    }

    private static void CutOffRandomSite(ScenarioDraft draft) =>
        AddSitePartition(draft, draft.ChooseOneOf("east", "west"), "at: 5s..25s, for: 2s..15s");

    private static string GetSite(ScenarioDraft draft, string node) => draft.GetNodeSetting(node, "zone").Split('/')[0];

    private static void AddSitePartition(ScenarioDraft draft, string site, string timing)
    {
        var sides = draft.Nodes.GroupBy(node => GetSite(draft, node) == site)
            .Select(side => $"[{string.Join(", ", side)}]");
        draft.AddStep($"{timing}, partition: [{string.Join(", ", sides)}]");
    }
}
