using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Where meta attributes stand: some concern a group as a whole and none of its members.</summary>
internal enum MetaScope
{
    Alone,
    Group,
    Member,
}

/// <summary>Meta attributes, named as in Pacemaker.</summary>
internal sealed record MetaAttributes(int MigrationThreshold, TimeSpan FailureTimeout, int Stickiness, bool Started)
{
    public int Priority { get; init; }

    public bool IsManaged { get; init; } = true;

    public bool IsUnderMaintenance { get; init; }

    public bool AllowsMigration { get; init; }

    public Requirement Requires { get; init; }

    public MultipleActivePolicy MultipleActive { get; init; }

    public static MetaAttributes Usual(ClusterProperties properties) => new(
        0, TimeSpan.Zero, properties.Stickiness, true);
}

/// <summary>Reads <c>meta</c>.</summary>
internal static class MetaReader
{
    public static MetaAttributes Read(
        ValueReader values, YamlNode? node, string where, MetaAttributes usual, MetaScope scope)
    {
        if (values.Mapping(node, $"'meta' of {where}") is not { } meta) return usual;
        var read = usual with
        {
            MigrationThreshold = ReadThreshold(values, meta.Take("migration-threshold"), usual.MigrationThreshold),
            FailureTimeout = values.Time(
                meta.Take("failure-timeout"), "'failure-timeout'", usual.FailureTimeout, zeroAllowed: true),
            Requires = ReadRequires(values, meta.Take("requires"), usual.Requires),
            AllowsMigration = values.Flag(meta.Take("allow-migrate"), "'allow-migrate'", usual.AllowsMigration),
        };
        if (scope == MetaScope.Member) RefuseOfMember(values, meta);
        else
            read = read with
            {
                Stickiness = ScoreText.Read(
                    values, meta.Take("resource-stickiness"), "'resource-stickiness'", usual.Stickiness),
                Started = ReadRole(values, meta.Take("target-role"), usual.Started),
                Priority = ScoreText.Read(values, meta.Take("priority"), "'priority'", usual.Priority),
                IsManaged = values.Flag(meta.Take("is-managed"), "'is-managed'", usual.IsManaged),
                IsUnderMaintenance = values.Flag(meta.Take("maintenance"), "'maintenance'", false),
                MultipleActive = values.Word(
                    meta.Take("multiple-active"), "'multiple-active'", usual.MultipleActive,
                    [.. MultipleActivePolicies.All]),
            };
        meta.NotYet("critical", "allow-unhealthy-nodes", "container-attribute-target");
        meta.Finish();
        return read;
    }

    /// <summary>Pacemaker's INFINITY, its default, is never reached: zero here.</summary>
    private static int ReadThreshold(ValueReader values, YamlNode? node, int otherwise)
    {
        if (node is YamlScalar { Value: "INFINITY" }) return 0;
        return values.Number(node, "'migration-threshold'", otherwise, 0, Score.Infinity);
    }

    private static bool ReadRole(ValueReader values, YamlNode? node, bool otherwise)
    {
        if (values.IsLater(node, "'target-role'", "Promoted", "Unpromoted")) return otherwise;
        return values.Word(node, "'target-role'", otherwise, ("Started", true), ("Stopped", false));
    }

    private static Requirement ReadRequires(ValueReader values, YamlNode? node, Requirement otherwise)
    {
        if (values.IsLater(node, "'requires'", "nothing", "quorum")) return otherwise;
        return values.Word(
            node, "'requires'", otherwise,
            ("unfencing", Requirement.Unfencing), ("network", Requirement.Network), ("fencing", Requirement.Fencing));
    }

    private static void RefuseOfMember(ValueReader values, MappingReader meta)
    {
        string[] keys =
            ["resource-stickiness", "target-role", "priority", "is-managed", "maintenance", "multiple-active"];
        foreach (var key in keys)
            if (meta.Take(key) is { } node)
                values.Diagnostics.Error(
                    node.Place,
                    Codes.Contradiction,
                    $"'{key}' concerns a whole group; write it in the meta of the group");
    }
}
