namespace Ocf.Kernel;

/// <summary>
/// The records of one type whose keys lie from <paramref name="First"/> to <paramref name="Last"/>, both included.
/// Components use it to delete a single record, or the front or the end of a log.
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
