using System.Globalization;

namespace Ocf.Groups;

/// <summary>
/// The rules of an election with a lease (paper 4.3.4), for one candidate. The nodes know nothing of leases: clients
/// keep these rules with changes of the replicated state, each by its own clock. The leader counts from before it asks
/// for a renewal, and a candidate from after it has seen that renewal, so the leader's time is over first.
/// </summary>
public sealed class LeaseTerms(string election, TimeSpan length)
{
    /// <summary>Begins the last line of the held entry. A leader without that line never loses a lease.</summary>
    private const string Mark = "\nlease-ms=";

    private (ulong Lead, ulong Renewal) _seen;
    private TimeSpan _since;

    public string LeadKey { get; } = $"elections/{election}";

    public string RenewalKey { get; } = $"leases/{election}";

    public TimeSpan BetweenRenewals => new(length.Ticks / 4);

    public TimeSpan BetweenLooks => new(length.Ticks / 8);

    /// <summary>How long a leader may act after it has asked for a renewal. The rest allows for a slow clock.</summary>
    public TimeSpan Validity => new(length.Ticks / 10 * 9);

    public HoldEntry Candidacy(string text) => new(
        LeadKey, text + Mark + StateValue.TextOf(length.Ticks / TimeSpan.TicksPerMillisecond), IsExclusive: true);

    public LeaseChange Renewal(ulong token) => new([new(LeadKey, token)], [new(RenewalKey, "")]);

    /// <summary>Without this each name of an election would keep an entry for ever.</summary>
    public LeaseChange Resignation(ulong token) => Removal([new(LeadKey, token)]);

    /// <summary>A candidate has read both entries. The revision of an absent entry is zero.</summary>
    /// <param name="leader">The value of the lead, which names the lease of the leader.</param>
    /// <returns>What takes the lead from a leader whose lease has run out; null if there is none.</returns>
    public LeaseChange? Look(string leader, ulong lead, ulong renewal, TimeSpan now)
    {
        if ((lead, renewal) != _seen) (_seen, _since) = ((lead, renewal), now);
        return (now - _since).Ticks / TimeSpan.TicksPerMillisecond > MillisecondsOf(leader)
            ? Removal([new(LeadKey, lead), new(RenewalKey, renewal)])
            : null;
    }

    private static long? MillisecondsOf(string leader) =>
        leader.Split(Mark) is [_, .., var last]
        && long.TryParse(last, NumberStyles.None, CultureInfo.InvariantCulture, out var milliseconds)
            ? milliseconds
            : null;

    private LeaseChange Removal(StateCondition[] conditions) =>
        new(conditions, [new(LeadKey, null), new(RenewalKey, null)]);
}

/// <summary>What a client asks for with a <see cref="ChangeState"/>.</summary>
public sealed record LeaseChange(StateCondition[] Conditions, StateWrite[] Writes);
