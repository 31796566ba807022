using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Queues the fencing attempts that this node has yet to add to the replicated history (paper 4.4.3). Fencing never
/// waits for the log, because the log may need that very fencing to get a leader. So each entry is persisted locally
/// until the log has it.
/// </summary>
internal sealed class FenceBacklog
{
    /// <summary>The maximum number of entries. Beyond it, the oldest is dropped.</summary>
    private const int Capacity = FenceHistory.Shown;

    // Sorted by sequence number, which is also the order in which the store returns them.
    private readonly List<FenceHistoryRecord> _records = [];
    private ulong _lastSequence;

    // The sequence number of the entry submitted to the log; zero for none. Submitting one at a time limits what queues
    // up while there is no leader.
    private ulong _submittedSequence;

    public IReadOnlyList<FenceEntry> Entries => [.. _records.Select(record => record.Entry)];

    public void Add(FenceEntry entry, Effects effects)
    {
        _lastSequence++;
        var record = new FenceHistoryRecord(_lastSequence, entry);
        _records.Add(record);
        effects.Write(record);
        // Drop everything except the newest Capacity entries.
        if (_records.Count > Capacity) DropUpTo(_records[^(Capacity + 1)].Sequence, effects);
        Invariant.That(_records.Count <= Capacity && _records[^1].Sequence == _lastSequence);
    }

    public void Restore(FenceHistoryRecord record)
    {
        Invariant.That(_lastSequence < record.Sequence);
        _records.Add(record);
        _lastSequence = record.Sequence;
    }

    /// <summary>Submits the oldest entry to the log, unless an entry is already on its way there.</summary>
    public void SubmitNext(ClusterConfiguration configuration, Effects effects)
    {
        if (_submittedSequence > 0 || _records is not [var next, ..]) return;
        Invariant.That(next.Sequence > 0);
        _submittedSequence = next.Sequence;
        effects.Raise(FenceHistoryWriter.CreateEvent(next.Entry, configuration));
    }

    /// <summary>Removes the submitted entry, which the log has now stored.</summary>
    public void OnCommitted(Effects effects)
    {
        Invariant.That(_submittedSequence > 0 && _submittedSequence <= _lastSequence);
        DropUpTo(_submittedSequence, effects);
        _submittedSequence = 0;
    }

    private void DropUpTo(ulong sequence, Effects effects)
    {
        Invariant.That(sequence <= _lastSequence);
        _records.RemoveAll(record => record.Sequence <= sequence);
        effects.Delete(RecordRange.Before(FenceHistoryRecord.Wire.Tag, sequence + 1));
    }
}
