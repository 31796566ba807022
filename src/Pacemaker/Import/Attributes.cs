using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// The name-value pairs that apply to one object of a CIB (Pacemaker's XML configuration), in Pacemaker's order of
/// precedence. The import reads its settings through this class.
/// </summary>
/// <remarks>
/// In a CIB, pairs (<c>nvpair</c>) are grouped in sets, each of which may have a score and a rule. To "consume" a pair
/// is to read it and mark it as translated in the ledger. The ledger later reports every unmarked pair to the user,
/// together with the "remarks": notes on settings that the import has changed or left out.
/// </remarks>
internal sealed class Attributes
{
    // The pairs, highest precedence first. Source is the pair's XML element, or null if a reader generated the pair.
    private readonly List<(string Name, string Value, CibElement? Source)> _pairs = [];
    private readonly ImportLedger _ledger;

    /// <summary>Collects the pairs without a context, so that no rule can match an agent or operation.</summary>
    /// <param name="ledger">Receives the marks and remarks.</param>
    /// <param name="layers">
    /// The object's own sets, then the sets that it inherits. Scores order the sets within a layer.
    /// </param>
    public Attributes(ImportLedger ledger, params IEnumerable<IReadOnlyList<AttributeBlock>> layers)
        : this(ledger, new RuleContext(0), layers)
    {
    }

    /// <summary>Collects the pairs of the sets that apply in this context.</summary>
    /// <param name="ledger">Receives the marks and remarks.</param>
    /// <param name="context">Evaluates rules about agents and operations. Sets with any other rule are skipped.</param>
    /// <param name="layers">The object's own sets, then the sets that it inherits.</param>
    public Attributes(
        ImportLedger ledger, RuleContext context, params IEnumerable<IReadOnlyList<AttributeBlock>> layers)
    {
        _ledger = ledger;
        foreach (var block in layers.SelectMany(layer => layer.OrderByDescending(each => each.Score)))
        {
            // A rule about nodes or time cannot be evaluated once and for all. The pairs of its set stay unmarked, so
            // the ledger reports them.
            if (block.Rule is not null && !DependsOnlyOnAgentOrOperation(block.Rule)) continue;
            List<CibElement> sources =
                ledger.FindElement(block) is { } set ? AttributeReader.GetPairsWithValue(set) : [];
            // The pairs of a set whose rule does not match this object have no effect on it.
            if (block.Rule is not null && !context.IsSatisfied(block.Rule)) sources.ForEach(ledger.MarkOverridden);
            else _pairs.AddRange(
                block.Values.Select((item, i) => (item.Key, item.Value, sources.ElementAtOrDefault(i))));
        }
    }

    /// <summary>The area of the cluster's behaviour that a remark about an invalid value is said to affect.</summary>
    public ImportImpact Impact { get; init; } = ImportImpact.Placement;

    public IEnumerable<string> Names => _pairs.Select(each => each.Name).Distinct();

    /// <summary>
    /// Infers a setting's impact from its name, because cluster properties have no section that shows what they affect.
    /// </summary>
    public static ImportImpact InferImpact(string name, ImportImpact defaultValue)
    {
        if (Leftovers.Matches("stonith-* *fencing*", name)) return ImportImpact.Fencing;
        return name == "no-quorum-policy" ? ImportImpact.Quorum : defaultValue;
    }

    /// <summary>Returns a value without marking it as consumed.</summary>
    /// <param name="name">
    /// The name. In all methods of this class, '|' separates its aliases in different Pacemaker versions.
    /// </param>
    public string? Peek(string name) => FindPairs(name).FirstOrDefault().Value;

    /// <summary>
    /// Returns the value with the highest precedence and marks it as translated. Other pairs with this name are marked
    /// as overridden. Returns null if the value is missing or is Pacemaker's <c>#default</c>.
    /// </summary>
    public string? Consume(string name)
    {
        foreach (var (index, pair) in FindPairs(name).Index())
        {
            if (pair.Source is not { } source) continue;
            if (index == 0) _ledger.MarkConsumed(source);
            else _ledger.MarkOverridden(source);
        }

        var value = Peek(name);
        return value == "#default" ? null : value;
    }

    /// <summary>
    /// Consumes and parses a value. Returns null if it is missing or invalid, and reports an invalid one.
    /// </summary>
    public T? Consume<T>(string name, Func<string, T?> parse) where T : struct
    {
        if (Consume(name) is not { } text) return null;
        var value = parse(text);
        if (value is null) AddRemark(name, InferImpact(name, Impact), "is left out: Ocf has no such value");
        return value;
    }

    /// <summary>
    /// Returns <paramref name="elementValue"/>, the value of an XML attribute on the object's own element, if that is
    /// set. Otherwise consumes the named pair.
    /// </summary>
    public T? GetOwnValueOrConsume<T>(T? elementValue, string name, Func<string, T?> parse) where T : struct
    {
        // Mark all pairs as overridden. If the first is consumed below, that mark takes precedence in the ledger.
        foreach (var source in FindPairs(name).Select(each => each.Source).OfType<CibElement>())
            _ledger.MarkOverridden(source);
        return elementValue ?? Consume(name, parse);
    }

    public bool ConsumeBoolean(string name, bool defaultValue) => Consume(name, CibValue.ParseBoolean) ?? defaultValue;

    public int ConsumeScore(string name, int defaultValue) => Consume(name, CibValue.ParseScore) ?? defaultValue;

    public TimeSpan ConsumeDuration(string name) => Consume(name, CibValue.ParseDuration) ?? TimeSpan.Zero;

    /// <summary>Consumes an integer and clamps it to a range. Adds a remark if that changes the value.</summary>
    public int ConsumeClampedInteger(string name, int defaultValue, int min, int max, ImportImpact? impact = null)
    {
        // A score is accepted too, so that a value such as INFINITY is clamped instead of rejected.
        var configured = Consume(name, text => CibValue.ParseCount(text) ?? CibValue.ParseScore(text)) ?? defaultValue;
        var bounded = Math.Clamp(configured, min, max);
        if (bounded != configured)
            AddRemark(name, impact ?? Impact, $"became {bounded}: it can be {min} to {max} here");
        return bounded;
    }

    /// <summary>
    /// Consumes all pairs as utilization amounts: the capacity of a node, or the demand of a resource.
    /// </summary>
    public List<KeyValuePair<string, int>> ConsumeUtilization() =>
        [.. Names.Select(
            name => KeyValuePair.Create(
                NameSanitizer.Sanitize(name), ConsumeClampedInteger(name, defaultValue: 0, min: 0, max: 1_000_000)))];

    /// <summary>Consumes the named pairs and returns them unparsed, as agent parameters or node attributes.</summary>
    public List<KeyValuePair<string, string>> ConsumeAll(IEnumerable<string> names)
    {
        var consumed = new List<KeyValuePair<string, string>>();
        foreach (var name in names)
        {
            if (Consume(name) is not { } value) continue;
            consumed.Add(new(name, value));
            // These are placeholders for a secret: crmsh prints asterisks, and cibsecret writes "lrm://".
            if (value is "******" or "lrm://")
                AddRemark(
                    name, Impact == ImportImpact.Fencing ? Impact : ImportImpact.Setup,
                    $"is hidden in this file: write its value, or '{name}@file'");
        }

        return consumed;
    }

    /// <summary>Consumes the options of the table, and returns the record with their values set.</summary>
    /// <param name="table">The options to read.</param>
    /// <param name="record">Supplies the values of the options that the CIB does not set.</param>
    public TRecord Consume<TRecord>(OptionTable<TRecord> table, TRecord record)
    {
        foreach (var option in table.Options)
        {
            if (option.Traits.HasFlag(OptionTraits.NotImported) || Consume(option.Name) is not { } text) continue;
            // Pacemaker treats the promoted target role as Started: both allow a promotion, and neither forces it.
            if (option.Name == "target-role" && CibValue.ParseRole(text) is { } role)
                text = $"{(role == Role.Promoted ? Role.Started : role)}";
            if (Parse(option.Type, text) is { } value) record = option.WithValue(record, value);
            else AddRemark(option.Name, Impact, $"became '{option.FormatValue(record)}'");
        }

        return record;
    }

    /// <summary>Consumes the pair, if there is one, and adds a remark about what happened to it.</summary>
    public void AddRemark(string name, ImportImpact impact, string outcome)
    {
        Consume(name);
        if (FindPairs(name).Take(1).ToList() is not [var pair]) return;
        _ledger.AddRemark(
            pair.Source, impact, $"{ImportLedger.DescribeSetting(pair.Name, pair.Value, pair.Source)} {outcome}");
    }

    /// <summary>Returns the pairs with this name or its aliases: by alias, and then by precedence.</summary>
    private IEnumerable<(string Name, string Value, CibElement? Source)> FindPairs(string name) =>
        _pairs.Count == 0 ? [] : name.Split('|').SelectMany(alias => _pairs.Where(pair => pair.Name == alias));

    /// <summary>Whether a rule tests only agents and operations, so that the import can evaluate it once.</summary>
    private static bool DependsOnlyOnAgentOrOperation(Rule rule) => rule.Conditions.All(
        each => each is AgentCondition or OperationCondition
            || (each is NestedCondition(var item) && DependsOnlyOnAgentOrOperation(item)));

    /// <summary>
    /// Parses a limit; null if it is invalid or negative. INFINITY becomes zero, which means no limit.
    /// </summary>
    private static int? ParseLimit(string text)
    {
        if (CibValue.ParseScore(text) is not { } limit || limit < 0) return null;
        return limit % Resources.Score.Infinity;
    }

    /// <summary>Parses the value of an option. Returns null for a value that Ocf does not support.</summary>
    private static object? Parse(OptionType type, string text) => type switch
    {
        FlagType => CibValue.ParseBoolean(text),
        ScoreType => CibValue.ParseScore(text),
        LimitType => ParseLimit(text),
        DurationType => CibValue.ParseDuration(text),
        IChoiceType choice =>
            choice.Choices.FirstOrDefault(each => each.Word.Equals(text, StringComparison.OrdinalIgnoreCase)).Value,
        _ => throw new InvariantViolation($"no import for {type}"),
    };
}
