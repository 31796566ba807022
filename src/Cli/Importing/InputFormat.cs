using System.Text.RegularExpressions;
using Ocf.Pacemaker;

namespace Ocf.Cli;

/// <summary>
/// Detects the format of a file. Patterns select the candidate formats. If there are several, each one's parser tries
/// the text, and the best <see cref="FormatParseResult"/> wins. If none parses, the likeliest format is chosen, so that
/// its reader reports the error with its position.
/// </summary>
internal static partial class InputFormat
{
    /// <summary>How many characters at the beginning of a text are searched for signs of a format.</summary>
    public const int HeadLength = 64 << 10;

    public const string QueryAdvice = "'cibadmin --query > cib.xml' on a node saves the CIB";

    private const string XmlCommentPattern = @"<!--[\s\S]*?(-->|\z)";

    public static InputKind Detect(string text)
    {
        // A CIB can have 64 MiB, so XML is parsed only up to its root element.
        if (FormatParseResult.HasKnownXmlRoot(PastedText.ExtractXml(Head(text)))) return InputKind.Xml;
        var candidates = FindCandidates(text.Length > CibText.MaxLength ? Head(text) : text).ToList();
        if (candidates.Count <= 1) return candidates is [var only] ? only.Kind : InputKind.Unknown;

        var results = candidates.ConvertAll(each => (each.Kind, each.TreatsHashAsPrompt, Result: each.Parse()));
        // A successful YAML parse is decisive, because that parser accounts for every line, whereas the readers of
        // scripts skip what they do not know.
        if (results.Exists(each => each is { Kind: InputKind.Yaml, Result.IsParsed: true })) return InputKind.Yaml;
        // A line such as "# pcs resource create" is either a comment, or a command after a root prompt, as guides write
        // it. Drop the candidate that reads it as a command if another candidate shows that '#' begins comments.
        var isHashComment =
            results.Exists(each => !each.TreatsHashAsPrompt && ShowsThatHashIsComment(each.Kind, each.Result));
        if (isHashComment) results.RemoveAll(each => each.TreatsHashAsPrompt);
        // The format that finds the most resources wins. Among equals, one that parsed without a mistake wins.
        return results.MaxBy(each => (each.Result.ResourceCount, each.Result.IsParsed)).Kind;
    }

    /// <summary>
    /// Returns whether to read the text as a cluster file. That includes text of unknown format, which then gets a
    /// cluster file's errors.
    /// </summary>
    public static bool MayBeYaml(string text) => Detect(text) is InputKind.Yaml or InputKind.Unknown;

    /// <summary>Returns the first file of this kind, with pasted shell prompts removed, or null.</summary>
    public static (string Path, string Text)? FindFileOfKind(
        IEnumerable<(string Path, string Text)> files, InputKind kind) =>
        files.FirstOrDefault(file => Detect(file.Text) == kind) is { Path: not null } found
            ? (found.Path, PastedText.WithoutPrompts(found.Text))
            : null;

    public static string Head(string text) => text[..Math.Min(text.Length, HeadLength)];

    public static string HeadWithoutComments(string text) =>
        Comment().Replace(string.Join('\n', PastedText.SplitLines(Head(text))), "");

    /// <summary>Lists the formats of which the text shows a sign. Of two equally good ones the first wins.</summary>
    private static IEnumerable<Candidate> FindCandidates(string text)
    {
        var content = HeadWithoutComments(text);
        var withoutPrompts = PastedText.WithoutPrompts(content);
        var beginsWithTag = PastedText.ExtractXml(Head(text)).AsSpan().TrimStart() is ['<', ..];
        if (beginsWithTag) yield return new(InputKind.Xml, () => FormatParseResult.ForBrokenXml(content));
        if (YamlKey().IsMatch(content)) yield return new(InputKind.Yaml, () => FormatParseResult.ParseAsYaml(text));
        // The file of another cluster manager competes as Unknown, with a result of no resources and not parsed.
        if (ForeignFormat.IsOfAnotherManager(content)) yield return new(InputKind.Unknown, () => default);
        var isWholeOutput = PcsConfig.IsCompleteOutput(withoutPrompts);
        if (isWholeOutput) yield return new(InputKind.PcsConfig, () => FormatParseResult.ParseAsPcsConfig(text));

        // Search the whole text, because an installation script may do much else before it sets up the cluster.
        var script = beginsWithTag ? XmlComment().Replace(text, "") : text;
        var isPcsScript = PcsScript.Recognizes(script, includeCommented: false);
        if (isPcsScript) yield return new(InputKind.PcsScript, () => FormatParseResult.ParseAsPcsScript(text));
        // Other formats have lines that begin like a statement of crm too, such as 'node ash' in an ha.cf. So a text
        // that is recognized as such a format counts as crm only if it also defines a primitive resource.
        var isCrmText = CrmText.Recognizes(content)
            && (FormatParseResult.HasPrimitive(content) || !ForeignFormat.IsForeignText(content));
        if (isCrmText || CrmScript.Recognizes(script))
            yield return new(InputKind.Crm, () => FormatParseResult.ParseAsCrm(text));

        if (CorosyncSection().IsMatch(withoutPrompts))
            yield return new(InputKind.Corosync, () => FormatParseResult.ParseAsCorosync(withoutPrompts));
        if (SbdVariable().IsMatch(withoutPrompts))
            yield return new(InputKind.Sbd, () => FormatParseResult.ParseAsSbd(withoutPrompts));
        if (BoothKey().IsMatch(withoutPrompts))
            yield return new(InputKind.Booth, () => FormatParseResult.ParseAsBooth(withoutPrompts));
        // The last two candidates are the weakest, and so lose a tie: pcs commands that appear only after a '#', and an
        // excerpt of the output of 'pcs config'.
        if (!isPcsScript && PcsScript.Recognizes(script, includeCommented: true))
            yield return new(
                InputKind.PcsScript, () => FormatParseResult.ParseAsPcsScript(text), TreatsHashAsPrompt: true);
        if (!isWholeOutput && PcsConfig.IsPartialOutput(withoutPrompts))
            yield return new(InputKind.PcsConfig, () => FormatParseResult.ParseAsPcsConfig(text));
    }

    /// <summary>
    /// Returns whether a candidate's parse result shows that the text is a real file, in which '#' begins a comment,
    /// and not a guide, in which '#' is a shell prompt. The output of <c>pcs config</c> never shows that, because
    /// guides quote it. Guides also quote parts of Corosync's files, and their prose may begin like a statement of crm,
    /// so those formats must have parsed the text or found a resource in it.
    /// </summary>
    private static bool ShowsThatHashIsComment(InputKind kind, FormatParseResult result) => kind switch
    {
        InputKind.Yaml or InputKind.Unknown => true,
        InputKind.PcsConfig => false,
        _ => result.IsParsed || result.ResourceCount > 0,
    };

    [GeneratedRegex(XmlCommentPattern)]
    private static partial Regex XmlComment();

    /// <summary>Matches a line that begins with '#', or an XML comment.</summary>
    [GeneratedRegex(@"^[ \t]*#.*|" + XmlCommentPattern, RegexOptions.Multiline)]
    private static partial Regex Comment();

    /// <summary>
    /// Matches a key that is typical of Ocf's YAML files: <c>key-file</c>, also in quotes or inside braces, or one of
    /// four keys at the start of a line.
    /// </summary>
    [GeneratedRegex(
        """(^|[{,])[ \t]*["']?key-file["']?[ \t]*:|^(nodes|cluster|ocf|steps):(\s|$)""", RegexOptions.Multiline)]
    private static partial Regex YamlKey();

    [GeneratedRegex(@"^[ \t]*(totem|nodelist|quorum|logging)\s*\{", RegexOptions.Multiline)]
    private static partial Regex CorosyncSection();

    [GeneratedRegex(@"^[ \t]*(export )?SBD_\w+=", RegexOptions.Multiline)]
    private static partial Regex SbdVariable();

    [GeneratedRegex(@"^[ \t]*(site|arbitrator)[ \t]*=", RegexOptions.Multiline)]
    private static partial Regex BoothKey();

    /// <summary>A format of which the text shows a sign, and the function that tries to parse the text in it.</summary>
    /// <param name="TreatsHashAsPrompt">
    /// Whether this candidate treats a leading '#' as a shell prompt, and the rest of the line as a command.
    /// </param>
    private sealed record Candidate(InputKind Kind, Func<FormatParseResult> Parse, bool TreatsHashAsPrompt = false);
}

/// <summary>The file formats that <see cref="InputFormat"/> tells apart.</summary>
internal enum InputKind
{
    Unknown,
    Yaml,
    Xml,
    Crm,
    PcsConfig,
    PcsScript,
    Corosync,
    Sbd,
    Booth,
}
