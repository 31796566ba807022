using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Keeps on disk the definition with which each resource runs or would start on this node. It is written when it is
/// applied and not at each start, so no failover waits for it (a-move-waits-for-the-disk-of-the-coordinator-only).
/// </summary>
/// <remarks>
/// An operator may empty the data directory while an instance runs with parameters that the cluster file no longer has.
/// No probe would find it, and it would run twice. So each change also goes to the <see cref="IBootNotes"/>, which the
/// next start prefers (a-changed-resource-is-found-after-its-node-has-lost-its-disk).
/// </remarks>
internal sealed class DefinitionStore
{
    /// <summary>The agent in the note of a deletion.</summary>
    private const string Deleted = "";

    private readonly SortedDictionary<string, DefinitionRecord> _stored = new(StringComparer.Ordinal);
    private ulong _nextSlot;
    private string _boot = "";
    private string? _storedBoot;
    private int _addedNotes;

    /// <summary>False until a view has the level: an earlier release could not read the store.</summary>
    public bool IsOpen { get; private set; }

    /// <summary>
    /// The definitions with which an instance may be active. None outlives a boot, so an orphan that cannot be stopped
    /// has its node fenced only once.
    /// </summary>
    public IEnumerable<DefinitionRecord> Restore(Started started)
    {
        Invariant.That(!IsOpen && _stored.Count == 0);
        foreach (var record in started.Records.OfType<DefinitionRecord>())
            (_stored[record.Resource], _nextSlot) = (record, Math.Max(_nextSlot, record.Slot + 1));
        (_boot, _storedBoot) = (started.Boot, started.Records.OfType<DefinitionBootRecord>().SingleOrDefault()?.Boot);
        if (started.BootNotes.Count == 0) return _boot == _storedBoot ? _stored.Values : [];
        var noted = new SortedDictionary<string, DefinitionRecord>(StringComparer.Ordinal);
        foreach (var record in started.BootNotes.OfType<DefinitionRecord>()) noted[record.Resource] = record;
        return noted.Values.Where(each => each.Agent != Deleted);
    }

    /// <summary>Writes what differs. The boot comes last, so that it makes no record of an earlier one count.</summary>
    public void Replace(IEnumerable<DefinitionRecord> records, Effects effects)
    {
        var obsolete = new SortedSet<string>(_stored.Keys, StringComparer.Ordinal);
        foreach (var record in records)
        {
            obsolete.Remove(record.Resource);
            Write(record, effects);
        }

        foreach (var resource in obsolete) Delete(resource, effects);
        if (_storedBoot != _boot && _stored.Count > 0) effects.Write(new DefinitionBootRecord(_storedBoot = _boot));
        if (!IsOpen) NoteAll(effects);
        IsOpen = true;
    }

    public void Write(DefinitionRecord record, Effects effects)
    {
        Invariant.That(record.Agent != Deleted);
        var stored = _stored.GetValueOrDefault(record.Resource);
        record = record with { Slot = stored?.Slot ?? _nextSlot++ };
        if (record == stored) return;
        Note(_stored[record.Resource] = record, effects);
        effects.Write(record);
    }

    public void Delete(string resource, Effects effects)
    {
        if (!_stored.Remove(resource, out var stored)) return;
        Note(stored with { Agent = Deleted, Parameters = [] }, effects);
        effects.Delete(new RecordRange(stored.Tag, stored.Slot, stored.Slot));
    }

    /// <summary>The notes hold about two records for each resource at most.</summary>
    private void Note(DefinitionRecord record, Effects effects)
    {
        if (!IsOpen) return;
        if (++_addedNotes > _stored.Count) NoteAll(effects);
        else effects.Ask(new BootNote([record], IsWhole: false));
    }

    private void NoteAll(Effects effects)
    {
        _addedNotes = 0;
        effects.Ask(new BootNote([.. _stored.Values], IsWhole: true));
    }
}
