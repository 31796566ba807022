namespace Ocf.Scenarios;

/// <summary>
/// Reads the keys of a mapping one by one, and at the end reports those that were never requested, with a suggestion.
/// The requested keys are the known keys, so the reading code is the only list of them.
/// </summary>
internal sealed class MappingReader(YamlMapping mapping, string where, Diagnostics diagnostics)
{
    private readonly SortedSet<string> _knownKeys = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _unsupportedKeys = new(StringComparer.Ordinal);

    public YamlMapping Mapping => mapping;

    /// <summary>How messages refer to this mapping, such as "step 'cut'".</summary>
    public string Where => where;

    public YamlNode? Get(string key)
    {
        _knownKeys.Add(key);
        return mapping.Find(key);
    }

    public void Ignore(string key) => _knownKeys.Add(key);

    public YamlNode? Require(string key)
    {
        var value = Get(key);
        if (value is null) diagnostics.Error(mapping.Place, Codes.MissingKey, $"{where} lacks the key '{key}'");
        return value;
    }

    /// <summary>
    /// Declares keys that this version does not support yet, so that they are rejected by name and not ignored.
    /// </summary>
    public void MarkUnsupported(params ReadOnlySpan<string> keys)
    {
        foreach (var key in keys) _unsupportedKeys.Add(key);
    }

    /// <summary>Reports every key that was not requested. Returns true if there was none.</summary>
    public bool Finish()
    {
        var areAllKnown = true;
        foreach (var (key, _) in mapping.Entries)
        {
            if (_knownKeys.Contains(key.Value)) continue;
            areAllKnown = false;
            if (_unsupportedKeys.Contains(key.Value))
            {
                diagnostics.Error(key.Place, Codes.NotSupportedYet, $"'{key.Value}' in {where} is not supported yet");
            }
            else
            {
                var hint = Synonyms.For(key.Value) ?? Suggestion.For(key.Value, _knownKeys);
                diagnostics.Error(key.Place, Codes.UnknownKey, $"unknown key '{key.Value}' in " + $"{where}.{hint}");
            }
        }

        return areAllKnown;
    }
}
