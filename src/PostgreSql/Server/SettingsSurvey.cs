using System.Security.Cryptography;
using System.Text;

namespace Ocf.PostgreSql;

/// <summary>How the settings of a running server differ from its files, and from those of another copy.</summary>
internal sealed class SettingsSurvey
{
    private const string Rules = "pg_hba.conf";

    /// <summary>Settings that are specific to a node, and are not compared between copies.</summary>
    private static readonly string[] OfNode =
        ["listen_addresses", "cluster_name", "hba_file", "ident_file", "external_pid_file"];

    /// <summary>
    /// What <c>Digest</c> compares, by setting name: the number of a limit, or else a hash of the value.
    /// </summary>
    private readonly SortedDictionary<string, string> _values = new(StringComparer.Ordinal);

    /// <param name="commonFile">
    /// The file with the settings of the cluster file; see <see cref="OperatorSettings.CommonFile"/>.
    /// </param>
    public SettingsSurvey(Func<string, List<string[]>> query, ServerPaths paths, string commonFile)
    {
        var noted = ServerLimits.Noted(paths);
        // The name, value and file of each configuration line, except the limits that the agent has recorded itself.
        var lines = query("select lower(name), setting, sourcefile from pg_file_settings order by seqno")
            .FindAll(row => row[2] != paths.AutoConfig || !noted.Contains($"{row[0]}={row[1]}"));
        var limits = ServerLimits.Read(query, lines).ToList();
        // The columns are the name, the value, whether a restart is pending, and whether the operator's files set a
        // value other than the default.
        var rows = query("""
            select name, reset_val, pending_restart, source = 'configuration file'
                and reset_val is distinct from boot_val and sourcefile <> current_setting('config_file')
            from pg_settings where pending_restart or source = 'configuration file'
            """).FindAll(row => !ServerSettings.IsOwned(row[0]) && !limits.Exists(each => each.Name == row[0]));
        Pending =
        [
            .. rows.Where(row => row[2] == "t").Select(row => row[0])
                .Concat(limits.Where(each => each.Running != each.Wanted).Select(each => each.Name))
                .Order(StringComparer.Ordinal),
        ];
        LowersLimits = limits.Exists(each => each.Running > each.Wanted);
        Overridden = lines.Where(row => row[2] == commonFile).GroupBy(row => row[0], row => row[1])
            .FirstOrDefault(set => lines.FindLast(row => row[0] == set.Key) is [_, var value, var file]
                && file == paths.AutoConfig && value != set.Last())?.Key;

        foreach (var row in rows.Where(row => row[3] == "t" && !OfNode.Contains(row[0])))
            _values[row[0]] = Hash(row[1]);
        foreach (var (name, _, wanted) in limits) _values[name] = $"{wanted}";
        _values[Rules] = Hash(query("""
            select string_agg(concat_ws(' ', type, database, user_name, address, netmask, auth_method, options), ','
                order by line_number) from pg_hba_file_rules
            """)[0][0]);
    }

    /// <summary>The names of the settings that wait for a restart.</summary>
    public string[] Pending { get; }

    /// <summary>Whether a restart would lower one of the <c>ServerLimits</c>.</summary>
    public bool LowersLimits { get; }

    /// <summary>A setting of the cluster file that <c>ALTER SYSTEM</c> overrides here; null if there is none.</summary>
    public string? Overridden { get; }

    /// <summary>
    /// A digest of the settings for other copies to compare. A value may be a secret, so only a few bytes of its hash
    /// are included.
    /// </summary>
    public string Digest => string.Join(' ', _values.Select(each => $"{each.Key}={each.Value}"));

    /// <summary>Returns the names of the settings whose values differ in another <see cref="Digest"/>.</summary>
    public IEnumerable<string> DifferFrom(string digest)
    {
        var own = Digest.Split(' ');
        var theirs = digest.Split(' ');
        return digest == ""
            ? []
            : own.Except(theirs).Concat(theirs.Except(own)).Select(each => each.Split('=')[0]).Distinct()
                .Order(StringComparer.Ordinal);
    }

    private static string Hash(string value) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(value)), 0, 3);
}
