using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Persists the definition with which each resource runs, or would start, on this node. A definition is written when it
/// is applied rather than at each start, so that no failover waits for the write
/// (scenario <c>a-move-waits-for-the-disk-of-the-coordinator-only</c>).
/// </summary>
/// <remarks>
/// Each definition is kept in two places: as a record in the data directory, and as a boot note
/// (<see cref="IBootNotes"/>). Boot notes are kept outside the data directory, and last until the machine reboots.
/// They are needed because an operator may empty the data directory while an instance runs with parameters that the
/// cluster file no longer has. No probe would find that instance, and the resource would run twice
/// (scenario <c>a-changed-resource-is-found-after-its-node-has-lost-its-disk</c>).
/// <para>
/// At startup the boot notes are preferred, and the last note for a resource counts. If there are no boot notes, the
/// records count, but only if the stored <see cref="DefinitionBootRecord"/> names the current boot.
/// </para>
/// </remarks>
internal sealed class DefinitionStore
{
    /// <summary>The agent name that marks a boot note as a deletion.</summary>
    private const string DeletionMarker = "";

    // The records in the store, by resource id, and the next free record key.
    private readonly SortedDictionary<string, DefinitionRecord> _stored = new(StringComparer.Ordinal);
    private ulong _nextRecordKey;

    // The machine's current boot, and the boot that the store's boot record names.
    private string _boot = "";
    private string? _storedBoot;

    // The number of boot notes that were added since they were last rewritten.
    private int _appendedNoteCount;

    /// <summary>
    /// Whether definitions may be written. False until a view has the required protocol level, because an earlier
    /// release could not read them.
    /// </summary>
    public bool IsOpen { get; private set; }

    /// <summary>Whether the last incarnation that could start resources is known to predate this boot.</summary>
    public bool HasMachineRebooted { get; private set; }

    /// <summary>
    /// Loads the definitions with which an instance may still be active. Definitions from an earlier boot are ignored.
    /// So if a deleted resource cannot be stopped, its node is fenced only once, and not again after the reboot.
    /// </summary>
    public IEnumerable<DefinitionRecord> Restore(Started started)
    {
        Invariant.That(!IsOpen && _stored.Count == 0);
        foreach (var record in started.Records.OfType<DefinitionRecord>())
        {
            _stored[record.Resource] = record;
            _nextRecordKey = Math.Max(_nextRecordKey, record.Slot + 1);
        }
        _boot = started.Boot;
        _storedBoot = started.Records.OfType<DefinitionBootRecord>().SingleOrDefault()?.Boot;
        var areRecordsFromThisBoot = _boot == _storedBoot;
        HasMachineRebooted = _storedBoot is not null && !areRecordsFromThisBoot && started.BootNotes.Count == 0;
        if (started.BootNotes.Count == 0) return areRecordsFromThisBoot ? _stored.Values : [];
        var fromBootNotes = new SortedDictionary<string, DefinitionRecord>(StringComparer.Ordinal);
        foreach (var record in started.BootNotes.OfType<DefinitionRecord>()) fromBootNotes[record.Resource] = record;
        return fromBootNotes.Values.Where(each => each.Agent != DeletionMarker);
    }

    /// <summary>
    /// Replaces the stored definitions, writing only the differences. The boot record is written last. Otherwise a
    /// crash in between would leave definitions of an earlier boot that seem to belong to this boot.
    /// </summary>
    public void ReplaceAll(IEnumerable<DefinitionRecord> records, Effects effects)
    {
        var obsolete = new SortedSet<string>(_stored.Keys, StringComparer.Ordinal);
        foreach (var record in records)
        {
            obsolete.Remove(record.Resource);
            Write(record, effects);
        }

        foreach (var resource in obsolete) Delete(resource, effects);
        if (_storedBoot != _boot && _stored.Count > 0)
        {
            _storedBoot = _boot;
            effects.Write(new DefinitionBootRecord(_boot));
        }

        // The first call opens the store. Until now, no boot notes were written.
        if (!IsOpen) RewriteBootNotes(effects);
        IsOpen = true;
    }

    public void Write(DefinitionRecord record, Effects effects)
    {
        Invariant.That(record.Agent != DeletionMarker);
        var stored = _stored.GetValueOrDefault(record.Resource);
        var slot = stored?.Slot ?? _nextRecordKey;
        if (stored is null) _nextRecordKey++;
        record = record with { Slot = slot };
        if (record == stored) return;
        _stored[record.Resource] = record;
        AppendBootNote(record, effects);
        effects.Write(record);
    }

    public void Delete(string resource, Effects effects)
    {
        if (!_stored.Remove(resource, out var stored)) return;
        AppendBootNote(stored with { Agent = DeletionMarker, Parameters = [] }, effects);
        effects.Delete(new RecordRange(stored.Tag, stored.Slot, stored.Slot));
    }

    /// <summary>
    /// Appends a boot note. Once more notes were appended than there are resources, rewrites all notes instead, so that
    /// there are at most about two notes for each resource.
    /// </summary>
    private void AppendBootNote(DefinitionRecord record, Effects effects)
    {
        if (!IsOpen) return;
        _appendedNoteCount++;
        if (_appendedNoteCount > _stored.Count) RewriteBootNotes(effects);
        else effects.Ask(new BootNote([record], IsWhole: false));
    }

    private void RewriteBootNotes(Effects effects)
    {
        _appendedNoteCount = 0;
        effects.Ask(new BootNote([.. _stored.Values], IsWhole: true));
    }
}
