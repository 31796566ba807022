namespace Ocf.Groups;

/// <summary>What the replicated state holds of a transaction that waits for a superior coordinator.</summary>
/// <param name="Name">That of the transaction in this cluster.</param>
/// <param name="Text">What its client has said about it.</param>
public sealed record SubordinateEntry(SubordinateState State, string Name, string Text)
{
    internal string Value => $"{State} {Name} {Text}";

    /// <returns>Null if the entry is of another kind, or an administrator has written something else into it.</returns>
    public static SubordinateEntry? Read(string key, string value) =>
        key.StartsWith(TransactionEntries.SubordinatePrefix, StringComparison.Ordinal)
        && value.Split(' ', 3) is [var word, var name, var text] && Enum.TryParse<SubordinateState>(word, out var state)
            ? new SubordinateEntry(state, name, text)
            : null;
}

/// <summary>How it stands with a subordinate transaction. The names are kept on disks.</summary>
public enum SubordinateState
{
    /// <summary>Its branches are neither committed nor rolled back until the superior has decided.</summary>
    Prepared,

    /// <summary>An administrator has committed it, and the superior has yet to decide.</summary>
    Committed,

    /// <summary>An administrator has rolled it back, and the superior has yet to decide.</summary>
    RolledBack,

    /// <summary>The superior has decided otherwise than the administrator.</summary>
    Contradicted,
}
