using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds the settings that an export loses or changes. It compares the cluster with the re-import of its export, by
/// meaning and not by spelling.
/// </summary>
/// <remarks>
/// A setting is a value with a dotted path, such as <c>nodes.n1.port</c>. <c>Leftovers.Matches</c> tests a text against
/// wildcard patterns that are separated by spaces.
/// </remarks>
internal static class ExportLosses
{
    /// <summary>
    /// The paths of settings that a file can express in several ways. These settings are not compared as written.
    /// <see cref="NormalizeOptions"/> and <see cref="NormalizeConstraints"/> list their effect instead.
    /// </summary>
    private const string NormalizedPaths = "constraints.* resources.*.prefer.* resources.*.resource-stickiness "
        + "fencing.*.delay.* fencing.*.target-delay.* fencing.*.targets nodes.*.number quorum.wait-for-all";

    /// <summary>The first row that matches a path explains the difference.</summary>
    private static readonly (string Paths, string Why)[] LossReasons =
    [
        ("fencing.*.resources.*", "Pacemaker fences whole nodes, so the device and its levels are left out"),
        ("fencing.*.target-delay.*", "Pacemaker delays by the target, whichever node fences it"),
        ("fencing.*.cuts", "a CIB says only that a device needs unfencing"),
        ("quorum.disk.*", "Corosync has no quorum disk, so its vote is missing; set up a quorum device"),
        ("quorum.device.port quorum.device.fingerprint", "it belongs to Ocf's arbiter"),
        ("nodes.*.port", "Corosync uses its own port"),
        ("networks", "Corosync numbers its links"),
        ("nodes.*.zone resources.*.quorum-scope", "Pacemaker has no zones"),
        ("tickets.*", "configure the ticket in booth.conf"),
        ("properties.routers", "use ocf:pacemaker:ping and a rule"),
        ("resources.*.watch.monitors.*", "each monitor needs an interval of its own in a CIB"),
        ("resources.*.instance-of resources.*.clone.*", "no clone or bundle of Pacemaker has such instances"),
        ("resources.*.watch.* resources.*.process.* properties.* timing.* components.*", "only Ocf has it"),
    ];

    /// <summary>
    /// Returns one warning for each setting that the export loses or changes, or that Pacemaker would not obey.
    /// </summary>
    public static IEnumerable<string> Compare(ClusterConfiguration cluster, ClusterConfiguration reimported)
    {
        var originalSettings = ListNormalizedSettings(cluster);
        var reimportedSettings = ListNormalizedSettings(reimported);
        var lost = originalSettings.Except(reimportedSettings).ToLookup(each => each.Path);
        var added = reimportedSettings.Except(originalSettings).ToLookup(each => each.Path);
        var changedPaths = lost.Concat(added).Select(settings => settings.Key).Distinct();
        foreach (var path in changedPaths.Order(StringComparer.Ordinal))
        {
            var reason = LossReasons.Where(row => Leftovers.Matches(row.Paths, path)).Select(row => $": {row.Why}")
                .FirstOrDefault();
            yield return DescribeChange(path) + reason;
        }

        // The following settings survive the round trip, but Pacemaker would not obey them.
        foreach (var each in originalSettings)
            if (ParameterName.IsFromFile(each.Path))
                yield return $"{each.Path} is read only by Ocf: give Pacemaker the value, perhaps with cibsecret";
            else if (Leftovers.Matches("resources.*.agent", each.Path) && Leftovers.Matches("ocf:ocf:*", each.Value))
                yield return $"{each.Path}={each.Value} runs only under Ocf: choose another agent";
        if (cluster.Plugins is not null) yield return "plugins is lost: only Ocf has it";

        string DescribeChange(string path)
        {
            if (!added.Contains(path)) return $"{path}={FormatValues(lost[path])} is lost";
            if (!lost.Contains(path)) return $"{path} becomes {FormatValues(added[path])}";
            return $"{path}={FormatValues(lost[path])} becomes {FormatValues(added[path])}";
        }

        static string FormatValues(IEnumerable<Setting> settings) =>
            string.Join(", ", settings.Select(each => each.Shown.ReplaceLineEndings(" ")));
    }

    /// <summary>Lists a cluster's settings so that equivalent spellings give equal entries.</summary>
    private static List<Setting> ListNormalizedSettings(ClusterConfiguration cluster) =>
    [
        .. SettingList.Of(cluster).All.Where(each => !Leftovers.Matches(NormalizedPaths, each.Path)),
        .. NormalizeOptions(cluster).Concat(NormalizeConstraints(cluster))
            .Select(each => new Setting(IsVital: true, each.Path, each.Value)),
    ];

    /// <summary>Lists the effective wait-for-all, each group's total stickiness, and each device's effect.</summary>
    private static IEnumerable<(string Path, string Value)> NormalizeOptions(ClusterConfiguration cluster)
    {
        yield return ("quorum.wait-for-all", cluster.Quorum.Waits ? "true" : "false");
        foreach (var group in cluster.Groups)
        {
            var sum = group.Members.Select(each => each.Stickiness).Aggregate(group.Stickiness, Score.Add);
            yield return ($"resources.{group.Id}.resource-stickiness", ScoreText.Write(sum));
        }

        foreach (var device in cluster.Fencing)
        {
            var targets = device.Targets.Select(cluster.NameOf).Order(StringComparer.Ordinal);
            yield return ($"fencing.{device.Id}.targets", string.Join(' ', targets));
            foreach (var target in device.Targets)
            {
                // The distinct delays with which the other members would fence this target, without any random part.
                var level = new FencingLevel(target, [device]);
                var delays = (cluster.MemberNodes - target).Select(node => level.DelayOf(node, random: 0)).Distinct()
                    .Order();
                if (delays.Any(delay => delay > TimeSpan.Zero))
                    yield return (
                        $"fencing.{device.Id}.target-delay.{cluster.NameOf(target)}",
                        string.Join(" or ", delays.Select(TimeText.Write)));
            }
        }
    }

    /// <summary>Lists the constraints, each with a path that says what it constrains, and its strength.</summary>
    private static IEnumerable<(string Path, string Value)> NormalizeConstraints(ClusterConfiguration cluster)
    {
        var description = ClusterDescription.Of(cluster);
        foreach (var locations in description.Locations
            .GroupBy(each => $"constraints.location.{DescribeLocation(each)}"))
        {
            // Several locations for the same resource and node, or with the same rule, add up.
            var sum = locations.Select(each => each.Rules is [var rule] ? rule.Score : each.Score).Aggregate(Score.Add);
            // In a symmetric cluster, a score of zero for a node has no effect. A location without a node has a rule.
            var hasNoEffect = sum == 0 && cluster.Properties.SymmetricCluster && locations.First().Node is not null;
            if (!hasNoEffect) yield return (locations.Key, ScoreText.Write(sum));
            foreach (var each in locations.Where(each => each.Discovery != LocationConstraint.Always))
                yield return ($"{locations.Key}.resource-discovery", each.Discovery);
        }

        foreach (var constraint in description.TicketConstraints)
            yield return ($"constraints.ticket.{FormatRoleAndId(constraint.Role, constraint.Resource)} needs "
                + $"{constraint.Ticket}", constraint.LossPolicy);
        foreach (var constraint in description.Colocations)
        {
            var dependent = FormatRoleAndId(constraint.DependentRole, constraint.Dependent);
            var primary = FormatRoleAndId(constraint.PrimaryRole, constraint.Primary);
            var byAttribute = constraint.NodeAttribute is { } name ? $" by {name}" : "";
            var influence = constraint.Influence == false ? " without influence" : "";
            yield return (
                $"constraints.colocation.{dependent} with " + primary,
                ScoreText.Write(constraint.Score) + byAttribute + influence);
        }

        foreach (var constraint in description.Orders)
            yield return (
                $"constraints.order.{constraint.FirstAction} {string.Join(" or ", constraint.Firsts)} then "
                + $"{constraint.ThenAction} {constraint.Then}",
                $"{constraint.Kind}{(constraint.Symmetrical ? "" : ", not symmetrical")}");

        // Describes a location as "RESOURCE if RULE" or "GROUP on NODE". A member's score for a node is attributed to
        // its group.
        string DescribeLocation(LocationConstraint location) => location.Rules is [var rule]
            ? $"{FormatRoleAndId(location.Role, location.Resources[0])} if {RuleText.Write(rule)} {rule.ScoreAttribute}"
                .Trim()
            : $"{FormatRoleAndId(location.Role, GetGroupId(location.Resources[0]))} on {location.Node}";

        string GetGroupId(string id)
        {
            var index = cluster.FindGroupWith(id);
            return index >= 0 ? cluster.Groups[index].Id : id;
        }
    }

    private static string FormatRoleAndId(Role role, string id) => ConstraintImport.FormatRolePrefix(role) + id;
}
