using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>A line of <c>pcs config</c>, as <c>LABEL: REST</c>, with the lines that are indented below it.</summary>
internal sealed partial class PcsLine
{
    private const int MaxDepth = 32;

    private PcsLine(CibWord whole)
    {
        var match = Labelled().Match(whole.Text);
        Whole = whole;
        Label = match.Groups[1].Value;
        Rest = whole.From(match.Length);
    }

    public CibWord Whole { get; }

    /// <summary>The text before the colon. Empty if the line has no label.</summary>
    public string Label { get; }

    public CibWord Rest { get; }

    public List<PcsLine> Children { get; } = [];

    /// <summary>Whether a reader has consumed this line. Unread lines are reported.</summary>
    public bool IsRead { get; set; }

    /// <param name="isHeading">Whether a line begins a section, however it is indented.</param>
    /// <param name="assume">Called where a wrapped line could be joined in two ways.</param>
    public static List<PcsLine> Parse(string text, Func<PcsLine, bool> isHeading, Action<CibWord, string> assume)
    {
        var sections = new List<PcsLine>();
        var open = new Stack<PcsLine>();
        foreach (var line in PcsWrapping.Join(text, assume).Select(each => new PcsLine(each)))
        {
            // The output of 'pcs resource config' has no heading.
            var isResource = line.Label is "Group" or "Clone" or "Master" or "Bundle"
                || (line.Label == "Resource" && line.Rest.Text.Contains("(class=", StringComparison.Ordinal));
            if (isHeading(line)) Begin(line);
            else
            {
                if (open.Count == 0 || (isResource && sections[^1].Label is not ("Resources" or "Stonith Devices")))
                    Begin(new PcsLine(line.Whole.With("Resources:")));
                while (open.Count > 1 && open.Peek().Whole.Column >= line.Whole.Column) open.Pop();
                if (open.Count > MaxDepth) throw line.Whole.Fault($"lines may be nested {MaxDepth} deep");
                open.Peek().Children.Add(line);
                open.Push(line);
            }
        }

        return sections;

        void Begin(PcsLine heading)
        {
            sections.Add(heading);
            open.Clear();
            open.Push(heading);
        }
    }

    /// <summary>Marks the children with those labels as read.</summary>
    public List<PcsLine> Consume(params string[] labels) => Consume(child => labels.Contains(child.Label));

    public List<PcsLine> Consume(Predicate<PcsLine> fits)
    {
        var taken = Children.FindAll(child => !child.IsRead && fits(child));
        taken.ForEach(child => child.IsRead = true);
        return taken;
    }

    /// <summary>
    /// Splits the text after the label into words. Notes such as <c>(score:50)</c> and <c>(id: x)</c> become pairs.
    /// </summary>
    public CibStatement Words() => new(
    [
        Whole.With(Label),
        .. from match in Word().Matches(Rest.Text)
           let name = match.Groups["name"]
           let value = match.Groups["value"].Value
           where value is not ("expired" or "Options:")
           select Rest.From(match.Index).With(name.Success ? $"{name}={value}"
               : value == "non-symmetrical" ? "symmetrical=false" : value),
    ]);

    /// <summary>Reads <c>[NAME] PAIR... [(ID)]</c>.</summary>
    /// <param name="hasId">Whether a last word in parentheses is an id, and not the end of a value.</param>
    public (CibWord? Name, List<CibWord> Pairs) Values(bool hasId = false)
    {
        var id = hasId ? LastId().Match(Rest.Text) : Match.Empty;
        var text = id.Success ? Rest.Text[..id.Index] : Rest.Text;
        var name = LeadingName().Match(text);
        var pairs = new List<CibWord>();
        var end = name.Length;
        for (var pair = Pair().Match(text, end); pair.Success; pair = pair.NextMatch())
        {
            pairs.Add(Rest.From(pair.Index).With($"{pair.Groups["name"]}={pair.Groups["value"]}"));
            end = pair.Index + pair.Length;
        }

        if (end < text.Length) throw Rest.From(end).Fault("expected NAME=VALUE");
        if (id.Success) pairs.Add(Rest.With($"id={id.Groups[1]}"));
        return (name.Success ? Rest.With(name.Value.Trim()) : null, pairs);
    }

    /// <summary>Consumes the child lines that consist of pairs, and returns the pairs.</summary>
    public List<CibWord> ConsumePairs() =>
    [
        .. Consume(child => child.Label == "" && Pair().IsMatch(child.Rest.Text))
            .SelectMany(child => new PcsLine(child.Whole.With(PairId().Replace(child.Whole.Text, ""))).Values().Pairs
                .Concat(child.ConsumePairs())),
    ];

    /// <summary>Consumes the child lines that are <c>name: value</c> or pairs, and returns them all as pairs.</summary>
    public List<CibWord> ConsumeSettings() =>
    [
        .. Consume(child => child is { Label: not ("" or "Model"), Children: [], Rest.Text: not "" }
                && !child.Label.Contains(' '))
            .Select(child => child.Whole.With($"{child.Label}={child.Rest.Text}")),
        .. ConsumePairs(),
    ];

    [GeneratedRegex(@"^([\w./-]+(?: [A-Za-z]+){0,2}(?: \((?:regexp|attribute|node)\))?)(?: \([a-z ]+\))?:(?:\s+|$)")]
    private static partial Regex Labelled();

    [GeneratedRegex(
        """
        \((?!Options:)(?<name>[\w-]+):\s*(?<value>[^()]*)\) | '(?<value>[^']*)',? | "(?<value>[^"]*)"
        | \(?(?<value>[^\s()]+)\)?(?=\s|$) | (?<value>\S+)
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Word();

    [GeneratedRegex(@"(?:^|\s)\((?:id: ?)?([^\s()]+)\)$")]
    private static partial Regex LastId();

    [GeneratedRegex(@" \(id: [^\s()]+\)$")]
    private static partial Regex PairId();

    [GeneratedRegex(@"^[^\s=""]+(\s+|$)")]
    private static partial Regex LeadingName();

    /// <summary>Early versions do not quote a value with blanks, so a value ends where the next pair begins.</summary>
    [GeneratedRegex(
        """
        \G ("(?<name>[^"=]+)" | (?<name>[^\s="]+)) = ("(?<value>.*?)" | '(?<value>.*?)' | (?<value>.*?))
        (\s+(?=[\w.\#-]+=) | \s*$)
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Pair();
}
