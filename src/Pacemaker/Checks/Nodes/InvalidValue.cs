using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>Finds options with an invalid value, for which Pacemaker uses the default instead.</summary>
internal static class InvalidValue
{
    private const string BooleanValues = "true false yes no on off y n 1 0";
    private const string Roles = "started stopped promoted unpromoted master slave";

    /// <summary>Each option with its valid values, which are separated by spaces.</summary>
    private static readonly (string Name, string Values)[] ValidValues =
    [
        ("no-quorum-policy", "stop freeze ignore demote suicide fence"),
        ("stonith-action", "reboot off poweroff"),
        ("fence-reaction", "stop panic"),
        ("placement-strategy", "default utilization minimal balanced"),
        ("node-health-strategy", "none migrate-on-red only-green progressive custom"),
        ("target-role", Roles),
        ("multiple-active", "block stop_only stop_start stop_unexpected"),
        ("requires", "nothing quorum fencing unfencing"),
        .. "stonith-enabled symmetric-cluster maintenance-mode stop-all-resources startup-fencing concurrent-fencing"
            .Split(' ').Select(name => (name, BooleanValues)),
        .. "start-failure-is-fatal enable-startup-probes shutdown-lock is-managed maintenance allow-migrate interleave"
            .Split(' ').Select(name => (name, BooleanValues)),
        .. "notify ordered globally-unique promotable critical".Split(' ').Select(name => (name, BooleanValues)),
    ];

    public static Check Check { get; } = new("invalid-value", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files) =>
        from pair in files.Options
            .Concat(files.Configuration.Element("rsc_defaults")?.Descendants("nvpair") ?? [])
            .Concat(files.Resources.Elements("meta_attributes").Elements("nvpair"))
        let name = ClusterFiles.GetAttribute(pair, "name")
        from option in ValidValues
        // The table has the old names of options that newer versions of Pacemaker have renamed.
        where option.Name == PacemakerVersions.OldName(name)
        let value = ClusterFiles.GetAttribute(pair, "value")
        where !option.Values.Split(' ').Contains(value, StringComparer.OrdinalIgnoreCase)
        select Finding.Error(
            // The finding points at the value. The pair has at least its name, so the exception cannot occur.
            pair.Attribute("value") ?? pair.FirstAttribute ?? throw new InvalidOperationException(),
            $"{name} cannot be '{value}', so it keeps its default",
            files.SuggestionFor(value, option.Values.Split(' ')) ?? $"use one of {option.Values.Replace(" ", ", ")}");
}
