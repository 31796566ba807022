using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Monitoring;

/// <summary>
/// A ring buffer of the last changes that this node has observed, numbered from 1 within this incarnation. The
/// recorders add to it, and the monitoring service reads it. It is kept in memory only.
/// </summary>
/// <param name="readWallClock">Reads the wall clock, in milliseconds since 1970.</param>
internal sealed class ChangeHistory(ComponentContext context, Func<long> readWallClock)
{
    public const int Capacity = 10_000;

    private readonly List<Change> _ringBuffer = [];
    private readonly long[] _countsByKind = new long[Enum.GetValues<ChangeKind>().Length];

    /// <summary>Called after each change is added.</summary>
    public Action? Added { get; set; }

    public ulong Incarnation { get; set; }

    public ulong PreviousIncarnation { get; init; }

    /// <summary>The view and quorum state with which new changes are stamped.</summary>
    public Standing Standing { get; set; }

    /// <summary>The sequence number of the newest change; zero if there is none.</summary>
    public long LastSequence { get; private set; }

    public long WallClockMilliseconds => readWallClock();

    public ClusterConfiguration Configuration => context.Configuration;

    public string SelfName => context.Configuration.NameOf(context.Self);

    /// <summary>
    /// How often each kind of change has occurred. Only the kinds that a node records are listed, and not the markers
    /// of gaps in the history or the kinds that a monitoring process adds.
    /// </summary>
    public IEnumerable<EventCount> Counts =>
        from kind in Enum.GetValues<ChangeKind>()
        where kind is >= ChangeKind.DaemonStarted and <= ChangeKind.ConfigurationChanged
        select new EventCount(kind, _countsByKind[(int)kind]);

    /// <summary>Stamps a change with the time, the view and the next sequence number, and stores it.</summary>
    public void Add(Change change)
    {
        var slot = (int)(LastSequence % Capacity);
        LastSequence++;
        var stamped = change with
        {
            Text = Truncate(change.Text).ReplaceLineEndings(" "),
            Value = change.Value is { } value ? Truncate(value) : null,
            At = WallClockMilliseconds, Incarnation = Incarnation, NodeSequence = LastSequence,
            View = Standing.View, IsQuorate = Standing.IsQuorate,
            NodeNumber = Configuration.FindNode(change.Node)?.Index,
        };
        if (slot == _ringBuffer.Count) _ringBuffer.Add(stamped);
        else _ringBuffer[slot] = stamped;
        _countsByKind[(int)change.Kind]++;
        Added?.Invoke();
    }

    /// <summary>
    /// Returns the next batch of changes whose sequence numbers are greater than <paramref name="after"/>.
    /// </summary>
    public ChangeBatch Read(long after, bool withAttributes)
    {
        Invariant.That(after >= 0 && after <= LastSequence);

        // Changes that have been overwritten are skipped, and the batch reports their number as missed.
        var startAfter = Math.Max(after, LastSequence - _ringBuffer.Count);
        var last = Math.Min(LastSequence, startAfter + ChangeBatch.MaxChanges);
        var changes = new List<Change>((int)(last - startAfter));
        for (var index = startAfter; index < last; index++)
        {
            var change = _ringBuffer[(int)(index % Capacity)];
            if (withAttributes || change.Kind != ChangeKind.AttributeChanged) changes.Add(change);
        }

        var missedCount = startAfter - after;
        return new ChangeBatch(
            SelfName, context.Self.Index, Incarnation, PreviousIncarnation, missedCount, last, changes);
    }

    private static string Truncate(string text) => text.Length <= WireBounds.Text ? text : text[..WireBounds.Text];
}
