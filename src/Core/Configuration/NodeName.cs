namespace Ocf.Configuration;

/// <summary>Compares node names. Like a host name, a node name keeps its case but matches in any case.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class NodeName
{
    public static bool Same(string? name, string? other) =>
        string.Equals(name, other, StringComparison.OrdinalIgnoreCase);

    /// <summary>The name as the list spells it; unchanged if the list lacks it.</summary>
    public static string AsIn(IEnumerable<string> names, string name) =>
        names.FirstOrDefault(each => Same(each, name), name);
}
