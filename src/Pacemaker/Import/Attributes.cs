using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// The attributes of one thing, from which each is taken once. What is left at the end has no counterpart in Ocf.
/// </summary>
internal sealed class Attributes
{
    private readonly Dictionary<string, string> _values = new(StringComparer.Ordinal);
    private readonly string _owner;
    private readonly ImportRemarks _remarks;

    /// <param name="owner">The id of what they belong to; empty for the cluster.</param>
    public Attributes(string owner, IEnumerable<AttributeBlock> blocks, ImportRemarks remarks)
    {
        (_owner, _remarks) = (owner, remarks);
        foreach (var block in blocks)
        {
            if (block.Rule is not null) remarks.Add(block.Id, $"attributes that depend on a rule are left out");
            else foreach (var (name, value) in block.Values) _values.TryAdd(name, value);
        }
    }

    /// <summary>What was not taken, in the order of the file.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Rest => [.. _values];

    /// <summary>What a node offers, or what a resource takes.</summary>
    public IReadOnlyList<KeyValuePair<string, int>> Amounts => [.. _values.Select(
        each => KeyValuePair.Create(PlainName.Of(each.Key), Math.Max(0, Written.Score(each.Value))))];

    public string? Take(string name) => _values.Remove(name, out var value) ? value : null;

    public bool Flag(string name, bool otherwise) => Take(name) is { } text ? Written.IsTrue(text) : otherwise;

    public int Score(string name, int otherwise) => Take(name) is { } text ? Written.Score(text) : otherwise;

    public TimeSpan Time(string name, TimeSpan otherwise) =>
        Take(name) is { } text ? TimeSpan.FromMilliseconds(Written.Milliseconds(text)) : otherwise;

    /// <param name="record">Has the values of the options that are not given here.</param>
    public TRecord Take<TRecord>(OptionTable<TRecord> table, TRecord record)
    {
        foreach (var option in table.Options)
        {
            if (option.Traits.HasFlag(OptionTraits.NotImported) || Take(option.Name) is not { } text) continue;
            // Pacemaker treats the promoted target role as Started: both allow a promotion, and neither forces it.
            if (option.Name == "target-role" && text.ToLowerInvariant() is "promoted" or "master") text = "Started";
            if (Parse(option.Type, text) is { } value) record = option.With(record, value);
            else
                _remarks.Add(
                    option.Name,
                    $"{option.Name}={text}{(_owner == "" ? "" : " of ")}{_owner} became '{option.TextOf(record)}'",
                    _owner);
        }

        return record;
    }

    /// <summary>Null for a value that Ocf does not have.</summary>
    private static object? Parse(OptionType type, string text) => type switch
    {
        FlagType => Written.IsTrue(text),
        TextType => text,
        ScoreType => Written.Score(text),
        NumberType(var least, var most) => Math.Clamp(Written.Score(text), least, most),
        LimitType => Written.Score(text) is > 0 and < Resources.Score.Infinity and var limit ? limit : 0,
        DurationType => TimeSpan.FromMilliseconds(Written.Milliseconds(text)),
        IChoiceType choice =>
            choice.Choices.FirstOrDefault(each => each.Word.Equals(text, StringComparison.OrdinalIgnoreCase)).Value,
        _ => throw new InvariantViolation($"no import for {type}"),
    };

    public void Refuse(string what, ImportRemarks remarks)
    {
        foreach (var (name, value) in _values)
            remarks.Add(name, $"{what} {name}={value} is left out: Ocf has none like it yet", _owner);
    }
}
