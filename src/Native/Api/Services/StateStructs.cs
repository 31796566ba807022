using System.Text;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Native;

/// <summary><c>struct ocf_state_entry</c></summary>
internal readonly record struct CStateEntry(
    nint Key, nint Value, nint Length, ulong Revision, ulong Created, nint Holder, StateType Type)
{
    public static CStateEntry[] Create(IEnumerable<Entry> entries, Arena arena) =>
        [.. entries.Select(entry => Create(entry, arena))];

    private static unsafe CStateEntry Create(Entry entry, Arena arena)
    {
        var value = entry.Bytes ?? Encoding.UTF8.GetBytes(entry.Value);
        return new(
            (nint)arena.CopyText(entry.Key), (nint)arena.Copy<byte>(value), value.Length, entry.Revision, entry.Created,
            (nint)arena.CopyText(entry.Holder), entry.Type);
    }
}

/// <summary><c>struct ocf_state_update</c></summary>
internal readonly record struct CStateUpdate(
    ulong Revision, nint Entries, nint EntryCount, nint Deleted, nint DeletedCount, int IsSnapshot)
{
    public static unsafe CStateUpdate Create(StateUpdate update, Arena arena) => new(
        Revision: update.Revision,
        Entries: (nint)arena.Copy<CStateEntry>(CStateEntry.Create(update.Entries, arena)),
        EntryCount: update.Entries.Count,
        Deleted: (nint)arena.Copy<nint>([.. update.Removed.Select(key => (nint)arena.CopyText(key))]),
        DeletedCount: update.Removed.Count,
        IsSnapshot: update.IsWhole ? 1 : 0);
}

/// <summary>The callbacks that a client passes to <c>ocf_state_watch</c>.</summary>
internal unsafe struct StateCallbacks
{
    public delegate* unmanaged<int, CStateUpdate*, nint, void> Changed;
    public delegate* unmanaged<int, Errno, nint, void> Lost;
}
