using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The interface through which a <see cref="StateProcedure"/> reads and changes the replicated state while a command is
/// applied.
/// </summary>
internal sealed class StateEditor(StateMachine machine, ComponentContext context)
{
    /// <summary>The request that is being carried out.</summary>
    public ProgramCall Caller { get; private set; }

    /// <summary>The position of the command in the log.</summary>
    public ulong Revision => machine.LastApplied.Position;

    /// <inheritdoc cref="StateMachine.Level"/>
    public int Level => machine.Level;

    /// <summary>How many more bytes the state can hold outside its reserves.</summary>
    public int FreeBytes => StateLimits.Total - machine.Space.GetSharedBytes(machine.Level);

    /// <summary>What the command has changed so far, in order.</summary>
    public IReadOnlyList<StateChange> Changes => machine.Changes;

    /// <inheritdoc cref="AuditTrail.LastNumber"/>
    public ulong LastAuditNumber => machine.Trail.LastNumber;

    /// <summary>
    /// The notices for clients that the command has produced. Each node delivers those for its own clients.
    /// </summary>
    public List<SessionNotice> Notices { get; } = [];

    /// <summary>A reusable writer for <see cref="PayloadExtensions.Pack"/>.</summary>
    public WireWriter Writer => field ??= new WireWriter(capacity: 64);

    /// <summary>
    /// Returns a node's name. Use it only in answers, never in the state: a member that started after a node was
    /// removed does not know its name.
    /// </summary>
    public string GetNodeName(NodeId node) => context.GetLastKnownName(node);

    /// <summary>How many more bytes the reserve for an entry of a procedure holds; null without a reserve.</summary>
    public int? GetFreeReserveBytes(string key) =>
        machine.Level >= FeatureLevel.StateReserves && machine.FindOwner(key)?.GetReserve(key) is { } reserve
            ? machine.Space.GetFreeBytes(reserve)
            : null;

    public StateEntry? Find(string key) => machine.Find(key);

    /// <summary>Returns the entries whose keys have the prefix, in the order of their keys.</summary>
    public IEnumerable<StateEntry> FindByPrefix(string prefix) => machine.FindEntries(prefix, isPrefix: true);

    /// <inheritdoc cref="StateEntries.FindByPrefix"/>
    public IEnumerable<StateEntry> FindByPrefix(string prefix, string startKey) =>
        machine.FindByPrefix(prefix, startKey);

    public void AddAuditRecord(AuditRecord record) => machine.AddAuditRecord(record);

    /// <param name="holder">The request whose node's loss removes the entry; null for a permanent entry.</param>
    public void Put(string key, string value, Payload data, ProgramCall? holder = null)
    {
        Invariant.That(machine.FindOwner(key) is not null); // A procedure changes only its own entries.
        Invariant.That(data.Bytes.Length <= StateLimits.Data, data.Bytes.Length);
        machine.Put(new StateEntry(
            key, value, Find(key)?.Created ?? Revision, Revision, holder, IsExclusive: false, Waiting: [], data));
    }

    /// <summary>Renames an entry, and keeps its creation revision.</summary>
    public void Move(StateEntry entry, string key, Payload data)
    {
        Invariant.That(machine.FindOwner(key) is not null && Find(key) is null);
        Remove(entry.Key);
        machine.Put(entry with { Key = key, Changed = Revision, Data = data });
    }

    public void Remove(string key)
    {
        Invariant.That(machine.FindOwner(key) is not null);
        if (Find(key) is { } entry) machine.RemoveOrHandOver(entry, StateChangeReason.Removed);
    }

    /// <summary>Runs the procedure that owns the call's key. The call is invalid if the key has no owner.</summary>
    public StateResult Call(StateAction call, ProgramCall caller)
    {
        Invariant.That(call.IsCall && Revision > 0, Revision);
        Caller = caller;
        return machine.FindOwner(call.Key)?.Execute(this, call) ?? new StateResult(StateOutcome.Invalid, Revision);
    }

    /// <summary>Notifies every procedure that a command has changed entries.</summary>
    public void NotifyProcedures(StateProcedure[] procedures, LogEntry entry)
    {
        Invariant.That(entry.At.Position == Revision, entry.At.Position, Revision);
        Caller = entry.Caller ?? default;
        foreach (var procedure in procedures) procedure.OnChanged(this, entry.Command.Author);
    }

    /// <summary>
    /// Notifies the owning procedures that the leader has released the entries held by clients of lost nodes.
    /// </summary>
    public void EndLostSessions()
    {
        Caller = default;
        StateEntry[] lost = [.. machine.Changes.Select(change => change.Before).OfType<StateEntry>()];
        // The leader's own commands never create an entry.
        Invariant.That(lost.Length == machine.Changes.Count, lost.Length, machine.Changes.Count);
        foreach (var ownerEntries in lost.GroupBy(entry => machine.FindOwner(entry.Key)))
            ownerEntries.Key?.OnHoldersLost(this, ownerEntries);
    }
}
