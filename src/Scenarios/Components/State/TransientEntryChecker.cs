using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S6 (state-agreement) for transient entries, which have a time to live or are held by a client. An
/// entry must not disappear before its time to live has passed on the simulator's clock, or before its holder is
/// notified. A client that watches an entry must eventually see it disappear.
/// </summary>
internal sealed class TransientEntryChecker(IProgramTruth truth) : ClientChecker<TransientEntryChecker.User>(truth)
{
    public const string Prefix = "transient/";

    private readonly IProgramTruth _truth = truth;

    protected override bool WaitsForQuorum => true;

    protected override User? CreateClientState(Message firstMessage) => firstMessage switch
    {
        ChangeStateFor change => new User(change.Writes[0].Key),
        HoldEntry { IsExclusive: false } hold => new User(hold.Key),
        ReadState read when read.Key.StartsWith(Prefix, StringComparison.Ordinal) => new(read.Key),
        _ => null,
    };

    protected override string? DescribeAwaitedAnswer(User client) =>
        client.IsWatching ? $"the end of '{client.Key}'" : null;

    protected override string? CheckMessage(User client, Message exchanged)
    {
        client.IsWatching |= exchanged is ReadState { IsWatch: true };
        if (exchanged is ChangeStateFor change) client.MustExistUntil = _truth.Now + change.TimeToLive.Ticks;
        // A held entry must exist indefinitely. Once its holder is told that the hold has ended, it may vanish at once.
        if (exchanged is HoldTold response)
            client.MustExistUntil = response.State == HoldState.Held ? long.MaxValue : 0;
        var isEntryGone = exchanged is StateTold { Entries.Count: 0 };
        return isEntryGone && _truth.Now < client.MustExistUntil ? $"finds '{client.Key}' gone before its time" : null;
    }

    /// <summary>What the checker knows about one client and the transient entry that it uses.</summary>
    internal sealed class User(string key)
    {
        public string Key => key;

        /// <summary>
        /// The time until which the entry must exist. It can be set when a write is sent, because the client reads only
        /// after a successful write.
        /// </summary>
        public long MustExistUntil { get; set; }

        public bool IsWatching { get; set; }
    }
}
