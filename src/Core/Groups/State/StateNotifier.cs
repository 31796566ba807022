using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Reports changed "mirrored" entries of the replicated state: those of which a component, such as the event service,
/// keeps its own copy (<see cref="StateProcedure.IsMirrored"/>).
/// </summary>
/// <param name="IsWhole">The list is complete, and replaces all entries known before.</param>
public sealed record MirroredEntriesChanged(
    IReadOnlyList<StateEntry> Written, IReadOnlyList<StateEntry> Removed, bool IsWhole) : Event
{
    /// <summary>The records that were added to the <see cref="AuditTrail"/>.</summary>
    internal IReadOnlyList<AuditRecord> Audited { get; init; } = [];
}

/// <summary>
/// Notifies the other components of this node of changes to the replicated state. <see cref="ReplicatedState"/> calls
/// it. Mirrored entries are reported in <see cref="MirroredEntriesChanged"/>, and the cluster's other internal entries
/// in <see cref="ClusterEntriesChanged"/>.
/// </summary>
internal sealed class StateNotifier(StateMachine machine)
{
    // Audit records that are not reported yet. Most commands change no mirrored entry, so the records of a whole batch
    // share one event.
    private readonly List<AuditRecord> _pendingAuditRecords = [];

    /// <summary>Raises events for what the last command has changed.</summary>
    public void ReportChanges(Effects effects)
    {
        for (var i = 0; i < machine.AddedAuditRecords.Count; i++)
            _pendingAuditRecords.Add(machine.AddedAuditRecords[i]);
        var changes = machine.Changes;
        var firstMirroredIndex = machine.Changes.Count;

        // The changes of mirrored entries come last in the list, so search backwards for where they begin.
        while (firstMirroredIndex > 0 && IsMirrored(machine, changes[firstMirroredIndex - 1].Key)) firstMirroredIndex--;
        if (firstMirroredIndex < changes.Count)
        {
            Invariant.That(firstMirroredIndex == 0 || !IsMirrored(machine, changes[0].Key), firstMirroredIndex);
            var written = new List<StateEntry>(changes.Count);
            var removed = new List<StateEntry>();
            for (var i = firstMirroredIndex; i < changes.Count; i++)
                if (changes[i].After is { } after) written.Add(after);
                else if (changes[i].Before is { } before) removed.Add(before);
            RaiseMirroredChanges(written, removed, effects);
        }

        // Of the other changes, only those of the cluster's internal entries are reported.
        List<ClusterEntry>? internalEntries = null;
        for (var i = 0; i < firstMirroredIndex; i++)
        {
            var (key, _, after, _) = changes[i];
            var isInternalEntry = ClusterEntry.IsMeant(key);
            if (!isInternalEntry) continue;
            internalEntries ??= new(changes.Count);
            internalEntries.Add(new ClusterEntry(key, after?.Value, after?.Changed ?? 0));
        }
        if (internalEntries is not null) effects.Raise(new ClusterEntriesChanged(internalEntries, IsWhole: false));
    }

    /// <summary>Flushes the collected audit records. Called after the last command of a step.</summary>
    public void EndBatch(Effects effects)
    {
        if (_pendingAuditRecords.Count > 0) RaiseMirroredChanges(written: [], removed: [], effects);
    }

    /// <summary>Raises events with all internal and mirrored entries.</summary>
    /// <param name="isCurrent">See <see cref="ClusterEntriesChanged.IsCurrent"/>.</param>
    /// <param name="isReplaced">
    /// A snapshot has replaced the state. Copies of the previous state must be discarded even if the new one has no
    /// mirrored entry, as when this node's history was abandoned.
    /// </param>
    public static void ReportAll(StateMachine machine, bool isCurrent, Effects effects, bool isReplaced = false)
    {
        var internalEntries = new List<ClusterEntry>();
        var mirrored = new List<StateEntry>();
        foreach (var entry in machine.FindEntries(key: "", isPrefix: true))
            if (IsMirrored(machine, entry.Key)) mirrored.Add(entry);
            else if (ClusterEntry.IsMeant(entry.Key)) internalEntries.Add(new(entry.Key, entry.Value, entry.Changed));
        effects.Raise(new ClusterEntriesChanged(internalEntries, IsWhole: true, isCurrent));
        var hasAuditRecords = machine.AuditTrail.LastNumber > 0;
        if (isReplaced || mirrored.Count > 0 || hasAuditRecords)
        {
            var auditRecords = machine.AuditTrail.GetRecordsAfter(0);
            effects.Raise(new MirroredEntriesChanged(mirrored, Removed: [], IsWhole: true) { Audited = auditRecords });
        }
    }

    private void RaiseMirroredChanges(
        IReadOnlyList<StateEntry> written, IReadOnlyList<StateEntry> removed, Effects effects)
    {
        effects.Raise(
            new MirroredEntriesChanged(written, removed, IsWhole: false) { Audited = [.. _pendingAuditRecords] });
        _pendingAuditRecords.Clear();
    }

    private static bool IsMirrored(StateMachine machine, string key) => machine.FindOwner(key) is { IsMirrored: true };
}
