using System.Text.RegularExpressions;
using System.Xml;
using Ocf.Pacemaker;

namespace Ocf.Cli;

/// <summary>
/// Holds a Pacemaker configuration as CIB XML, and imports it. A file in the syntax of crmsh or pcs is first converted
/// to XML, and positions in that XML are mapped back to the original file.
/// </summary>
internal sealed partial class CibFile
{
    private readonly IReadOnlyList<(string Path, string Text)> _files;

    /// <summary>The conversion of a crmsh or pcs text. Null if the file is XML already.</summary>
    private readonly CibText? _text;

    private CibFile(string path, string text, IReadOnlyList<(string Path, string Text)> files)
    {
        var kind = InputFormat.Of(text);
        var corosync = InputFormat.Find(files, InputKind.Corosync) is var (name, content)
            ? new CorosyncFile(name, content)
            : null;
        try
        {
            (Dialect, _text) = kind switch
            {
                InputKind.Crm => (CibDialect.Crm, CrmText.Read(text, corosync)),
                InputKind.PcsConfig => (CibDialect.Pcs, PcsConfig.Read(text, corosync)),
                InputKind.PcsScript => (CibDialect.Pcs, PcsScript.Read(text, corosync)),
                _ => (CibDialect.Xml, default(CibText)),
            };
        }
        catch (CibFault fault)
        {
            throw new CommandFailure(ExitCode.Usage, $"{path}:{fault.Message}");
        }

        _files = files;
        Path = path;
        Xml = _text?.Xml ?? Paste.Xml(text);
        // A file whose root is the configuration element is wrapped in a cib element. It has no status section.
        var bare = BeforeBareConfiguration().Match(Xml);
        if (bare.Success) Xml = Xml.Insert(bare.Length, "<cib>") + "</cib>";
        HasStatus = _text is null && !bare.Success;
    }

    public string Path { get; }

    public string Xml { get; }

    public CibDialect Dialect { get; }

    /// <summary>Whether the file's format can tell which nodes are online, and what they run.</summary>
    public bool HasStatus { get; }

    /// <summary>Remarks on what the conversion to XML left out or assumed.</summary>
    public IEnumerable<ImportRemark> Remarks => (_text?.Remarks ?? []).Select(each => each with { File = Path });

    /// <summary>
    /// Picks the Pacemaker configuration from a cluster's files. There must be exactly one, and at most one file of
    /// each other kind.
    /// </summary>
    /// <exception cref="CommandFailure">The files do not meet that rule, or a text has an error.</exception>
    public static CibFile Among(IReadOnlyList<(string Path, string Text)> files)
    {
        var byKind = files.ToLookup(file => GroupingKindOf(file.Text));
        foreach (var same in byKind)
        {
            var wrong = same.Key switch
            {
                InputKind.Yaml => "is a file of Ocf, not of Pacemaker",
                InputKind.Unknown => "is not a CIB, a text of crmsh or pcs, or a corosync.conf",
                InputKind.Booth when byKind.Count == 1 => "is a booth.conf, and needs the CIB of a site beside it",
                InputKind.Corosync when byKind.Count == 1 => "is a corosync.conf, and needs the CIB beside it",
                _ => null,
            };
            if (wrong is not null) throw Refusal($"{same.First().Path} {wrong}; {InputFormat.Query}");
            if (same.ToList() is [var first, var second, ..])
                throw Refusal($"{first.Path} and {second.Path} describe the same part of a cluster; name only one");
        }

        return byKind[InputKind.Xml].ToList() is [var (path, text)]
            ? new CibFile(path, text, files)
            : throw Refusal($"none of these files is a CIB; {InputFormat.Query}");

        // The texts of crmsh and pcs describe the same part of a cluster as a CIB, so they count as XML here.
        static InputKind GroupingKindOf(string content)
        {
            var kind = InputFormat.Of(content);
            return kind is InputKind.Crm or InputKind.PcsConfig or InputKind.PcsScript ? InputKind.Xml : kind;
        }

        static CommandFailure Refusal(string message) => new(ExitCode.Usage, message);
    }

    /// <summary>Maps a line of the XML to the line of the original file.</summary>
    public int LineOf(int line) => _text?.WordAt(line)?.Line ?? line;

    /// <summary>
    /// Imports the configuration together with the other files. A given Corosync, SBD or Booth file overrides the
    /// settings that pcs would have written to it.
    /// </summary>
    /// <exception cref="XmlException">See <see cref="Failure"/>.</exception>
    public ImportedCluster Import()
    {
        // For each file name in a remark, the function that maps its lines back to the original file.
        var lines = new Dictionary<string, Func<int, int>> { [Path] = LineOf };
        var remarks = Remarks.ToList();
        var imported = ImportedCluster.Read(
            (Path, Xml), Beside(InputKind.Corosync, _text?.Corosync), Beside(InputKind.Sbd, _text?.Sbd));
        if (Beside(InputKind.Booth, _text?.Booth) is var (path, booth))
            imported = BoothImport.Into(imported, path, booth);
        var located = imported.Remarks.Select(Marked).Select(each =>
            lines.TryGetValue(each.File, out var lineOf) ? each with { File = Path, Line = lineOf(each.Line) } : each);
        return imported with { Remarks = [.. located.Concat(remarks).Distinct().OrderBy(each => each.Impact)] };

        ImportRemark Marked(ImportRemark remark) =>
            remark.NamesDefaultTimeout && IsUnjudged(remark.Line, ShortTimeout.Check.Kind)
                ? remark with { IsAssumption = true }
                : remark;

        // Returns the name and text of the user's file of this kind, or else of the file that the pcs text implies.
        (string, string)? Beside(InputKind kind, ImpliedFile? implied)
        {
            var given = InputFormat.Find(_files, kind);
            if (implied is not { IsEmpty: false }) return given;
            lines[$"{Path} ({kind})"] = implied.LineOf;
            if (given is var (other, _))
                remarks.Add(new ImportRemark(Path, implied.LineOf(1), $"{other} takes the place of these settings")
                {
                    Impact = ImportImpact.Cosmetic,
                });
            return given ?? ($"{Path} ({kind})", implied.Text);
        }
    }

    /// <inheritdoc cref="CibText.IsPart"/>
    public bool IsPart => _text?.IsPart == true;

    /// <inheritdoc cref="CibText.HasLeftOut"/>
    public bool HasLeftOut => _text?.HasLeftOut == true;

    /// <summary>
    /// Returns whether the import assumed the element on that line of the XML, rather than finding it in the file.
    /// </summary>
    public bool IsGuess(int line) => _text?.IsGuess(line) == true;

    /// <summary>
    /// Returns false for a finding that rests on a guess: on operations that pcs would add, or on the nodes and devices
    /// of a cluster that the text shows only in part. The finding must still have its position in the XML.
    /// </summary>
    public bool Supports(Finding finding)
    {
        var isIncomplete = IsPart || HasLeftOut;
        if (isIncomplete && finding is { Kind: "no-fencing", IsError: true }) return false;
        var hasQuorumAssumption =
            _text?.Remarks.Any(each => each is { IsAssumption: true, Impact: ImportImpact.Quorum }) == true;
        if (hasQuorumAssumption && finding.Kind is "fence-race" or "unfenced-node" or "banned-everywhere") return false;
        return !IsUnjudged(finding.Line, finding.Kind);
    }

    /// <summary>
    /// Maps a finding's position to the original file. If the text is partial, an unknown resource is only a warning,
    /// because it may be defined elsewhere.
    /// </summary>
    public Finding Locate(Finding finding)
    {
        if (finding.Kind == "unknown-resource" && (IsPart || HasLeftOut))
            finding = finding with { IsError = false, Problem = $"{finding.Problem}, unless it is defined elsewhere" };
        return finding.File == Path && _text?.WordAt(finding.Line) is { } word
            ? finding with { Line = word.Line, Column = word.Column }
            : finding;
    }

    /// <summary>Converts an XML error into a command failure that gives the position in the original file.</summary>
    public CommandFailure Failure(XmlException fault) => new(
        ExitCode.Usage,
        _text?.WordAt(fault.LineNumber) is { } word
            ? $"{Path}:{word.Line}:{word.Column}: {fault.Message.Split($" Line {fault.LineNumber},")[0]}"
            : $"{Path}: {fault.Message}");

    private bool IsUnjudged(int line, string check) =>
        _text?.WordAt(line) is { } word && _text.SkippedChecks.Contains((word, check));

    /// <summary>Matches the whitespace, declarations and comments before a root element named configuration.</summary>
    [GeneratedRegex(@"\A(?>\s+|<\?.*?\?>|<!--.*?-->)*(?=<configuration[\s/>])", RegexOptions.Singleline)]
    private static partial Regex BeforeBareConfiguration();
}

/// <summary>The syntax in which a Pacemaker configuration is written.</summary>
internal enum CibDialect
{
    Xml,
    Crm,
    Pcs,
}
