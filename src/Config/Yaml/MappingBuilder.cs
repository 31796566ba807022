using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Builds a YAML mapping key by key, and leaves out values that equal the reader's defaults.</summary>
internal sealed class MappingBuilder
{
    private readonly List<YamlEntry> _entries = [];

    public bool IsEmpty => _entries.Count == 0;

    public YamlMapping Mapping => new(Place: default, [.. _entries]);

    /// <summary>Creates a scalar that is quoted only if YAML would otherwise misread it.</summary>
    public static YamlScalar CreateScalar(string text) => new(Place: default, text, IsPlain: true);

    /// <summary>
    /// Creates a scalar that is always quoted, for an expression in another language, such as a condition.
    /// </summary>
    public static YamlScalar CreateQuotedScalar(string text) => new(Place: default, text, IsPlain: false);

    public static YamlSequence CreateSequence(IEnumerable<string> words) =>
        new(Place: default, [.. words.Select(CreateScalar)]);

    public MappingBuilder Add(string key, string text) => Add(key, CreateScalar(text));

    public MappingBuilder Add(string key, YamlNode? value)
    {
        if (value is not null) _entries.Add(new YamlEntry(CreateScalar(key), value));
        return this;
    }

    public MappingBuilder AddUnless(bool isDefault, string key, string text) => isDefault ? this : Add(key, text);

    public MappingBuilder AddUnlessEmpty(string key, MappingBuilder value) =>
        value.IsEmpty ? this : Add(key, value.Mapping);

    public MappingBuilder AddFlag(string key, bool value, bool defaultValue = false) =>
        AddUnless(value == defaultValue, key, value ? "true" : "false");

    public MappingBuilder AddTime(string key, TimeSpan value, TimeSpan defaultValue = default) =>
        AddUnless(value == defaultValue, key, TimeText.Write(value));

    public MappingBuilder AddSpan(string key, SpanDistribution? value) =>
        AddUnless(value is null, key, value is null ? "" : DistributionText.Write(value));

    public MappingBuilder AddPercent(string key, Probability? value) =>
        AddUnless(value is null, key, PartsText.WritePercent(value ?? Probability.Never));
}
