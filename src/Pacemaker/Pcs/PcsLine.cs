using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>A line of <c>pcs config</c>, as <c>LABEL: REST</c>, with the lines that are indented below it.</summary>
/// <remarks>A <see cref="CibWord"/> is any span of the text, even a whole line, with its position for errors.</remarks>
internal sealed partial class PcsLine
{
    private const int MaxDepth = 32;

    private PcsLine(CibWord whole)
    {
        var match = LabelPattern().Match(whole.Text);
        Whole = whole;
        Label = match.Groups[1].Value;
        Rest = whole.Slice(match.Length);
    }

    /// <summary>The whole line, with its label. Its column is the line's indentation.</summary>
    public CibWord Whole { get; }

    /// <summary>The text before the colon. Empty if the line has no label.</summary>
    public string Label { get; }

    /// <summary>The text after the label, or the whole line if it has no label.</summary>
    public CibWord Rest { get; }

    public List<PcsLine> Children { get; } = [];

    /// <summary>Whether a reader has consumed this line. Unread lines are reported.</summary>
    public bool IsRead { get; set; }

    /// <summary>Builds the tree of lines from their indentation, and returns the headings of the sections.</summary>
    /// <param name="isHeading">Whether a line begins a section, however it is indented.</param>
    /// <param name="reportAssumption">Called where a wrapped line could be joined in two ways.</param>
    public static List<PcsLine> Parse(
        string text, Func<PcsLine, bool> isHeading, Action<CibWord, string> reportAssumption)
    {
        var sections = new List<PcsLine>();
        // The most recent line and its ancestors, with the heading at the bottom.
        var ancestors = new Stack<PcsLine>();
        foreach (var line in PcsWrapping.Join(text, reportAssumption).Select(each => new PcsLine(each)))
        {
            if (isHeading(line))
            {
                BeginSection(line);
                continue;
            }

            var isResource = line.Label is "Group" or "Clone" or "Master" or "Bundle"
                || (line.Label == "Resource" && line.Rest.Text.Contains("(class=", StringComparison.Ordinal));
            // The output of 'pcs resource config' has no heading. Invent one if the text begins without a heading, or
            // if a resource appears in a section that cannot hold it.
            var needsHeading = ancestors.Count == 0
                || (isResource && sections[^1].Label is not ("Resources" or "Stonith Devices"));
            if (needsHeading) BeginSection(new PcsLine(line.Whole.WithText("Resources:")));

            // The parent is the most recent line that is indented less, or else the heading.
            while (ancestors.Count > 1 && ancestors.Peek().Whole.Column >= line.Whole.Column) ancestors.Pop();
            if (ancestors.Count > MaxDepth) throw line.Whole.CreateFault($"lines may be nested {MaxDepth} deep");
            ancestors.Peek().Children.Add(line);
            ancestors.Push(line);
        }

        return sections;

        void BeginSection(PcsLine heading)
        {
            sections.Add(heading);
            ancestors.Clear();
            ancestors.Push(heading);
        }
    }

    /// <summary>
    /// Returns the unread children that have one of the labels, and marks them as read. The empty label selects lines
    /// without a label.
    /// </summary>
    public List<PcsLine> Consume(params string[] labels) => Consume(child => labels.Contains(child.Label));

    public List<PcsLine> Consume(Predicate<PcsLine> predicate)
    {
        var consumed = Children.FindAll(child => !child.IsRead && predicate(child));
        consumed.ForEach(child => child.IsRead = true);
        return consumed;
    }

    /// <summary>
    /// Splits the text after the label into words. Notes such as <c>(score:50)</c> and <c>(id: x)</c> become pairs.
    /// </summary>
    public CibStatement SplitWords()
    {
        // The first word of a statement is its keyword, for which the label stands in.
        List<CibWord> words = [Whole.WithText(Label)];
        foreach (Match match in WordPattern().Matches(Rest.Text))
        {
            var name = match.Groups["name"];
            var value = match.Groups["value"].Value;
            // These words only annotate the output, and configure nothing.
            if (value is "expired" or "Options:") continue;
            var start = Rest.Slice(match.Index);
            if (name.Success) words.Add(start.WithText($"{name}={value}"));
            else words.Add(start.WithText(value == "non-symmetrical" ? "symmetrical=false" : value));
        }

        return new CibStatement(words);
    }

    /// <summary>
    /// Parses the text after the label as <c>[NAME] PAIR... [(ID)]</c>, where a pair is <c>NAME=VALUE</c>. The id is
    /// returned as a further pair, <c>id=ID</c>.
    /// </summary>
    /// <param name="hasId">Whether a last word in parentheses is an id, and not the end of a value.</param>
    public (CibWord? Name, List<CibWord> Pairs) ParseNameAndPairs(bool hasId = false)
    {
        var id = hasId ? TrailingIdPattern().Match(Rest.Text) : Match.Empty;
        var text = id.Success ? Rest.Text[..id.Index] : Rest.Text;
        var name = LeadingNamePattern().Match(text);
        var pairs = new List<CibWord>();
        var end = name.Length;
        for (var pair = PairPattern().Match(text, end); pair.Success; pair = pair.NextMatch())
        {
            pairs.Add(Rest.Slice(pair.Index).WithText($"{pair.Groups["name"]}={pair.Groups["value"]}"));
            end = pair.Index + pair.Length;
        }

        if (end < text.Length) throw Rest.Slice(end).CreateFault("expected NAME=VALUE");
        if (id.Success) pairs.Add(Rest.WithText($"id={id.Groups[1]}"));
        return (name.Success ? Rest.WithText(name.Value.Trim()) : null, pairs);
    }

    /// <summary>Consumes the child lines that consist of pairs, and returns the pairs.</summary>
    public List<CibWord> ConsumePairs()
    {
        var pairs = new List<CibWord>();
        foreach (var line in Consume(child => child.Label == "" && PairPattern().IsMatch(child.Rest.Text)))
        {
            var withoutId = new PcsLine(line.Whole.WithText(PairIdPattern().Replace(line.Whole.Text, "")));
            pairs.AddRange(withoutId.ParseNameAndPairs().Pairs);
            // Further pairs may be indented below this line.
            pairs.AddRange(line.ConsumePairs());
        }

        return pairs;
    }

    /// <summary>Consumes the child lines that are <c>name: value</c> or pairs, and returns them all as pairs.</summary>
    public List<CibWord> ConsumeSettings()
    {
        var settings = Consume(IsSetting).Select(child => child.Whole.WithText($"{child.Label}={child.Rest.Text}"));
        return [.. settings, .. ConsumePairs()];

        // A setting has a one-word label, a value and no children. "Model" labels a quorum device's model instead.
        static bool IsSetting(PcsLine line) =>
            line is { Label: not ("" or "Model"), Children: [], Rest.Text: not "" } && !line.Label.Contains(' ');
    }

    /// <summary>
    /// Matches a label of up to three words and its colon. The captured label includes a kind of target such as
    /// <c>(regexp)</c>, but no other note in parentheses.
    /// </summary>
    [GeneratedRegex(@"^([\w./-]+(?: [A-Za-z]+){0,2}(?: \((?:regexp|attribute|node)\))?)(?: \([a-z ]+\))?:(?:\s+|$)")]
    private static partial Regex LabelPattern();

    /// <summary>Matches a note <c>(NAME:VALUE)</c>, a quoted text, or a word, possibly in parentheses.</summary>
    [GeneratedRegex(
        """
        \((?!Options:)(?<name>[\w-]+):\s*(?<value>[^()]*)\) | '(?<value>[^']*)',? | "(?<value>[^"]*)"
        | \(?(?<value>[^\s()]+)\)?(?=\s|$) | (?<value>\S+)
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex WordPattern();

    /// <summary>Matches <c>(ID)</c> or <c>(id: ID)</c> at the end of a line.</summary>
    [GeneratedRegex(@"(?:^|\s)\((?:id: ?)?([^\s()]+)\)$")]
    private static partial Regex TrailingIdPattern();

    /// <summary>Matches the <c>(id: ID)</c> with which a line of pairs may end.</summary>
    [GeneratedRegex(@" \(id: [^\s()]+\)$")]
    private static partial Regex PairIdPattern();

    /// <summary>Matches a first word that is no pair, because it has no '='.</summary>
    [GeneratedRegex(@"^[^\s=""]+(\s+|$)")]
    private static partial Regex LeadingNamePattern();

    /// <summary>
    /// Matches the next <c>NAME=VALUE</c>, in which either part may be quoted. Early versions of pcs do not quote a
    /// value with blanks, so a value ends only where the next pair begins, or at the end of the line.
    /// </summary>
    [GeneratedRegex(
        """
        \G ("(?<name>[^"=]+)" | (?<name>[^\s="]+)) = ("(?<value>.*?)" | '(?<value>.*?)' | (?<value>.*?))
        (\s+(?=[\w.\#-]+=) | \s*$)
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex PairPattern();
}
