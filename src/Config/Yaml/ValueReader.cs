using System.Globalization;

namespace Ocf.Scenarios;

/// <summary>
/// Reads typed values from YAML nodes. On an error it reports a diagnostic and returns a harmless default, so that the
/// rest of the file is checked too.
/// </summary>
/// <remarks>
/// In every method, a null node stands for a key that the file omits, and gives the default without an error.
/// <c>label</c> is how error messages name the value, such as <c>'timeout'</c>.
/// </remarks>
internal sealed class ValueReader(SourceText source, Diagnostics diagnostics)
{
    public SourceText Source => source;

    public Diagnostics Diagnostics => diagnostics;

    /// <summary>
    /// Returns a reader for the mapping. Returns null if the node is missing, or, with an error, if it is not a
    /// mapping.
    /// </summary>
    public MappingReader? Mapping(YamlNode? node, string label)
    {
        if (node is null) return null;
        if (node is YamlMapping mapping) return new MappingReader(mapping, label, diagnostics);
        diagnostics.Error(node.Place, Codes.WrongType, $"{label} must be a mapping of keys to values, not {node.Kind}");
        return null;
    }

    /// <summary>
    /// Returns a reader for a mapping that has an id, which messages then use: <c>resource 'vip'</c>.
    /// </summary>
    public MappingReader? MappingWithId(YamlNode? node, string kindOfItem)
    {
        var id = (node as YamlMapping)?.Find("id") as YamlScalar;
        return Mapping(node, id is null ? $"a {kindOfItem}" : $"{kindOfItem} '{id.Value}'");
    }

    public IReadOnlyList<YamlNode> List(YamlNode? node, string label)
    {
        if (node is null) return [];
        if (node is YamlSequence sequence) return sequence.Items;
        diagnostics.Error(node.Place, Codes.WrongType, $"{label} must be a list, not {node.Kind}");
        return [];
    }

    /// <summary>
    /// Returns the scalar. Returns null if the node is missing, or, with an error, if it is not a single value.
    /// </summary>
    public YamlScalar? Scalar(YamlNode? node, string label)
    {
        if (node is null) return null;
        if (node is YamlScalar { IsNull: false } scalar) return scalar;
        diagnostics.Error(node.Place, Codes.WrongType, $"{label} must be a single value, not {node.Kind}");
        return null;
    }

    public TimeSpan Time(YamlNode? node, string label, TimeSpan otherwise, bool zeroAllowed = false)
    {
        if (Scalar(node, label) is not { } scalar) return otherwise;
        var isNegative = scalar.Value.StartsWith('-');
        var error = TimeText.Read(isNegative ? scalar.Value[1..] : scalar.Value, out var span);
        if (error is not null) diagnostics.Error(scalar.Place, Codes.BadTime, error);
        else if (isNegative) diagnostics.Error(scalar.Place, Codes.OutOfBounds, $"{label} must not be negative");
        else if (span == TimeSpan.Zero && !zeroAllowed)
            diagnostics.Error(scalar.Place, Codes.OutOfBounds, $"{label} must be longer than zero");
        else return span;
        return otherwise;
    }

    public TimeSpan SignedTime(YamlNode? node, string label)
    {
        if (Scalar(node, label) is not { } scalar) return TimeSpan.Zero;
        if (TimeText.ReadSigned(scalar.Value, out var span) is not { } error) return span;
        diagnostics.Error(scalar.Place, Codes.BadTime, error);
        return TimeSpan.Zero;
    }

    /// <summary>Reads a duration that may be random: a fixed time, a range or a distribution.</summary>
    public SpanDistribution? Span(YamlNode? node, string label)
    {
        if (Scalar(node, label) is not { } scalar) return null;
        if (scalar.Value.StartsWith('-'))
        {
            diagnostics.Error(scalar.Place, Codes.OutOfBounds, $"{label} must not be negative");
            return null;
        }

        if (DistributionText.Read(scalar.Value, out var span) is not { } error) return span;
        diagnostics.Error(scalar.Place, error.Code, error.Message);
        return null;
    }

    public Probability? Percent(YamlNode? node, string label)
    {
        if (Scalar(node, label) is not { } scalar) return null;
        if (PartsText.ReadPercent(scalar.Value, out var probability) is not { } error) return probability;
        diagnostics.Error(scalar.Place, Codes.BadPercent, error);
        return null;
    }

    /// <summary>An amount of data, in bytes.</summary>
    public long? Size(YamlNode? node, string label)
    {
        if (Scalar(node, label) is not { } scalar) return null;
        if (AmountText.ReadSize(scalar.Value, out var bytes) is not { } error) return bytes;
        diagnostics.Error(scalar.Place, Codes.BadNumber, error);
        return null;
    }

    /// <summary>A rate of data, in bits a second.</summary>
    public long? Rate(YamlNode? node, string label)
    {
        if (Scalar(node, label) is not { } scalar) return null;
        if (AmountText.ReadRate(scalar.Value, out var rate) is not { } error) return rate;
        diagnostics.Error(scalar.Place, Codes.BadNumber, error);
        return null;
    }

    /// <summary>Reads the drift rate of a clock, in parts per million.</summary>
    public int RatePpm(YamlNode? node, string label)
    {
        if (Scalar(node, label) is not { } scalar) return 0;
        if (PartsText.ReadRate(scalar.Value, out var rate) is not { } error) return rate;
        diagnostics.Error(scalar.Place, Codes.BadNumber, error);
        return 0;
    }

    public bool Flag(YamlNode? node, string label, bool otherwise)
    {
        if (Scalar(node, label) is not { } scalar) return otherwise;
        if (scalar.Flag is { } flag) return flag;
        diagnostics.Error(scalar.Place, Codes.WrongType, $"{label} must be true or false, not '{scalar.Value}'");
        return otherwise;
    }

    public int Number(YamlNode? node, string label, int otherwise, int min, int max)
    {
        if (Scalar(node, label) is not { } scalar) return otherwise;
        if (!long.TryParse(scalar.Value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value))
        {
            diagnostics.Error(scalar.Place, Codes.BadNumber, $"{label} must be a whole number, not '{scalar.Value}'");
            return otherwise;
        }

        if (value >= min && value <= max) return (int)value;
        var bounds = min == max ? $"{min}" : $"from {min} to {max}";
        diagnostics.Error(scalar.Place, Codes.OutOfBounds, $"{label} must be {bounds}, not {scalar.Value}");
        return otherwise;
    }

    /// <summary>Reads one of the known words, and returns its value.</summary>
    public T Word<T>(YamlNode? node, string label, T otherwise, params ReadOnlySpan<(string Word, T Value)> known)
    {
        if (Scalar(node, label) is not { } scalar) return otherwise;
        foreach (var (word, value) in known)
            if (word == scalar.Value)
                return value;
        var words = new string[known.Length];
        for (var i = 0; i < words.Length; i++) words[i] = known[i].Word;
        var hint = Suggestion.For(scalar.Value, words);
        diagnostics.Error(
            scalar.Place,
            Codes.UnknownWord,
            $"'{scalar.Value}' is not a value of {label}; it is one of {string.Join(", ", words)}.{hint}");
        return otherwise;
    }

    /// <summary>
    /// Reports an error and returns true if the node is one of the words that this version does not support yet.
    /// </summary>
    public bool RejectUnsupported(YamlNode? node, string label, params ReadOnlySpan<string> unsupportedWords)
    {
        if (node is not YamlScalar scalar || !unsupportedWords.Contains(scalar.Value)) return false;
        diagnostics.Error(scalar.Place, Codes.NotSupportedYet, $"'{scalar.Value}' as {label} is not supported yet");
        return true;
    }
}
