using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>
/// This node's own settings and rules, and the files that they name. They are read without a server, because a node
/// that was away during an upgrade runs none of the old version any more.
/// </summary>
/// <param name="common">The settings of the cluster file, which may name this node's files too.</param>
internal sealed partial class NodeConfiguration(ServerPaths paths, string common)
{
    /// <summary>A larger file that nothing names is more likely a log or a dump than a certificate.</summary>
    private const long MaxUnnamedBytes = 1 << 20;

    /// <summary>These would lead to the files of the old version.</summary>
    private static readonly string[] Places = ["hba_file", "ident_file", "external_pid_file"];

    private readonly List<Assignment> _own = ConfigurationText.Read(paths.Config);

    public ServerPaths Paths => paths;

    /// <summary>
    /// Those of all included files. <c>ALTER SYSTEM</c> has its own file, which is among the entries.
    /// </summary>
    public string Settings => string.Concat(
        from line in _own
        let name = line.Name.ToLowerInvariant()
        where !ServerSettings.IsOwned(name) && !Places.Contains(name) && !IsDebiansName(line)
        select OperatorSettings.LineOf(name, line.Value));

    /// <summary>The paths of the files with the rules, by their usual names.</summary>
    public Dictionary<string, string> RuleFiles => new()
    {
        ["pg_hba.conf"] = All.ValueOf("hba_file") ?? $"{paths.ConfigFolder}/pg_hba.conf",
        ["pg_ident.conf"] = All.ValueOf("ident_file") ?? $"{paths.ConfigFolder}/pg_ident.conf",
    };

    /// <summary>The operator's small files in the data directory, and whatever a setting names there.</summary>
    public string[] DataEntries =>
    [
        .. OwnedFiles.OthersIn(paths.Data).Except([paths.Config, .. RuleFiles.Values]).Where(entry =>
            new FileInfo(entry) is { Exists: true, Length: <= MaxUnnamedBytes } || IsNamed(entry, mayBeRelative: true)),
    ];

    /// <summary>What the rules include, what a setting names beside them, and Debian's <c>environment</c>.</summary>
    public string[] ConfigEntries =>
    [
        .. RuleFiles.Values.SelectMany(file => IncludedBy(file, depth: 0)).Union(
            paths.ConfigFolder == paths.Data
                ? []
                : ServerFiles.EntriesOf(paths.ConfigFolder).Where(entry =>
                    IsNamed(entry, mayBeRelative: false) || Path.GetFileName(entry) == "environment"))
            .Except([paths.Config, .. RuleFiles.Values]),
    ];

    /// <summary>The server creates only the last part of this path.</summary>
    public string? RelativeLogFolder => All.ValueOf("log_directory")?.Replace($"{paths.Data}/", "") is { } folder
        && folder.Contains('/') && !Path.IsPathRooted(folder) && !folder.Contains("..")
            ? folder
            : null;

    private List<Assignment> All =>
        field ??= [.. _own, .. ConfigurationText.Parse(common), .. ConfigurationText.Read(paths.AutoConfig)];

    /// <summary>Lets the absolute paths in settings lead to the folders of the new version.</summary>
    public string Relocate(string settings, ServerPaths next) =>
        settings.Replace($"{paths.Data}/", $"{next.Data}/").Replace($"{paths.ConfigFolder}/", $"{next.ConfigFolder}/");

    /// <summary>The entries beside that file to which its includes and its lists of names lead.</summary>
    private static IEnumerable<string> IncludedBy(string file, int depth)
    {
        const int maxDepth = 10;
        var folder = Path.GetDirectoryName(file) ?? "/";
        var entries = RuleInclusion().Matches(Comment().Replace(ServerFiles.Peek(file), ""))
            .Select(each => FirstPartOf(each.Groups["path"].Value)).Where(name => name is not ("" or ".."))
            .Select(name => Path.Combine(folder, name)).Where(Path.Exists).ToList();
        return depth == maxDepth ? entries : entries.Concat(entries.SelectMany(each => IncludedBy(each, depth + 1)));
    }

    /// <summary>Empty for an absolute path.</summary>
    private static string FirstPartOf(string path) => path.Split('/').SkipWhile(part => part == ".").FirstOrDefault("");

    /// <summary>Debian names a server after its folder, which has the version.</summary>
    private bool IsDebiansName(Assignment line) =>
        line.Sets("cluster_name") && paths.Config.EndsWith($"/{line.Value}/postgresql.conf", StringComparison.Ordinal);

    /// <summary>A relative path in a setting or in a command begins in the data directory.</summary>
    private bool IsNamed(string entry, bool mayBeRelative) => All
        .Where(line => PathSetting().IsMatch(line.Name) && !Places.Any(line.Sets))
        .SelectMany(line => WordSeparator().Split(line.Value).Append(line.Value))
        .Any(word => $"{word}/".StartsWith($"{entry}/", StringComparison.Ordinal)
            || (mayBeRelative && FirstPartOf(word) == Path.GetFileName(entry)));

    [GeneratedRegex(@"(file|_dir|command|path)\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex PathSetting();

    [GeneratedRegex("""[\s"'=;<>|&()]+""")]
    private static partial Regex WordSeparator();

    [GeneratedRegex("#.*")]
    private static partial Regex Comment();

    [GeneratedRegex(
        """(^\s*include(_if_exists|_dir)?\s+|[\s,]@)"?(?<path>[^\s,"]+)""",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex RuleInclusion();
}
