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
    /// <summary>All input files of the cluster, such as its corosync.conf, including this one.</summary>
    private readonly IReadOnlyList<(string Path, string Text)> _files;

    /// <summary>The conversion of a crmsh or pcs text. Null if the file is XML already.</summary>
    private readonly CibText? _convertedText;

    private CibFile(string path, string text, IReadOnlyList<(string Path, string Text)> files)
    {
        var kind = InputFormat.Detect(text);
        var corosyncSource = InputFormat.FindFileOfKind(files, InputKind.Corosync);
        var corosync = corosyncSource is { } source ? new CorosyncFile(source.Path, source.Text) : null;
        try
        {
            (Dialect, _convertedText) = kind switch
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
        Xml = _convertedText?.Xml ?? PastedText.ExtractXml(text);
        // A file whose root is the configuration element is wrapped in a cib element. It has no status section.
        var bareConfiguration = BeforeBareConfiguration().Match(Xml);
        if (bareConfiguration.Success) Xml = Xml.Insert(bareConfiguration.Length, "<cib>") + "</cib>";
        HasStatus = _convertedText is null && !bareConfiguration.Success;
    }

    public string Path { get; }

    public string Xml { get; }

    public CibDialect Dialect { get; }

    /// <summary>Whether the file's format can tell which nodes are online, and what they run.</summary>
    public bool HasStatus { get; }

    /// <summary>Remarks on what the conversion to XML left out or assumed.</summary>
    public IEnumerable<ImportRemark> Remarks =>
        (_convertedText?.Remarks ?? []).Select(each => each with { File = Path });

    /// <summary>
    /// Picks the Pacemaker configuration from a cluster's files. There must be exactly one, and at most one file of
    /// each other kind.
    /// </summary>
    /// <exception cref="CommandFailure">The files do not meet that rule, or a text has an error.</exception>
    public static CibFile SelectFrom(IReadOnlyList<(string Path, string Text)> files)
    {
        var byKind = files.ToLookup(file => DetectGroupingKind(file.Text));
        foreach (var filesOfKind in byKind)
        {
            var problem = filesOfKind.Key switch
            {
                InputKind.Yaml => "is a file of Ocf, not of Pacemaker",
                InputKind.Unknown => "is not a CIB, a text of crmsh or pcs, or a corosync.conf",
                InputKind.Booth when byKind.Count == 1 => "is a booth.conf, and needs the CIB of a site beside it",
                InputKind.Corosync when byKind.Count == 1 => "is a corosync.conf, and needs the CIB beside it",
                _ => null,
            };
            if (problem is not null)
                throw CreateUsageFailure($"{filesOfKind.First().Path} {problem}; {InputFormat.QueryAdvice}");
            if (filesOfKind.ToList() is [var first, var second, ..])
                throw CreateUsageFailure(
                    $"{first.Path} and {second.Path} describe the same part of a cluster; name only one");
        }

        return byKind[InputKind.Xml].ToList() is [var (path, text)]
            ? new CibFile(path, text, files)
            : throw CreateUsageFailure($"none of these files is a CIB; {InputFormat.QueryAdvice}");

        // The texts of crmsh and pcs describe the same part of a cluster as a CIB, so they count as XML here.
        static InputKind DetectGroupingKind(string content)
        {
            var kind = InputFormat.Detect(content);
            return kind is InputKind.Crm or InputKind.PcsConfig or InputKind.PcsScript ? InputKind.Xml : kind;
        }

        static CommandFailure CreateUsageFailure(string message) => new(ExitCode.Usage, message);
    }

    /// <summary>Maps a line of the XML to the line of the original file.</summary>
    public int GetOriginalLine(int line) => _convertedText?.WordAt(line)?.Line ?? line;

    /// <summary>
    /// Imports the configuration together with its companion files: those of Corosync, SBD and Booth. A pcs text may
    /// hold settings that pcs would write to such a file; the file made from them is called implied. A companion file
    /// that the user gave overrides the implied one.
    /// </summary>
    /// <exception cref="XmlException">See <see cref="ToCommandFailure"/>.</exception>
    public ImportedCluster Import()
    {
        // For each file name in a remark, the function that maps its lines back to the original file.
        var lineMappers = new Dictionary<string, Func<int, int>> { [Path] = GetOriginalLine };
        var remarks = Remarks.ToList();
        var corosyncFile = SelectCompanionFile(InputKind.Corosync, _convertedText?.Corosync);
        var sbdFile = SelectCompanionFile(InputKind.Sbd, _convertedText?.Sbd);
        var imported = ImportedCluster.Read((Path, Xml), corosyncFile, sbdFile);
        if (SelectCompanionFile(InputKind.Booth, _convertedText?.Booth) is var (path, booth))
            imported = BoothImport.AddTicketsTo(imported, path, booth);
        var mappedRemarks = imported.Remarks.Select(MarkAssumption).Select(MapToOriginalFile);
        return imported with { Remarks = [.. mappedRemarks.Concat(remarks).Distinct().OrderBy(each => each.Impact)] };

        ImportRemark MapToOriginalFile(ImportRemark remark) =>
            lineMappers.TryGetValue(remark.File, out var lineOf)
                ? remark with { File = Path, Line = lineOf(remark.Line) }
                : remark;

        // If a resource omits an operation, the import remarks that the default timeout applies. But pcs may add that
        // operation with a timeout of its own, and then the remark is only an assumption. The resources to which pcs
        // would add operations are those for which the check for short timeouts is skipped.
        ImportRemark MarkAssumption(ImportRemark remark) =>
            remark.NamesDefaultTimeout && IsCheckSkipped(remark.Line, ShortTimeout.Check.Kind)
                ? remark with { IsAssumption = true }
                : remark;

        // Returns the name and text of the user's file of this kind, or else of the file that the pcs text implies, or
        // null. Also registers the implied file in lineMappers, and adds a remark if the user's file overrides it.
        (string, string)? SelectCompanionFile(InputKind kind, ImpliedFile? implied)
        {
            var explicitFile = InputFormat.FindFileOfKind(_files, kind);
            if (implied is not { IsEmpty: false }) return explicitFile;
            var impliedPath = $"{Path} ({kind})";
            lineMappers[impliedPath] = implied.GetSourceLine;
            if (explicitFile is var (explicitPath, _))
                remarks.Add(new ImportRemark(
                    Path, implied.GetSourceLine(1), $"{explicitPath} takes the place of these settings")
                {
                    Impact = ImportImpact.Cosmetic,
                });
            return explicitFile ?? (impliedPath, implied.Text);
        }
    }

    /// <summary>
    /// Whether the text lists no nodes. It then extends a cluster whose other resources and devices it does not show.
    /// </summary>
    public bool IsPartial => _convertedText?.IsPartial == true;

    /// <summary>Whether the text is a script in which a command that may change the CIB was skipped.</summary>
    public bool HasSkippedCommands => _convertedText?.HasSkippedCommands == true;

    /// <summary>
    /// Returns whether the import assumed the element on that line of the XML, rather than finding it in the file.
    /// </summary>
    public bool IsGuess(int line) => _convertedText?.IsGuess(line) == true;

    /// <summary>
    /// Returns false for a finding that rests on a guess: on operations that pcs would add, or on the nodes and devices
    /// of a cluster that the text shows only in part. Call this before <see cref="MapFindingToOriginalFile"/>, because
    /// it needs the finding's position in the XML.
    /// </summary>
    public bool IsReliable(Finding finding)
    {
        var isIncomplete = IsPartial || HasSkippedCommands;
        // The fence devices may be defined in the part that the text does not show.
        if (isIncomplete && finding is { Kind: "no-fencing", IsError: true }) return false;

        // These three findings depend on the cluster's nodes and quorum, which the conversion may have had to assume.
        var hasQuorumAssumption =
            _convertedText?.Remarks.Any(each => each is { IsAssumption: true, Impact: ImportImpact.Quorum }) == true;
        if (hasQuorumAssumption && finding.Kind is "fence-race" or "unfenced-node" or "banned-everywhere") return false;
        return !IsCheckSkipped(finding.Line, finding.Kind);
    }

    /// <summary>
    /// Maps a finding's position to the original file. If the text is partial, an unknown resource is only a warning,
    /// because it may be defined elsewhere.
    /// </summary>
    public Finding MapFindingToOriginalFile(Finding finding)
    {
        if (finding.Kind == "unknown-resource" && (IsPartial || HasSkippedCommands))
            finding = finding with { IsError = false, Problem = $"{finding.Problem}, unless it is defined elsewhere" };
        return finding.File == Path && _convertedText?.WordAt(finding.Line) is { } word
            ? finding with { Line = word.Line, Column = word.Column }
            : finding;
    }

    /// <summary>Converts an XML error into a command failure that gives the position in the original file.</summary>
    public CommandFailure ToCommandFailure(XmlException fault) => new(
        ExitCode.Usage,
        _convertedText?.WordAt(fault.LineNumber) is { } word
            // An XML error's message ends with its position in the XML (" Line N, position M."), which is cut off.
            ? $"{Path}:{word.Line}:{word.Column}: {fault.Message.Split($" Line {fault.LineNumber},")[0]}"
            : $"{Path}: {fault.Message}");

    /// <summary>
    /// Returns whether a check cannot judge the resource on this line of the XML, because pcs would add operations to
    /// it. <c>WordAt</c> returns the word of the original text from which a line was made.
    /// </summary>
    private bool IsCheckSkipped(int line, string check) =>
        _convertedText?.WordAt(line) is { } word && _convertedText.SkippedChecks.Contains((word, check));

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
