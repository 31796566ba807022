using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Monitoring;

/// <summary>
/// A ring buffer of the last changes that this node has observed, numbered from 1 within this incarnation. The
/// recorders add to it, and the monitoring service reads it. It is kept in memory only.
/// </summary>
/// <param name="date">Reads the wall clock, in milliseconds since 1970.</param>
internal sealed class ChangeHistory(ComponentContext node, Func<long> date)
{
    public const int Capacity = 10_000;

    private readonly List<Change> _ring = [];
    private readonly long[] _counts = new long[Enum.GetValues<ChangeKind>().Length];

    /// <summary>Called after each change is added.</summary>
    public Action? Added { get; set; }

    public ulong Incarnation { get; set; }

    public ulong PreviousIncarnation { get; init; }

    /// <summary>The view and quorum state with which new changes are stamped.</summary>
    public Standing Standing { get; set; }

    /// <summary>The sequence number of the newest change; zero if there is none.</summary>
    public long Last { get; private set; }

    public long Date => date();

    public ClusterConfiguration Configuration => node.Configuration;

    public string Self => node.Configuration.NameOf(node.Self);

    /// <summary>How often each kind has occurred. Gaps and the kinds that only monitors add are left out.</summary>
    public IEnumerable<EventCount> Counts =>
        from kind in Enum.GetValues<ChangeKind>()
        where kind is >= ChangeKind.DaemonStarted and <= ChangeKind.ConfigurationChanged
        select new EventCount(kind, _counts[(int)kind]);

    /// <summary>Stamps a change with the time, the view and the next sequence number, and stores it.</summary>
    public void Add(Change change)
    {
        var place = (int)(Last % Capacity);
        Last++;
        var stamped = change with
        {
            Text = Shortened(change.Text).ReplaceLineEndings(" "),
            Value = change.Value is { } value ? Shortened(value) : null,
            At = Date, Incarnation = Incarnation, NodeSequence = Last,
            View = Standing.View, IsQuorate = Standing.IsQuorate,
            NodeNumber = Configuration.FindNode(change.Node)?.Index,
        };
        if (place == _ring.Count) _ring.Add(stamped);
        else _ring[place] = stamped;
        _counts[(int)change.Kind]++;
        Added?.Invoke();
    }

    /// <summary>
    /// Returns the next batch of changes whose sequence numbers are greater than <paramref name="after"/>.
    /// </summary>
    public ChangeBatch Read(long after, bool withAttributes)
    {
        Invariant.That(after >= 0 && after <= Last);

        // Changes that have been overwritten are skipped, and the batch reports their number as missed.
        var first = Math.Max(after, Last - _ring.Count);
        var last = Math.Min(Last, first + ChangeBatch.MaxChanges);
        var changes = new List<Change>((int)(last - first));
        for (var before = first; before < last; before++)
        {
            var change = _ring[(int)(before % Capacity)];
            if (withAttributes || change.Kind != ChangeKind.AttributeChanged) changes.Add(change);
        }

        return new ChangeBatch(Self, node.Self.Index, Incarnation, PreviousIncarnation, first - after, last, changes);
    }

    private static string Shortened(string text) => text.Length <= WireBounds.Text ? text : text[..WireBounds.Text];
}
