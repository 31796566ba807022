namespace Ocf.Kernel;

/// <summary>
/// The records of one kind whose keys lie between two, both included: one record, the front of a log, or its end.
/// </summary>
/// <param name="Tag">See <see cref="Record.Tag"/>.</param>
public sealed record RecordRange(int Tag, ulong First, ulong Last) : Event
{
    /// <summary>Returns the range of all records with a key below the given one, for trimming a log.</summary>
    public static RecordRange Before(int tag, ulong key)
    {
        Invariant.That(key > 0);
        return new RecordRange(tag, First: 0, key - 1);
    }
}
