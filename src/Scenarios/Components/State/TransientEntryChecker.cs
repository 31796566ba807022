using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S6 for transient entries. None disappears before its time to live has passed in true time, or before its
/// holder is notified. Each disappears eventually.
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
        if (exchanged is HoldTold response)
            client.MustExistUntil = response.State == HoldState.Held ? long.MaxValue : 0;
        return exchanged is StateTold { Entries.Count: 0 } && _truth.Now < client.MustExistUntil
            ? $"finds '{client.Key}' gone before its time"
            : null;
    }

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
