using System.Text;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>One change of the replicated state: all of it is done, or nothing.</summary>
/// <param name="Conditions">What must be so, or nothing is changed.</param>
/// <param name="Once">
/// Chosen by the client: a second command with the same text changes nothing and gets the result of the first. Empty
/// if the command is no repetition and will not be repeated. Texts that begin with <c>cluster/</c> are for components.
/// A text that the state has forgotten counts as new, so only a <see cref="SessionSequence"/> makes every retry safe.
/// </param>
/// <param name="Author">For the audit trail; absent if no client has written the command itself.</param>
/// <param name="QuorumOf">The key of a group that must have quorum at this place of the log; empty for none.</param>
/// <param name="MaxSessions">
/// With a session: <c>client-sessions</c> at the node of the client. Members apply a new configuration at different
/// places of the log, and must still expire the same sessions.
/// </param>
[Wire, ReleasedAt(2)]
public sealed partial record StateCommand(
    [Max(StateLimits.Parts)] IReadOnlyList<StateCondition> Conditions,
    [Max(StateLimits.Parts)] IReadOnlyList<StateAction> Actions,
    [Max(StateCommand.MaxOnce)] string Once = "",
    StateAuthor? Author = null,
    [Max(StateLimits.Key)] string QuorumOf = "",
    [Since(3)] SessionSequence? Session = null,
    [Since(3), Max(ClusterProperties.MaxClientSessions)] int MaxSessions = 0)
{
    public const int MaxOnce = 64;

    /// <summary>Changes nothing.</summary>
    public static StateCommand Nothing { get; } = new([], []);

    /// <summary>See <see cref="DecisionEntries"/>.</summary>
    internal bool IsDecision => Actions.Count > 0 && ClusterEntry.IsDecision(Actions[0].Key);

    public static StateCommand Of(params StateAction[] actions) => new([], actions);

    /// <summary>About how many bytes it takes in a message.</summary>
    public int CountBytes()
    {
        var bytes = StateLimits.Overhead + Once.Length + Encoding.UTF8.GetByteCount(QuorumOf);
        for (var i = 0; i < Conditions.Count; i++)
            bytes += StateLimits.Overhead + Encoding.UTF8.GetByteCount(Conditions[i].Key);
        for (var i = 0; i < Actions.Count; i++) bytes += Actions[i].CountBytes();
        return bytes;
    }
}

/// <summary>The client that has asked for a change, as its node knows it.</summary>
/// <param name="User">Its user and process, as the kernel names them.</param>
/// <param name="At">When, in seconds since 1970 by the clock of the node.</param>
[Wire]
public sealed partial record StateAuthor([Max(32)] string User, long At);

/// <summary>A request whose changes are audited. The port that receives it names the author.</summary>
internal interface IAuthored
{
    ClientRequest SignedBy(StateAuthor author);
}

/// <summary>An entry must have been changed last by that revision.</summary>
/// <param name="Revision">Zero: there must be no such entry.</param>
[Wire]
public readonly partial record struct StateCondition([Max(StateLimits.Key)] string Key, ulong Revision);

/// <summary>What is done to one entry.</summary>
public enum StateActionKind
{
    /// <summary>Gives it a value, and makes it where there is none.</summary>
    Set,

    /// <summary>Removes it. If it is held, the request that waits next holds it then.</summary>
    Remove,

    /// <summary>Makes it for as long as the request lasts, or waits for that.</summary>
    Hold,

    /// <summary>A request holds, or waits for, the entry no more.</summary>
    Release,

    /// <summary>A node has left the view: what its clients hold goes, but for what is exclusive.</summary>
    NodeLeft,

    /// <summary>That incarnation of a node is over for certain: whatever its clients hold goes.</summary>
    NodeOver,

    /// <summary>A <see cref="Call"/> that adds a text to the topic or queue which is the key.</summary>
    Publish,

    /// <summary>
    /// Gives an entry a value, and removes every entry below it (<see cref="StateLimits.Below"/>), unless it has that
    /// value already.
    /// </summary>
    Renew,

    /// <summary>Runs the <see cref="StateProcedure"/> that owns the key. A call is alone in its command.</summary>
    Call,

    /// <summary>Adds to an integer, or to zero where there is no entry. No other action has the same key.</summary>
    Add,

    /// <summary>
    /// Records what is left of its time to live, or without data removes it, unless it was written again meanwhile.
    /// </summary>
    Age,
}

/// <summary>One action of a command.</summary>
/// <param name="Number">
/// Of a release: the request that ends, which is one of the caller's own. Of an ageing: the revision of the entry.
/// </param>
/// <param name="Node">Of a node that left, or is over.</param>
/// <param name="Life">The last incarnation of that node that it is true of.</param>
/// <param name="Data">Of a call: its arguments. Else the time to live, if there is one.</param>
[Wire]
public readonly partial record struct StateAction(
    StateActionKind Kind,
    [Max(StateLimits.Key)] string Key = "",
    [Max(StateLimits.Value)] string Value = "",
    bool IsExclusive = false,
    ulong Number = 0,
    NodeId Node = default,
    ulong Life = 0,
    [Max(StateLimits.Data)] Payload Data = default,
    StateType Type = StateType.Text)
{
    /// <summary>The state may be larger after it.</summary>
    internal bool Adds =>
        Kind is StateActionKind.Set or StateActionKind.Hold or StateActionKind.Renew or StateActionKind.Add;

    internal bool IsCall => Kind is StateActionKind.Call or StateActionKind.Publish;

    internal int CountBytes() =>
        StateLimits.Overhead + Encoding.UTF8.GetByteCount(Key) + Encoding.UTF8.GetByteCount(Value) + Data.Bytes.Length;
}

/// <summary>What became of a command.</summary>
public enum StateOutcome
{
    Done,

    /// <summary>A condition was not met.</summary>
    Conflict,

    /// <summary>A client holds the entry.</summary>
    Held,

    /// <summary>It would exceed what the state can hold.</summary>
    Full,

    /// <summary>The request makes no sense: an empty key, or more than a message holds.</summary>
    Invalid,

    /// <summary>Nothing was done: the cluster has no quorum, or a node whose release does not know of this.</summary>
    Unavailable,

    /// <summary>Nothing was done: this node has too many requests under way.</summary>
    Busy,

    /// <summary>It may have been done, or may yet be.</summary>
    Unknown,

    /// <summary>Nothing was done: an entry to add to is no integer, or the sum needs more than 64 bits.</summary>
    NoSum,

    /// <summary>Nothing was done: the group that the command names has no quorum.</summary>
    NoGroupQuorum,

    /// <summary>
    /// This attempt did nothing: its session has expired, or has gone on to a later change. What an earlier attempt did
    /// is unknown.
    /// </summary>
    SessionExpired,
}

/// <summary>What became of a command, and when.</summary>
/// <param name="Revision">The revision that it made, or that refused it. Of a topic: the number of an event.</param>
/// <param name="Sum">If the last write of the change adds: what that entry is then.</param>
[Wire]
public readonly partial record struct StateResult(StateOutcome Outcome, ulong Revision, long Sum = 0);
