using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Keeps on disk the definition with which each resource runs or would start on this node. It is written when it is
/// applied and not at each start, so no failover waits for it (a-move-waits-for-the-disk-of-the-coordinator-only).
/// </summary>
internal sealed class DefinitionStore
{
    private readonly SortedDictionary<string, DefinitionRecord> _stored = new(StringComparer.Ordinal);
    private ulong _nextSlot;
    private string _boot = "";
    private string? _storedBoot;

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
        return _boot == _storedBoot ? _stored.Values : [];
    }

    /// <summary>Writes what differs. The boot comes last, so that it makes no record of an earlier one count.</summary>
    public void Replace(IEnumerable<DefinitionRecord> records, Effects effects)
    {
        IsOpen = true;
        var obsolete = new SortedSet<string>(_stored.Keys, StringComparer.Ordinal);
        foreach (var record in records)
        {
            obsolete.Remove(record.Resource);
            Write(record, effects);
        }

        foreach (var resource in obsolete) Delete(resource, effects);
        if (_storedBoot != _boot && _stored.Count > 0) effects.Write(new DefinitionBootRecord(_storedBoot = _boot));
    }

    public void Write(DefinitionRecord record, Effects effects)
    {
        Invariant.That(IsOpen);
        var stored = _stored.GetValueOrDefault(record.Resource);
        record = record with { Slot = stored?.Slot ?? _nextSlot++ };
        if (record != stored) effects.Write(_stored[record.Resource] = record);
    }

    public void Delete(string resource, Effects effects)
    {
        Invariant.That(IsOpen);
        if (_stored.Remove(resource, out var stored))
            effects.Delete(new RecordRange(stored.Tag, stored.Slot, stored.Slot));
    }
}
