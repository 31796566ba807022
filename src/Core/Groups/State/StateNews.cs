using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Entries of a procedure that asks for them have changed (<see cref="StateProcedure.IsMirrored"/>).</summary>
/// <param name="IsWhole">These are all that there are: what was known before is void.</param>
public sealed record MirroredEntriesChanged(
    IReadOnlyList<StateEntry> Written, IReadOnlyList<StateEntry> Removed, bool IsWhole) : Event;

/// <summary>Tells the other components of this node about the entries that concern them.</summary>
internal static class StateNews
{
    /// <summary>Tells what the last command has changed.</summary>
    public static void ReportChanges(StateMachine machine, Effects effects)
    {
        var (changes, others) = (machine.Changes, machine.Changes.Count);
        // The events that tell of a change come behind it.
        while (others > 0 && IsMirrored(machine, changes[others - 1].Key)) others--;
        if (others < changes.Count)
        {
            Invariant.That(others == 0 || !IsMirrored(machine, changes[0].Key), others);
            var (written, removed) = (new List<StateEntry>(changes.Count), new List<StateEntry>());
            for (var i = others; i < changes.Count; i++)
                if (changes[i].After is { } after) written.Add(after);
                else if (changes[i].Before is { } before) removed.Add(before);
            effects.Raise(new MirroredEntriesChanged(written, removed, IsWhole: false));
        }

        List<ClusterEntry>? changed = null;
        for (var i = 0; i < others; i++)
            if (changes[i] is var (key, _, after, _) && ClusterEntry.IsMeant(key))
                (changed ??= new(changes.Count)).Add(new ClusterEntry(key, after?.Value, after?.Changed ?? 0));
        if (changed is not null) effects.Raise(new ClusterEntriesChanged(changed, IsWhole: false));
    }

    public static void ReportAll(StateMachine machine, bool isCurrent, Effects effects)
    {
        var (entries, mirrored) = (new List<ClusterEntry>(), new List<StateEntry>());
        foreach (var entry in machine.Select("", isPrefix: true))
            if (IsMirrored(machine, entry.Key)) mirrored.Add(entry);
            else if (ClusterEntry.IsMeant(entry.Key)) entries.Add(new(entry.Key, entry.Value, entry.Changed));
        effects.Raise(new ClusterEntriesChanged(entries, IsWhole: true, isCurrent));
        if (mirrored.Count > 0) effects.Raise(new MirroredEntriesChanged(mirrored, [], IsWhole: true));
    }

    private static bool IsMirrored(StateMachine machine, string key) => machine.OwnerOf(key) is { IsMirrored: true };
}
