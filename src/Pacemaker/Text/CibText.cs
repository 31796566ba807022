using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// The CIB that was translated from crmsh or pcs text, with a map from each line of its XML back to the position in the
/// text.
/// </summary>
internal sealed class CibText
{
    public const int MaxLength = 4 << 20;

    // The word of the text from which each line of the XML came, in the order of the lines.
    private readonly List<CibWord> _sourceWords = [];
    private readonly HashSet<int> _guessedLines = [];

    /// <exception cref="CibFault">A name or value of the configuration was not UTF-8.</exception>
    public CibText(XElement configuration, IEnumerable<ImportRemark> remarks)
    {
        foreach (var element in configuration.Descendants())
            if (element.Attributes().Any(each => CibParser.IsMisdecoded(each.Name.LocalName, each.Value)))
                throw CibWord.FindSourceWord(element).CreateFault($"a name or value here {CibParser.NotUtf8Message}");
        var cib = new XElement("cib", configuration);
        Xml = cib.ToString();
        Remarks = [.. remarks.Distinct().OrderBy(each => each.Line)];
        AddSourceWords(cib);
    }

    /// <summary>
    /// An annotation for an element that the text lacks, and that the real tool may have generated differently.
    /// </summary>
    public static object Guess { get; } = new GuessMark();

    public string Xml { get; }

    /// <summary>Remarks on what was left out of the CIB, and what was assumed. They have no file name.</summary>
    public IReadOnlyList<ImportRemark> Remarks { get; }

    /// <summary>The Corosync configuration that the text's commands would write besides the CIB.</summary>
    public ImpliedFile Corosync { get; init; } = new();

    /// <summary>The SBD configuration that the text's commands would write.</summary>
    public ImpliedFile Sbd { get; init; } = new();

    /// <summary>The configuration of the Booth ticket manager that the text's commands would write.</summary>
    public ImpliedFile Booth { get; init; } = new();

    /// <summary>
    /// The checks of <c>ocf doctor</c> to skip for each resource, because the real pcs would have added operations that
    /// are unknown here.
    /// </summary>
    public HashSet<(CibWord Resource, string Check)> SkippedChecks { get; init; } = [];

    /// <summary>
    /// Whether the text lists no nodes. It then extends a cluster whose other resources and devices it does not show.
    /// </summary>
    public bool IsPartial { get; init; }

    /// <summary>
    /// Whether the text is a script in which a command that may change the configuration was skipped.
    /// </summary>
    public bool HasSkippedCommands { get; init; }

    /// <summary>The sections that every CIB has.</summary>
    public static XElement NewConfiguration() => new(
        "configuration", new XElement("crm_config"), new XElement("nodes"), new XElement("resources"),
        new XElement("constraints"));

    /// <exception cref="CibFault">The text is too large, or has characters that a CIB cannot have.</exception>
    public static void Validate(string text)
    {
        if (text.Length > MaxLength)
            throw new CibFault(
                line: 1, column: 1, "the text is larger than 4 MiB; use the output of 'cibadmin --query' instead");
        PastedText.CheckCharacters(PastedText.SplitLines(text));
    }

    /// <summary>Returns the source word of an XML line, or null if there is no such line.</summary>
    /// <param name="line">A line number of the XML, from 1.</param>
    public CibWord? WordAt(int line) => _sourceWords.ElementAtOrDefault(line - 1);

    /// <summary>Whether the element on this XML line, counted from 1, has the <see cref="Guess"/> annotation.</summary>
    public bool IsGuess(int line) => _guessedLines.Contains(line);

    /// <summary>
    /// Records the source word of each XML line. Indented XML has one line for each start tag, and one for the end tag
    /// of each element with children.
    /// </summary>
    private void AddSourceWords(XElement element)
    {
        _sourceWords.Add(CibWord.FindSourceWord(element));
        if (element.Annotation<GuessMark>() is not null) _guessedLines.Add(_sourceWords.Count);
        foreach (var child in element.Elements()) AddSourceWords(child);
        if (element.HasElements) _sourceWords.Add(CibWord.FindSourceWord(element));
    }

    private sealed class GuessMark;
}
