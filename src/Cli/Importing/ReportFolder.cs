using System.Text.RegularExpressions;

namespace Ocf.Cli;

/// <summary>
/// Picks the files of a cluster from an unpacked <c>crm_report</c>, <c>crm report</c> or sos report. Such a folder has
/// a copy of each file for each node, or one at its top that the nodes' folders link to.
/// </summary>
internal static partial class ReportFolder
{
    private const int MaxDepth = 6;
    private const int MaxEntries = 500_000;
    private const int MaxCopies = 256;

    /// <summary>The configuration files that are read together with the CIB.</summary>
    private static readonly (string Name, InputKind Kind)[] Companions =
        [("corosync.conf", InputKind.Corosync), ("sbd", InputKind.Sbd), ("booth.conf", InputKind.Booth)];

    /// <summary>Reads the newest CIB and its companion files, and lists the chosen files on standard error.</summary>
    public static List<(string Path, string Text)> Read(string folder, Terminal terminal)
    {
        var pathsByName = FindFilesByName(folder);
        var cib = FindNewestCib(folder, ReadCopies("cib.xml"));
        var files = new List<(string Path, string Text)> { (cib, ClusterText.Read(cib, terminal)) };
        foreach (var (name, kind) in Companions)
        {
            // Prefer the copy that is nearest to the CIB in the folder tree, which is that of the same node.
            var copies = ReadCopies(name).Where(each => InputFormat.Detect(each.Text) == kind)
                .OrderByDescending(each => each.Path.AsSpan().CommonPrefixLength(cib)).ToList();
            files.AddRange(copies.Take(1));
            foreach (var (other, _) in copies.Where(each => each.Text != copies[0].Text))
                terminal.Error.WriteLine($"{other}: warning: this file differs from {copies[0].Path}, and is left out");
        }

        terminal.Error.WriteLine($"{folder}: note: reading {string.Join(", ", files.Select(each => each.Path))}");
        return files;

        IEnumerable<(string Path, string Text)> ReadCopies(string name) => pathsByName[name].Count() > MaxCopies
            ? throw Refusal($"{folder} has more than {MaxCopies} of {name}; name the folder of one report")
            : pathsByName[name].Select(path => (path, ClusterText.Read(path, terminal, refusesForeignFormats: false)));
    }

    /// <summary>
    /// Returns the path of the newest CIB. A node that was down has an outdated one, or an error message in its place.
    /// </summary>
    private static string FindNewestCib(string folder, IEnumerable<(string Path, string Text)> copies)
    {
        // CIBs are ranked by Pacemaker's three version counters. On a tie, the CIB of the coordinator wins, whose
        // folder a report marks with a file named DC.
        var cibs = (
            from copy in copies
            where InputFormat.Detect(copy.Text) == InputKind.Xml
            let root = CibRootTag().Match(copy.Text).Value
            let clusterName = AttributeValue(ClusterNameTag().Match(copy.Text).Value, "value")
            let rank = (
                NumericAttribute(root, "admin_epoch"),
                NumericAttribute(root, "epoch"),
                NumericAttribute(root, "num_updates"),
                File.Exists(Path.Join(Path.GetDirectoryName(copy.Path), "DC")))
            select (copy.Path, Cluster: clusterName, Rank: rank)).ToList();
        var onePerCluster = cibs.Where(each => each.Cluster != "").DistinctBy(each => each.Cluster).ToList();
        if (onePerCluster is [var first, var second, ..])
            throw Refusal($"{first.Path} and {second.Path} are of different clusters; name the folder of one");
        return cibs is []
            ? throw Refusal(
                $"{folder} is a directory without a cib.xml; name the files in it, or {InputFormat.QueryAdvice}")
            : cibs.MaxBy(each => each.Rank).Path;

        static long NumericAttribute(string tag, string name) =>
            Pacemaker.CibElement.ParseNumber(AttributeValue(tag, name));

        static string AttributeValue(string tag, string name) =>
            Regex.Match(tag, $"\\s{name}=[\"']([^\"']*)").Groups[1].Value;
    }

    /// <summary>
    /// Finds the relevant files below the folder, by name. Links are skipped, because a link in an untrusted archive
    /// could name any file of this machine. Empty files are skipped too, because they may be pipes or devices, whose
    /// reading would block.
    /// </summary>
    private static ILookup<string, string> FindFilesByName(string folder)
    {
        var options = new EnumerationOptions
        {
            RecurseSubdirectories = true, MaxRecursionDepth = MaxDepth, AttributesToSkip = FileAttributes.ReparsePoint,
        };
        var allFiles = Directory.EnumerateFiles(folder, "*", options).Take(MaxEntries + 1).ToList();
        if (allFiles.Count > MaxEntries)
            throw Refusal($"{folder} has more than {MaxEntries} files; name those to be read");
        string[] names = ["cib.xml", .. Companions.Select(each => each.Name)];
        // The one exception: if the folder is that of a single node, its cib.xml may be a link to ../cib.xml, the
        // report's shared copy. Follow links of exactly that form.
        var linkTargets = names.Where(name => new FileInfo(Path.Join(folder, name)).LinkTarget == $"../{name}")
            .Select(name => Path.Join(folder, "..", name));
        return allFiles.Concat(linkTargets)
            .Where(path => names.Contains(Path.GetFileName(path))
                && new FileInfo(path) is { Exists: true, LinkTarget: null, Length: > 0 })
            .Order(StringComparer.Ordinal).ToLookup(path => Path.GetFileName(path));
    }

    private static CommandFailure Refusal(string message) => new(ExitCode.Usage, message);

    [GeneratedRegex(@"<cib\s[^>]*")]
    private static partial Regex CibRootTag();

    [GeneratedRegex(@"<nvpair\s[^<>]*name=.cluster-name[""'][^>]*")]
    private static partial Regex ClusterNameTag();
}
