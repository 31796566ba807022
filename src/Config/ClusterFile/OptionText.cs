using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Reads and writes the options that <see cref="ResourceOptions"/> declares.</summary>
internal static class OptionText
{
    /// <summary>
    /// Returns a copy of <paramref name="owner"/> in which the options that the mapping contains are replaced.
    /// </summary>
    public static TOwner Read<TOwner>(
        this OptionTable<TOwner> table, ValueReader values, MappingReader? mapping, TOwner owner)
    {
        foreach (var option in table.Options)
            if (mapping?.Get(option.Name) is { } node)
                owner = option.WithValue(
                    owner, Read(values, node, $"'{option.Name}'", option.Type, option.GetValue(owner)));
        return owner;
    }

    /// <summary>
    /// Writes the options of <paramref name="owner"/> that differ from <paramref name="baseline"/>, which defaults to
    /// the table's defaults. A reader must assume the same baseline for omitted options.
    /// </summary>
    public static MappingBuilder AddOptions<TOwner>(
        this MappingBuilder builder, OptionTable<TOwner> table, TOwner owner, TOwner? baseline = null)
        where TOwner : class
    {
        foreach (var option in table.FindDifferingOptions(owner, baseline ?? table.Defaults))
            builder.Add(option.Name, Write(option.Type, option.GetValue(owner)));
        return builder;
    }

    private static string Write(OptionType type, object value) => type switch
    {
        DurationType => TimeText.Write((TimeSpan)value),
        ScoreType => ScoreText.Write((int)value),
        _ => type.Format(value),
    };

    private static object Read(ValueReader values, YamlNode node, string label, OptionType type, object fallback) =>
        type switch
        {
            FlagType => values.Flag(node, label, (bool)fallback),
            TextType => values.Scalar(node, label)?.Value ?? fallback,
            ScoreType => ScoreText.Read(values, node, label, (int)fallback),
            NumberType(var min, var max) => values.Number(node, label, (int)fallback, min, max),
            // The model stores "no limit" as zero.
            LimitType when node is YamlScalar { Value: "INFINITY" } => 0,
            LimitType => values.Number(node, label, (int)fallback, min: 0, Score.Infinity),
            // Any duration other than the timeout of an action may be zero.
            DurationType duration =>
                values.Time(node, label, (TimeSpan)fallback, zeroAllowed: duration.TimeoutActions is []),
            // The first arm accepts a choice in any case. The second is reached only to report the error.
            IChoiceType choice when node is YamlScalar word && FindChoice(choice, word.Value) is { } value => value,
            IChoiceType choice => values.RejectUnsupported(node, label, choice.Unsupported)
                ? fallback
                : values.Word(node, label, fallback, choice.Choices.Select(each => (each.Word, each.Value)).ToArray()),
            _ => throw new InvariantViolation($"no reader for {type}"),
        };

    /// <summary>Finds a choice by its word, ignoring case as Pacemaker does.</summary>
    private static object? FindChoice(IChoiceType choice, string word) =>
        choice.Choices.FirstOrDefault(each => each.Word.Equals(word, StringComparison.OrdinalIgnoreCase)).Value;
}
