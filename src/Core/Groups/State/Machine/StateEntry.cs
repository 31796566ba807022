using System.Text;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>What the cluster keeps under one key.</summary>
/// <param name="Created">The revision that made it. Of a held entry this is the fencing token of its holder.</param>
/// <param name="Changed">The revision that changed it last.</param>
/// <param name="Holder">The request that holds it, and with which it goes; null if it stays.</param>
/// <param name="IsExclusive">
/// It outlives the contact with its node, and goes only when what held it can no longer run.
/// </param>
/// <param name="Waiting">Those that hold it next, in their order.</param>
/// <param name="Data">
/// What the <see cref="StateProcedure"/> that owns the entry keeps beside its text. Without an owner: its time to live.
/// </param>
[Wire]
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
    /// <summary>About how many bytes it takes in a message.</summary>
    public int CountBytes()
    {
        var bytes = StateLimits.Overhead + Encoding.UTF8.GetByteCount(Key) + Encoding.UTF8.GetByteCount(Value);
        for (var i = 0; i < Waiting.Count; i++)
            bytes += StateLimits.Overhead + Encoding.UTF8.GetByteCount(Waiting[i].Value);
        return bytes + Data.Bytes.Length;
    }
}

/// <summary>A request that wants to hold an entry after others.</summary>
/// <param name="Value">What the entry will say then.</param>
[Wire]
public readonly partial record struct StateWaiter(ProgramCall Caller, [Max(StateLimits.Value)] string Value);

/// <summary>How much the replicated state holds. What exceeds a limit is refused, and changes nothing.</summary>
public static class StateLimits
{
    /// <summary>Between the key of an entry and those of the entries below it.</summary>
    public const char Below = '/';

    /// <summary>The longest key, in bytes.</summary>
    public const int Key = 255;

    /// <summary>The longest value, in bytes.</summary>
    public const int Value = 32 << 10;

    /// <summary>The longest value that is <see cref="StateType.Bytes"/>.</summary>
    public const int Bytes = Value / 4 * 3;

    /// <summary>What the keys begin with whose entries each node keeps for itself.</summary>
    public const string LocalPrefix = "local/";

    /// <summary>All those entries of one node together, in bytes.</summary>
    public const int LocalTotal = 40_000;

    /// <summary>The most bytes that a procedure is given in a call, or keeps in one entry beside its text.</summary>
    public const int Data = 1024;

    /// <summary>
    /// No state has more bytes. Beyond <see cref="Total"/> come the reserves of <see cref="StateRoom"/>, and votes and
    /// barriers, which are bounded by their number because they must end also in a full state.
    /// </summary>
    internal const int Ceiling = 56 << 20;

    /// <summary>The most conditions, and the most writes, of one change.</summary>
    public const int Parts = 64;

    /// <summary>Everything that one change says, in bytes: it must fit a message.</summary>
    public const int Command = 40_000;

    /// <summary>All entries together, in bytes, without those in the reserves of the cluster.</summary>
    public const int Total = 16 << 20;

    /// <summary>The name under which the status gives the use of <see cref="Total"/>.</summary>
    public const string PercentUsed = "percent used";

    /// <summary>From this use on the status warns.</summary>
    public const int WarningPercent = 80;

    /// <summary>The most requests that wait for one entry.</summary>
    public const int Waiting = 500;

    /// <summary>What numbers and framing of one part take at most, in bytes.</summary>
    internal const int Overhead = 64;
}
