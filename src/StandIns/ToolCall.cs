namespace Ocf.StandIns;

/// <summary>
/// Parses the command line of one of Pacemaker's tools, such as <c>crm_attribute</c>. Ocf's replacements for those
/// tools, the stand-ins, then look up each option by its long name.
/// </summary>
internal sealed class ToolCall
{
    // The options that all tools have, in the notation of GetOptionSyntax.
    private const string CommonOptions = "verbose|V version|$ ";

    private const string AttributeOptions = "node|N|U|uname= lifetime|l= query|G|get-value update|v|attr-value= "
        + "delete|D|delete-attr quiet|q|Q default|d= id|i|attr-id= ";

    // The given options by long name. An option without a value has the empty string.
    private readonly Dictionary<string, string> _options = [];

    // Each section that crm_mon is to include or exclude, in order.
    private readonly List<(string Option, string Section)> _sections = [];

    /// <summary>
    /// Parses options in the forms <c>-n x</c>, <c>-nx</c>, <c>--name x</c>, <c>--name=x</c> and <c>-Gq</c>.
    /// </summary>
    /// <exception cref="UnsupportedCall">The tool or one of the options has no stand-in.</exception>
    public ToolCall(string tool, IReadOnlyList<string> words)
    {
        Tool = tool;
        var knownOptions = (CommonOptions + GetOptionSyntax(tool)).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var remainingWords = new Stack<string>(words.Reverse());
        while (remainingWords.TryPop(out var word))
        {
            if (word is ['-', _, ..]) ParseOption(word, remainingWords, knownOptions);
            else Operands.Add(word);
        }
    }

    public string Tool { get; }

    /// <summary>The words that are neither an option nor the value of one.</summary>
    public List<string> Operands { get; } = [];

    /// <summary>The final word of the call, if it is an option that lacks its required value; otherwise null.</summary>
    public string? OptionWithoutValue { get; private set; }

    /// <summary>
    /// The text for an <see cref="UnsupportedCall"/> if the options are all known, but the stand-in does not support
    /// their combination. Null if the call is supported. <c>ToString()</c> lists the tool and its options.
    /// </summary>
    public string? UnsupportedCombination => Tool switch
    {
        _ when Has("version") => null,
        "crm_mon" when this["output-as"] is not (null or "xml" or "text") => "crm_mon --output-as without xml or text",
        "crm_mon" when ListsOnlyNodes => null,
        "crm_mon" when _sections.Count > 0 || Has("node") => "crm_mon with another selection than --include none,nodes",
        "crm_mon" when !Has("as-xml") && this["output-as"] != "xml" => "crm_mon without XML output",
        "crm_resource" when (Has("set-parameter") || Has("delete-parameter")) && !Has("utilization") => ToString(),
        "crm_resource" when Has("ban") && !Has("node") => "crm_resource --ban without --node",
        // Apart from queries, cibadmin is supported only without --xpath, and with no other scope than the constraints.
        "cibadmin" when !Has("query") && (Has("xpath") || this["scope"] is not (null or "constraints")) => ToString(),
        _ => null,
    };

    /// <summary>Whether a <c>crm_mon</c> call drops all sections and then includes only the nodes.</summary>
    public bool ListsOnlyNodes =>
        _sections is [.., ("include", "none") or ("exclude", "all"), ("include", "nodes")]
        && !Has("show-node-attributes");

    /// <summary>An option's value: empty if it has none, and null if the option is not given.</summary>
    public string? this[string option] => _options.GetValueOrDefault(option);

    public bool Has(string option) => _options.ContainsKey(option);

    public string Require(string option) => this[option] is { Length: > 0 } value
        ? value
        : throw new CommandFailure(ExitCode.Usage, $"--{option} is missing");

    /// <summary>Returns the tool and its options without their values, which may be secret.</summary>
    public override string ToString() => string.Join(" --", _options.Keys.Prepend(Tool));

    /// <summary>
    /// Returns the options of a tool, separated by spaces. Each lists its spellings, separated by <c>|</c>, with the
    /// long name first. A final <c>=</c> marks a required value, and <c>?</c> an optional one.
    /// </summary>
    private static string GetOptionSyntax(string tool) => tool switch
    {
        "crm_master" => AttributeOptions + "resource|r=",
        "crm_attribute" => AttributeOptions + "name|n|attr-name= type|t= set-name|s= utilization|z promotion|p?",
        "attrd_updater" => "name|n= update|U|v|B|update-both= update-delay|Y query|Q delete|D refresh|R delay|d= "
            + "node|N= all|A lifetime|l= private|p set|s= section|S= quiet|q",
        "crm_node" => "name|n list|l partition|p quorum|q cluster-id|i name-for-id|N= quiet|Q",
        "crm_mon" => "one-shot|1 as-xml|X output-as= inactive|r show-node-attributes|A include|I= exclude|U= node=",
        "crm_resource" => "resource|r= node|N|H|host-uname= quiet|Q locate|W ban|B fail|F meta|m utilization|z "
            + "get-parameter|g= set-parameter|p= delete-parameter|d= parameter-value|v=",
        "cibadmin" => "query|Q create|C modify|M replace|R delete|D patch|P allow-create|c scope|o= xpath|A= "
            + "xml-text|X= xml-file|x= xml-pipe|p local|l sync-call|s timeout|t=",
        "crm_diff" => "original|o= new|n=",
        "crmadmin" => "status|S= timeout|t=",
        "stonith_admin" => "fence|F= reboot|B= tag|T= tolerance= timeout|t=",
        "ha_logger" => "tag|t=",
        "pacemakerd" => "",
        _ => throw new UnsupportedCall(tool),
    };

    /// <summary>Splits an option into its name and, if there is any, the text that is attached to it.</summary>
    private static string[] SplitOption(string word, bool isLong)
    {
        if (isLong) return word[2..].Split('=', 2);
        if (word.Length == 2) return [word[1..]];
        return [word[1..2], word[2..]];
    }

    private void ParseOption(string word, Stack<string> remainingWords, string[] knownOptions)
    {
        var isLong = word[1] == '-';
        var parts = SplitOption(word, isLong);
        var spelling = parts[0];
        // Find the option's entry in the syntax, such as "node|N=".
        var syntaxEntry = Array.Find(knownOptions, each => each.TrimEnd('=', '?').Split('|').Contains(spelling))
            ?? throw new UnsupportedCall($"{Tool} {(isLong ? "--" : "-")}{spelling}");
        var value = parts.Length > 1 ? parts[1] : null;
        var valueMarker = syntaxEntry[^1];
        switch (valueMarker)
        {
            case '=' when value is null:
                // A required value that is not attached is the next word.
                if (!remainingWords.TryPop(out value)) OptionWithoutValue = word;
                break;
            case '?' when value is null && remainingWords.TryPeek(out var next) && !next.StartsWith('-'):
                // An optional value is the next word, unless that word is another option.
                value = remainingWords.Pop();
                break;
            case not ('=' or '?') when value is not null:
                // The option has no value, so parse the attached text next. In -Gq, it is the option -q.
                remainingWords.Push(isLong ? value : "-" + value);
                break;
        }

        var longName = syntaxEntry.Split('|', '=', '?')[0];
        _options[longName] = value ?? "";
        if (longName is "include" or "exclude")
            _sections.AddRange(_options[longName].Split(',').Select(each => (longName, each)));
    }
}

/// <summary>
/// Thrown for a call that Pacemaker's tool supports and Ocf does not. The message names the call, and contains no
/// secret.
/// </summary>
internal sealed class UnsupportedCall(string call) : Exception(call)
{
    /// <summary>Pacemaker's code for an unimplemented feature.</summary>
    public const int ExitCode = 3;
}
