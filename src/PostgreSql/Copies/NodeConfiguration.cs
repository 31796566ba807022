using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>
/// Reads this node's own PostgreSQL settings and authentication rules, and finds the files that they refer to. It works
/// without a server, because a node that was down during an upgrade no longer runs a server of the old version.
/// </summary>
/// <param name="clusterSettings">The settings of the cluster file, which may name this node's files too.</param>
/// <remarks>
/// An upgrade uses this class to carry the node's configuration over to the new major version. An "entry" is a file or
/// a folder. The "rule files" are <c>pg_hba.conf</c> and <c>pg_ident.conf</c>, which hold the authentication rules.
/// </remarks>
internal sealed partial class NodeConfiguration(ServerPaths paths, string clusterSettings)
{
    /// <summary>
    /// The size limit for a file that no setting refers to. A larger one is more likely a log or a dump than a
    /// certificate.
    /// </summary>
    private const long MaxUnreferencedBytes = 1 << 20;

    /// <summary>Settings that are not carried over, because they would point to the files of the old version.</summary>
    private static readonly string[] VersionPathSettings = ["hba_file", "ident_file", "external_pid_file"];

    private readonly List<Assignment> _nodeSettings = ConfigurationText.Read(paths.Config);

    public ServerPaths Paths => paths;

    /// <summary>
    /// The text of the settings to carry over: those of the main configuration file and all files that it includes,
    /// except the ones that the agent sets itself or that are tied to the old version. The settings from
    /// <c>ALTER SYSTEM</c> are in a file of their own, which <see cref="DataEntries"/> lists.
    /// </summary>
    public string Settings => string.Concat(
        from line in _nodeSettings
        let name = line.Name.ToLowerInvariant()
        where !ServerSettings.IsOwned(name) && !VersionPathSettings.Contains(name) && !IsDebianClusterName(line)
        select OperatorSettings.FormatLine(name, line.Value));

    /// <summary>The path of each rule file, keyed by the file's default name.</summary>
    public Dictionary<string, string> RuleFiles => new()
    {
        ["pg_hba.conf"] = AllSettings.ValueOf("hba_file") ?? $"{paths.ConfigFolder}/pg_hba.conf",
        ["pg_ident.conf"] = AllSettings.ValueOf("ident_file") ?? $"{paths.ConfigFolder}/pg_ident.conf",
    };

    /// <summary>
    /// The entries to carry over from the data directory: those that the operator has put there, if they are small
    /// files or a setting refers to them.
    /// </summary>
    public string[] DataEntries =>
    [
        .. OwnedFiles.OperatorEntriesIn(paths.Data)
            .Except([paths.Config, .. RuleFiles.Values])
            .Where(entry => IsSmallFile(entry) || IsReferenced(entry, mayBeRelative: true)),
    ];

    /// <summary>
    /// The files that the authentication rules include, the entries of the configuration folder that a setting refers
    /// to, and Debian's <c>environment</c> file.
    /// </summary>
    public string[] ConfigEntries
    {
        get
        {
            var included = RuleFiles.Values.SelectMany(file => FindIncludedEntries(file, depth: 0));
            string[] inConfigFolder =
                paths.ConfigFolder == paths.Data ? [] : ServerFiles.ListEntries(paths.ConfigFolder);
            var referenced = inConfigFolder
                .Where(entry => IsReferenced(entry, mayBeRelative: false) || Path.GetFileName(entry) == "environment");
            return [.. included.Union(referenced).Except([paths.Config, .. RuleFiles.Values])];
        }
    }

    /// <summary>
    /// The log folder, if it is a nested path inside the data directory, such as <c>log/server</c>; otherwise null.
    /// Such a folder must be created in advance, because the server creates only the last component of the path.
    /// </summary>
    public string? RelativeLogFolder
    {
        get
        {
            var folder = AllSettings.ValueOf("log_directory")?.Replace($"{paths.Data}/", "");
            if (folder is null) return null;
            var isNestedInData = folder.Contains('/') && !Path.IsPathRooted(folder) && !folder.Contains("..");
            return isNestedInData ? folder : null;
        }
    }

    /// <summary>The settings of this node's files, the cluster file and <c>ALTER SYSTEM</c>, in that order.</summary>
    private List<Assignment> AllSettings =>
        field ??= [.. _nodeSettings, .. ConfigurationText.Parse(clusterSettings),
            .. ConfigurationText.Read(paths.AutoConfig)];

    /// <summary>Rewrites the absolute paths in the settings to point to the folders of the new version.</summary>
    public string Relocate(string settings, ServerPaths next) =>
        settings.Replace($"{paths.Data}/", $"{next.Data}/").Replace($"{paths.ConfigFolder}/", $"{next.ConfigFolder}/");

    private static bool IsSmallFile(string path) =>
        new FileInfo(path) is { Exists: true, Length: <= MaxUnreferencedBytes };

    /// <summary>
    /// Returns the entries next to a rule file that it refers to through includes or name lists, recursively.
    /// </summary>
    private static IEnumerable<string> FindIncludedEntries(string file, int depth)
    {
        const int maxDepth = 10;
        var folder = Path.GetDirectoryName(file) ?? "/";
        var rules = Comment().Replace(ServerFiles.ReadIfAccessible(file), "");
        // For a path such as rules/local.conf, the entry is the whole folder "rules".
        var names = RuleInclusion().Matches(rules)
            .Select(each => GetFirstPathComponent(each.Groups["path"].Value))
            .Where(name => name is not ("" or ".."));
        var entries = names.Select(name => Path.Combine(folder, name)).Where(Path.Exists).ToList();
        return depth == maxDepth
            ? entries
            : entries.Concat(entries.SelectMany(each => FindIncludedEntries(each, depth + 1)));
    }

    /// <summary>Returns the first component of a relative path, or an empty string for an absolute path.</summary>
    private static string GetFirstPathComponent(string path) =>
        path.Split('/').SkipWhile(part => part == ".").FirstOrDefault("");

    /// <summary>
    /// Whether the line sets Debian's default <c>cluster_name</c>, which is derived from the folder and so contains the
    /// version.
    /// </summary>
    private bool IsDebianClusterName(Assignment line) =>
        line.Sets("cluster_name") && paths.Config.EndsWith($"/{line.Value}/postgresql.conf", StringComparison.Ordinal);

    /// <summary>
    /// Whether a setting refers to that file or folder. A relative path in a setting or a command is relative to the
    /// data directory.
    /// </summary>
    private bool IsReferenced(string entry, bool mayBeRelative)
    {
        var pathSettings =
            AllSettings.Where(line => PathSetting().IsMatch(line.Name) && !VersionPathSettings.Any(line.Sets));
        // A value is either a shell command, of which any word may be a path, or one path that may contain spaces.
        var words = pathSettings.SelectMany(line => WordSeparator().Split(line.Value).Append(line.Value));
        // With the slashes appended, a word matches the entry itself and anything below it, but not a longer name.
        return words.Any(word => $"{word}/".StartsWith($"{entry}/", StringComparison.Ordinal)
            || (mayBeRelative && GetFirstPathComponent(word) == Path.GetFileName(entry)));
    }

    /// <summary>Matches the name of a setting whose value may contain paths.</summary>
    [GeneratedRegex(@"(file|_dir|command|path)\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex PathSetting();

    /// <summary>Matches the characters that separate the words of a shell command.</summary>
    [GeneratedRegex("""[\s"'=;<>|&()]+""")]
    private static partial Regex WordSeparator();

    [GeneratedRegex("#.*")]
    private static partial Regex Comment();

    /// <summary>Captures the path of an include directive, or of an <c>@file</c> name list, in a rule file.</summary>
    [GeneratedRegex(
        """(^\s*include(_if_exists|_dir)?\s+|[\s,]@)"?(?<path>[^\s,"]+)""",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex RuleInclusion();
}
