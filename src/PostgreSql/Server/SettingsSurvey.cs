using System.Security.Cryptography;
using System.Text;

namespace Ocf.PostgreSql;

/// <summary>
/// A snapshot of a running server's settings. It shows which settings wait for a restart, which are overridden by
/// <c>ALTER SYSTEM</c>, and which differ from those of another copy.
/// </summary>
/// <remarks>
/// "Limits" are the settings such as <c>max_connections</c> that a standby needs at least as high as its primary. The
/// agent passes them to the server itself (see <see cref="ServerLimits"/>), so they are surveyed separately.
/// </remarks>
internal sealed class SettingsSurvey
{
    /// <summary>The name under which the digest lists the client authentication rules.</summary>
    private const string HbaRulesKey = "pg_hba.conf";

    /// <summary>Settings that are specific to a node, and are not compared between copies.</summary>
    private static readonly string[] NodeSpecificSettings =
        ["listen_addresses", "cluster_name", "hba_file", "ident_file", "external_pid_file"];

    /// <summary>
    /// The content of <see cref="Digest"/>, by setting name: the value of a limit, or a hash of any other value.
    /// </summary>
    private readonly SortedDictionary<string, string> _values = new(StringComparer.Ordinal);

    /// <param name="commonFile">
    /// The file with the settings of the cluster file; see <see cref="OperatorSettings.CommonFile"/>.
    /// </param>
    public SettingsSurvey(Func<string, List<string[]>> query, ServerPaths paths, string commonFile)
    {
        var lines = QueryConfigurationLines(query, paths);
        var limits = ServerLimits.ReadRunningAndWantedValues(query, lines).ToList();

        // Leave out the limits, and the other settings that the agent controls.
        var settings = QuerySettings(query).FindAll(
            setting => !ServerSettings.IsOwned(setting.Name) && !limits.Exists(limit => limit.Name == setting.Name));
        var pendingSettings = settings.Where(each => each.IsRestartPending).Select(each => each.Name);
        var pendingLimits = limits.Where(each => each.Running != each.Wanted).Select(each => each.Name);
        PendingRestart = [.. pendingSettings.Concat(pendingLimits).Order(StringComparer.Ordinal)];
        LowersLimits = limits.Exists(each => each.Running > each.Wanted);
        OverriddenSetting = FindOverriddenSetting(lines, commonFile, paths);

        // Collect the content of the digest.
        foreach (var setting in settings.Where(each => each.IsCustomized && !NodeSpecificSettings.Contains(each.Name)))
            _values[setting.Name] = Hash(setting.Value);
        foreach (var (name, _, wanted) in limits) _values[name] = $"{wanted}";
        _values[HbaRulesKey] = Hash(query("""
            select string_agg(concat_ws(' ', type, database, user_name, address, netmask, auth_method, options), ','
                order by line_number) from pg_hba_file_rules
            """)[0][0]);
    }

    /// <summary>The names of the settings that wait for a restart.</summary>
    public string[] PendingRestart { get; }

    /// <summary>Whether a restart would lower one of the <c>ServerLimits</c>.</summary>
    public bool LowersLimits { get; }

    /// <summary>A setting of the cluster file that <c>ALTER SYSTEM</c> overrides here; null if there is none.</summary>
    public string? OverriddenSetting { get; }

    /// <summary>
    /// A digest of the settings for other copies to compare. A value may be a secret, so only a few bytes of its hash
    /// are included.
    /// </summary>
    public string Digest => string.Join(' ', _values.Select(each => $"{each.Key}={each.Value}"));

    /// <summary>Returns the names of the settings whose values differ in another <see cref="Digest"/>.</summary>
    public IEnumerable<string> FindDifferences(string digest)
    {
        var ownEntries = Digest.Split(' ');
        var otherEntries = digest.Split(' ');
        if (digest == "") return [];
        var differingEntries = ownEntries.Except(otherEntries).Concat(otherEntries.Except(ownEntries));
        return differingEntries.Select(each => each.Split('=')[0]).Distinct().Order(StringComparer.Ordinal);
    }

    /// <summary>
    /// Returns the name, value and file of each configuration line. Leaves out the lines in which the agent itself has
    /// recorded the limits in <c>postgresql.auto.conf</c>.
    /// </summary>
    private static List<string[]> QueryConfigurationLines(Func<string, List<string[]>> query, ServerPaths paths)
    {
        var notedLimits = ServerLimits.ReadNotedLimits(paths);
        return query("select lower(name), setting, sourcefile from pg_file_settings order by seqno")
            .FindAll(row => row[2] != paths.AutoConfig || !notedLimits.Contains($"{row[0]}={row[1]}"));
    }

    /// <summary>
    /// Returns the settings that come from a file or wait for a restart. A setting is customized if the operator's
    /// files give it a value other than the default.
    /// </summary>
    private static List<(string Name, string Value, bool IsRestartPending, bool IsCustomized)> QuerySettings(
        Func<string, List<string[]>> query)
    {
        var rows = query("""
            select name, reset_val, pending_restart, source = 'configuration file'
                and reset_val is distinct from boot_val and sourcefile <> current_setting('config_file')
            from pg_settings where pending_restart or source = 'configuration file'
            """);
        return [.. rows.Select(row => (row[0], row[1], row[2] == "t", row[3] == "t"))];
    }

    /// <summary>
    /// Returns the first setting of the cluster file to which <c>ALTER SYSTEM</c> gives another value, or null.
    /// </summary>
    /// <param name="lines">The name, value and file of each configuration line, in the order of reading.</param>
    private static string? FindOverriddenSetting(List<string[]> lines, string commonFile, ServerPaths paths)
    {
        var commonValuesByName = lines.Where(row => row[2] == commonFile).GroupBy(row => row[0], row => row[1]);
        foreach (var commonValues in commonValuesByName)
        {
            var effectiveLine = lines.FindLast(row => row[0] == commonValues.Key);
            if (effectiveLine is [_, var value, var file] && file == paths.AutoConfig && value != commonValues.Last())
                return commonValues.Key;
        }

        return null;
    }

    private static string Hash(string value) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(value)), 0, 3);
}
