using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Reports changed entries of a procedure whose component keeps a copy of them
/// (<see cref="StateProcedure.IsMirrored"/>).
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
    private readonly List<AuditRecord> _audited = [];

    /// <summary>Raises events for what the last command has changed.</summary>
    public void ReportChanges(Effects effects)
    {
        for (var i = 0; i < machine.Audited.Count; i++) _audited.Add(machine.Audited[i]);
        var changes = machine.Changes;
        var others = machine.Changes.Count;
        // Mirrored entries, such as the events that report a change, come last in the list.
        while (others > 0 && IsMirrored(machine, changes[others - 1].Key)) others--;
        if (others < changes.Count)
        {
            Invariant.That(others == 0 || !IsMirrored(machine, changes[0].Key), others);
            var written = new List<StateEntry>(changes.Count);
            var removed = new List<StateEntry>();
            for (var i = others; i < changes.Count; i++)
                if (changes[i].After is { } after) written.Add(after);
                else if (changes[i].Before is { } before) removed.Add(before);
            Mirror(written, removed, effects);
        }

        List<ClusterEntry>? changed = null;
        for (var i = 0; i < others; i++)
        {
            var (key, _, after, _) = changes[i];
            if (!ClusterEntry.IsMeant(key)) continue;
            changed ??= new(changes.Count);
            changed.Add(new ClusterEntry(key, after?.Value, after?.Changed ?? 0));
        }
        if (changed is not null) effects.Raise(new ClusterEntriesChanged(changed, IsWhole: false));
    }

    /// <summary>Flushes the collected audit records. Called after the last command of a step.</summary>
    public void EndBatch(Effects effects)
    {
        if (_audited.Count > 0) Mirror(written: [], removed: [], effects);
    }

    /// <summary>Raises events with all internal and mirrored entries.</summary>
    /// <param name="isReplaced">
    /// A snapshot has replaced the state. Copies of the previous state must be discarded even if the new one has no
    /// mirrored entry, as when this node's history was abandoned.
    /// </param>
    public static void ReportAll(StateMachine machine, bool isCurrent, Effects effects, bool isReplaced = false)
    {
        var entries = new List<ClusterEntry>();
        var mirrored = new List<StateEntry>();
        foreach (var entry in machine.Select(key: "", isPrefix: true))
            if (IsMirrored(machine, entry.Key)) mirrored.Add(entry);
            else if (ClusterEntry.IsMeant(entry.Key)) entries.Add(new(entry.Key, entry.Value, entry.Changed));
        effects.Raise(new ClusterEntriesChanged(entries, IsWhole: true, isCurrent));
        if (isReplaced || mirrored.Count > 0 || machine.Trail.Last > 0)
            effects.Raise(
                new MirroredEntriesChanged(mirrored, Removed: [], IsWhole: true) { Audited = machine.Trail.After(0) });
    }

    private void Mirror(IReadOnlyList<StateEntry> written, IReadOnlyList<StateEntry> removed, Effects effects)
    {
        effects.Raise(new MirroredEntriesChanged(written, removed, IsWhole: false) { Audited = [.. _audited] });
        _audited.Clear();
    }

    private static bool IsMirrored(StateMachine machine, string key) => machine.OwnerOf(key) is { IsMirrored: true };
}
