namespace Ocf.Groups;

/// <summary>
/// The replicated entry of a subordinate transaction. Such a transaction is only prepared in this cluster, and an
/// outside transaction coordinator, its superior, decides whether it commits.
/// </summary>
/// <param name="Name">The name of the transaction in this cluster.</param>
/// <param name="Text">The description that its client gave.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record SubordinateEntry(SubordinateState State, string Name, string Text)
{
    /// <summary>The entry's value in the replicated state, which <see cref="Read"/> parses.</summary>
    internal string Value => $"{State} {Name} {Text}";

    /// <summary>Parses an entry of the replicated state.</summary>
    /// <returns>Null if the entry is of another kind, or an administrator has written something else into it.</returns>
    public static SubordinateEntry? Read(string key, string value)
    {
        if (!key.StartsWith(TransactionEntries.SubordinatePrefix, StringComparison.Ordinal)) return null;
        if (value.Split(' ', 3) is not [var stateName, var name, var text]) return null;
        if (!Enum.TryParse<SubordinateState>(stateName, out var state)) return null;
        return new SubordinateEntry(state, name, text);
    }
}

/// <summary>The state of a subordinate transaction. The names of the members are persisted.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum SubordinateState
{
    /// <summary>Its branches are neither committed nor rolled back until the superior has decided.</summary>
    Prepared,

    /// <summary>An administrator has committed it, and the superior has yet to decide.</summary>
    Committed,

    /// <summary>An administrator has rolled it back, and the superior has yet to decide.</summary>
    RolledBack,

    /// <summary>The superior's decision differs from the administrator's.</summary>
    Contradicted,
}
