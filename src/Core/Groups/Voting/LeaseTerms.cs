using System.Globalization;

namespace Ocf.Groups;

/// <summary>
/// The client-side rules of an election with a lease (paper 4.3.4), for one candidate. Nodes know nothing of these
/// leases: clients implement them with two entries of the replicated state. The leader holds the lead entry, and
/// periodically rewrites the renewal entry. A candidate deposes the leader if neither entry changes for a whole lease.
/// <para>
/// Each client uses its own clock. The leader starts counting before it requests a renewal, and a candidate only after
/// it has seen that renewal, so the lease expires for the leader first.
/// </para>
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class LeaseTerms(string election, TimeSpan length)
{
    /// <summary>
    /// Precedes the lease's length in the last line of the lead entry. A leader whose entry lacks that line is never
    /// deposed.
    /// </summary>
    private const string LeaseLengthMarker = "\nlease-ms=";

    // The revisions of the lead entry and the renewal entry as last read, and when they were first read.
    private (ulong Lead, ulong Renewal) _lastRevisions;
    private TimeSpan _unchangedSince;

    /// <summary>The key of the exclusive entry that the leader holds.</summary>
    public string LeadKey { get; } = $"elections/{election}";

    /// <summary>The key of the entry that the leader writes to renew its lease.</summary>
    public string RenewalKey { get; } = $"leases/{election}";

    /// <summary>The interval at which the leader renews its lease.</summary>
    public TimeSpan BetweenRenewals => new(length.Ticks / 4);

    /// <summary>How often a candidate reads the two entries and calls <c>Look</c>.</summary>
    public TimeSpan BetweenLooks => new(length.Ticks / 8);

    /// <summary>
    /// How long a leader may act after it has asked for a renewal: nine tenths of the lease. The last tenth allows for
    /// a slow clock.
    /// </summary>
    public TimeSpan Validity => new(length.Ticks / 10 * 9);

    /// <summary>
    /// Returns the request to hold the lead. Its value is the text, followed by the length of the lease.
    /// </summary>
    public HoldEntry Candidacy(string text) => new(
        LeadKey, text + LeaseLengthMarker + StateValue.FormatInteger(length.Ticks / TimeSpan.TicksPerMillisecond),
        IsExclusive: true);

    /// <summary>
    /// Returns the change that renews the lease, on condition that the lead still has this fencing token.
    /// </summary>
    public LeaseChange Renewal(ulong token) => new([new(LeadKey, token)], [new(RenewalKey, "")]);

    /// <summary>
    /// Returns the change that removes the lead and its renewal entry, which would otherwise stay for ever for each
    /// election name.
    /// </summary>
    public LeaseChange Resignation(ulong token) => CreateRemoval([new(LeadKey, token)]);

    /// <summary>
    /// Checks the leader's lease, after a candidate has read both entries. The revision of an absent entry is zero.
    /// </summary>
    /// <param name="leader">The value of the lead entry, which states the length of the leader's lease.</param>
    /// <param name="lead">The revision of the lead entry.</param>
    /// <param name="renewal">The revision of the renewal entry.</param>
    /// <param name="now">The current time on the candidate's own clock.</param>
    /// <returns>The change that deposes the leader if its lease has expired; otherwise null.</returns>
    public LeaseChange? Look(string leader, ulong lead, ulong renewal, TimeSpan now)
    {
        if ((lead, renewal) != _lastRevisions)
        {
            _lastRevisions = (lead, renewal);
            _unchangedSince = now;
        }

        var unchangedMilliseconds = (now - _unchangedSince).Ticks / TimeSpan.TicksPerMillisecond;
        var hasExpired = ParseLeaseMilliseconds(leader) is { } leaseMilliseconds
            && unchangedMilliseconds > leaseMilliseconds;
        return hasExpired ? CreateRemoval([new(LeadKey, lead), new(RenewalKey, renewal)]) : null;
    }

    /// <summary>Returns the length of the lease that the lead entry states; null if it states none.</summary>
    private static long? ParseLeaseMilliseconds(string leadValue) =>
        leadValue.Split(LeaseLengthMarker) is [_, .., var last]
        && long.TryParse(last, NumberStyles.None, CultureInfo.InvariantCulture, out var milliseconds)
            ? milliseconds
            : null;

    /// <summary>Returns the change that deletes both entries, by writing null, if the conditions hold.</summary>
    private LeaseChange CreateRemoval(StateCondition[] conditions) =>
        new(conditions, [new(LeadKey, null), new(RenewalKey, null)]);
}

/// <summary>The conditions and writes that a client sends in a <see cref="ChangeState"/> to change a lease.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LeaseChange(StateCondition[] Conditions, StateWrite[] Writes);
