using System.Text;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>One entry of the replicated state, which is the cluster's key-value store.</summary>
/// <remarks>
/// An entry is either permanent or "held". A held entry belongs to one client's request, and is removed when that
/// request ends. Other requests may queue to hold it next, which is how an election works.
/// </remarks>
/// <param name="Created">
/// The revision that created the entry. For a held entry, this is the holder's fencing token.
/// </param>
/// <param name="Changed">The revision that changed it last.</param>
/// <param name="Holder">The request that holds the entry, and whose end removes it; null for a permanent entry.</param>
/// <param name="IsExclusive">
/// The entry survives loss of contact with the holder's node, and is released only once the holder can no longer run.
/// </param>
/// <param name="Waiting">The requests that wait to hold the entry, in order.</param>
/// <param name="Data">
/// Binary data beside the text. If a <see cref="StateProcedure"/> (logic that runs inside the state machine) manages
/// the entry, the data is that procedure's own. Otherwise it is the entry's time to live, if it has one.
/// </param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record StateEntry(
    [Max(StateLimits.Key)] string Key,
    [Max(StateLimits.Value)] string Value,
    ulong Created,
    ulong Changed,
    ProgramCall? Holder,
    bool IsExclusive,
    [Max(StateLimits.Waiting)] IReadOnlyList<StateWaiter> Waiting,
    [Max(StateLimits.Data)] Payload Data = default,
    StateType Type = StateType.Text)
{
    /// <summary>Returns the approximate size of the entry in a message, in bytes.</summary>
    public int CountBytes()
    {
        var bytes = StateLimits.Overhead + Encoding.UTF8.GetByteCount(Key) + Encoding.UTF8.GetByteCount(Value);
        for (var i = 0; i < Waiting.Count; i++)
            bytes += StateLimits.Overhead + Encoding.UTF8.GetByteCount(Waiting[i].Value);
        return bytes + Data.Bytes.Length;
    }
}

/// <summary>A request that waits to hold an entry.</summary>
/// <param name="Value">The value that the entry gets when this request becomes its holder.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct StateWaiter(ProgramCall Caller, [Max(StateLimits.Value)] string Value);

/// <summary>The size limits of the replicated state. A change that exceeds one is refused as a whole.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class StateLimits
{
    /// <summary>The separator between a parent key and the keys below it.</summary>
    public const char Below = '/';

    /// <summary>The longest key, in bytes.</summary>
    public const int Key = 255;

    /// <summary>The longest value, in bytes.</summary>
    public const int Value = 32 << 10;

    /// <summary>The longest <see cref="StateType.Bytes"/> value, before it is encoded as base64.</summary>
    public const int Bytes = Value / 4 * 3;

    /// <summary>The key prefix of node-local entries, which are not replicated.</summary>
    public const string LocalPrefix = "local/";

    /// <summary>The most bytes that the local entries of one node may take together.</summary>
    public const int LocalTotal = 40_000;

    /// <summary>The most bytes that a <see cref="StateProcedure"/> gets in a call, or stores in one entry.</summary>
    public const int Data = 1024;

    /// <summary>
    /// The hard limit on the size of the state, in bytes. It covers <see cref="Total"/>, the space that
    /// <see cref="StateSpaceTracker"/> reserves for the cluster's own entries, and room for votes and barriers. Votes
    /// and barriers are limited by count and not by size, because they must be able to finish when the state is full.
    /// </summary>
    internal const int HardLimit = 56 << 20;

    /// <summary>The most conditions, and the most writes, of one change.</summary>
    public const int Parts = 64;

    /// <summary>The largest size of one change, in bytes. A change must fit in a message.</summary>
    public const int Command = 40_000;

    /// <summary>The most bytes that all entries may take together, not counting the reserves of the cluster.</summary>
    public const int Total = 16 << 20;

    /// <summary>The name of the status field that shows how much of <see cref="Total"/> is in use.</summary>
    public const string PercentUsed = "percent used";

    /// <summary>The usage, in percent, from which the status warns.</summary>
    public const int WarningPercent = 80;

    /// <summary>The most requests that wait for one entry.</summary>
    public const int Waiting = 500;

    /// <summary>An upper bound on the bytes for the numbers and framing of one entry, action or condition.</summary>
    internal const int Overhead = 64;
}
