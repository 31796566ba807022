using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The interface through which a <see cref="StateProcedure"/> reads and changes the replicated state while a command is
/// applied.
/// </summary>
/// <remarks>
/// A procedure is a higher component's code that runs inside the state machine. It owns the entries under certain keys,
/// and a "call" is an action that runs it. A "reserve" is space in the state that only one kind of entry may use.
/// </remarks>
internal sealed class StateEditor(StateMachine machine, ComponentContext context)
{
    /// <summary>The request that is being carried out; the default for a command of the leader itself.</summary>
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
    public ulong LastAuditNumber => machine.AuditTrail.LastNumber;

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

    /// <summary>Returns the free bytes of the reserve to which the key belongs; null if it belongs to none.</summary>
    public int? GetFreeReserveBytes(string key)
    {
        if (machine.Level < FeatureLevel.StateReserves) return null;
        if (machine.FindOwner(key)?.GetReserve(key) is not { } reserve) return null;
        return machine.Space.GetFreeBytes(reserve);
    }

    public StateEntry? Find(string key) => machine.Find(key);

    /// <summary>Returns the entries whose keys have the prefix, in the order of their keys.</summary>
    public IEnumerable<StateEntry> FindByPrefix(string prefix) => machine.FindEntries(prefix, isPrefix: true);

    /// <inheritdoc cref="StateEntries.FindByPrefix"/>
    public IEnumerable<StateEntry> FindByPrefix(string prefix, string startKey) =>
        machine.FindByPrefix(prefix, startKey);

    public void AddAuditRecord(AuditRecord record) => machine.AddAuditRecord(record);

    /// <summary>Creates or replaces an entry. A replaced entry keeps its creation revision.</summary>
    /// <param name="holder">The request whose node's loss removes the entry; null for a permanent entry.</param>
    public void Put(string key, string value, Payload data, ProgramCall? holder = null)
    {
        Invariant.That(machine.FindOwner(key) is not null); // A procedure changes only its own entries.
        Invariant.That(data.Bytes.Length <= StateLimits.Data, data.Bytes.Length);
        var createdRevision = Find(key)?.Created ?? Revision;
        machine.Put(new StateEntry(
            key, value, createdRevision, Changed: Revision, holder, IsExclusive: false, Waiting: [], data));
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
        StateEntry[] releasedEntries = [.. machine.Changes.Select(change => change.Before).OfType<StateEntry>()];
        // Every change has a previous entry, because the leader's own commands never create one.
        Invariant.That(releasedEntries.Length == machine.Changes.Count, releasedEntries.Length, machine.Changes.Count);
        foreach (var ownerEntries in releasedEntries.GroupBy(entry => machine.FindOwner(entry.Key)))
        {
            var procedure = ownerEntries.Key;
            procedure?.OnHoldersLost(this, ownerEntries);
        }
    }
}
