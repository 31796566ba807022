using Ocf.Pacemaker;

namespace Ocf.Cli;

/// <summary>A Pacemaker configuration as XML, whether its file has that or the text of the crm shell.</summary>
internal sealed class CibFile
{
    private readonly CrmText? _crm;

    private CibFile(string path, string text)
    {
        try
        {
            _crm = InputFormat.Of(text) == InputKind.Crm ? new CrmText(text) : null;
            (Path, Xml) = (path, _crm?.Xml ?? text);
        }
        catch (CrmFault fault)
        {
            throw new CommandFailure(ExitCode.Usage, $"{path}:{fault.Message}");
        }
    }

    public string Path { get; }

    public string Xml { get; }

    public bool IsCrm => _crm is not null;

    public CibDialect Dialect => IsCrm ? CibDialect.Crm : CibDialect.Xml;

    public IEnumerable<ImportRemark> Remarks =>
        from word in _crm?.Valueless ?? []
        select new ImportRemark(Path, word.Line, $"{word.Shown} has no value, so it has no effect")
        {
            Impact = ImportImpact.Operation,
        };

    /// <summary>The files of a cluster are one configuration, and at most one file of each other kind.</summary>
    /// <exception cref="CommandFailure">They are not, or the text of the crm shell has a mistake.</exception>
    public static CibFile Among(IReadOnlyList<(string Path, string Text)> files)
    {
        var byKind = files.ToLookup(
            file => InputFormat.Of(file.Text) is var kind and not InputKind.Crm ? kind : InputKind.Xml);
        foreach (var same in byKind)
        {
            var wrong = same.Key switch
            {
                InputKind.Yaml => "is a file of Ocf, not of Pacemaker",
                InputKind.Unknown => "is not a CIB, the text of 'crm configure show' or a corosync.conf",
                InputKind.Corosync when byKind.Count == 1 => "is a corosync.conf, and needs the CIB beside it",
                _ => null,
            };
            if (wrong is not null) throw Refusal($"{same.First().Path} {wrong}; {InputFormat.Query}");
            if (same.ToList() is [var first, var second, ..])
                throw Refusal($"{first.Path} and {second.Path} describe the same part of a cluster; name only one");
        }

        return byKind[InputKind.Xml].ToList() is [var (path, text)]
            ? new CibFile(path, text)
            : throw Refusal($"none of these files is a CIB; {InputFormat.Query}");

        static CommandFailure Refusal(string message) => new(ExitCode.Usage, message);
    }

    /// <summary>The line of the file for one of the XML.</summary>
    public int LineOf(int line) => _crm?.WordAt(line)?.Line ?? line;

    public ImportedCluster Locate(ImportedCluster imported) => imported with
    {
        Remarks =
        [
            .. imported.Remarks.Select(each => each.File == Path ? each with { Line = LineOf(each.Line) } : each)
                .Concat(Remarks).Distinct().OrderBy(each => each.Impact),
        ],
    };

    public Finding Locate(Finding finding) => finding.File == Path && _crm?.WordAt(finding.Line) is { } word
        ? finding with { Line = word.Line, Column = word.Column }
        : finding;

    public CommandFailure Failure(System.Xml.XmlException fault) => new(
        ExitCode.Usage,
        _crm?.WordAt(fault.LineNumber) is { } word
            ? $"{Path}:{word.Line}:{word.Column}: {fault.Message.Split($" Line {fault.LineNumber},")[0]}"
            : $"{Path}: {fault.Message}");
}

/// <summary>The tool in whose words a configuration is written.</summary>
internal enum CibDialect
{
    Xml,
    Crm,
    Pcs,
}
