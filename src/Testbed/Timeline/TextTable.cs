using System.Text.Json;

namespace Ocf.TestbedCli;

/// <summary>A string table that stores each distinct text once, in order of first use, and gives its index.</summary>
internal sealed class TextTable
{
    private readonly Dictionary<string, int> _indexes = new(StringComparer.Ordinal);
    private readonly List<string> _entries = [];

    public int GetOrAdd(string text)
    {
        if (_indexes.TryGetValue(text, out var index)) return index;
        _indexes.Add(text, _entries.Count);
        _entries.Add(text);
        return _entries.Count - 1;
    }

    public void Write(Utf8JsonWriter json, string name)
    {
        json.WriteStartArray(name);
        foreach (var entry in _entries) json.WriteStringValue(entry);
        json.WriteEndArray();
    }
}
