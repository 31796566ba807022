using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// One connection of a simulated database keeper to its node. It watches and writes the database's entries in the
/// replicated state.
/// </summary>
internal sealed class SimKeeperConnection(SimNode node, string resource, Action onUpdate) : IClient
{
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(2);

    private readonly HashSet<string> _keysBeingWritten = [];

    // The entries received so far. They become State once the last part of an answer has arrived.
    private DatabaseState _partialState = DatabaseState.CreateEmpty(node.Stack?.Of<IAttributes>().All.Generation ?? 0);
    private ClientCall _watch;

    /// <summary>
    /// The database's entries. Null until a linearizable read has been answered, and after the connection has ended.
    /// </summary>
    public DatabaseState? State { get; private set; }

    public bool HasEnded { get; private set; }

    public void Open()
    {
        _watch = node.Clients.Connect(this);
        var read = new ReadState(
            DatabaseKeys.GetKeyPrefix(resource), IsPrefix: true, IsNewest: true, IsWatch: true, After: 0);
        node.Schedule(delay: 0, NodeInput.Command, number: 0, read with { Call = _watch });
    }

    public void Close()
    {
        if (HasEnded) return;
        node.Clients.Disconnect(_watch);
        node.Schedule(delay: 0, NodeInput.Command, number: 0, new CallEnded(_watch, HasDied: true));
        OnEnded();
    }

    public bool TryPublish(CopyReport report) =>
        TryWrite(DatabaseKeys.GetReportKey(resource, node.Id), report.ToText(), conditions: []);

    /// <summary>Starts a write of the record, on condition that the record still has this revision.</summary>
    public bool TryCommit(DatabaseRecord record, ulong revision)
    {
        var key = DatabaseKeys.GetRecordKey(resource);
        return TryWrite(key, record.ToText(), [new StateCondition(key, revision)]);
    }

    /// <summary>Applies an answer to the watch. An unexpected answer, or the last one, closes the connection.</summary>
    public void OnAnswer(ClientAnswer answer, bool isLast)
    {
        if (answer is not StateTold response || isLast)
        {
            Close();
            return;
        }

        // A whole answer replaces all known entries. IsMore means that another part of the same answer follows.
        if (response.IsWhole) _partialState = DatabaseState.CreateEmpty(_partialState.Record.Generation);
        foreach (var entry in response.Entries)
            _partialState = _partialState.With(entry.Key, entry.Value, entry.Changed);
        foreach (var deleted in response.Gone) _partialState = _partialState.With(deleted.Key, null, revision: 0);
        if (response.IsMore) return;
        State = _partialState;
        onUpdate();
    }

    public void OnEnded()
    {
        HasEnded = true;
        State = null;
    }

    /// <summary>
    /// Starts a write; false if the connection has ended or a write of that key is pending. A write that has timed out
    /// may still be committed.
    /// </summary>
    private bool TryWrite(string key, string text, StateCondition[] conditions)
    {
        if (HasEnded || _keysBeingWritten.Contains(key)) return false;
        _keysBeingWritten.Add(key);
        var call = new SimCall(node, OnAnswered);
        call.Send(new ChangeState(conditions, [new StateWrite(key, text)], Once: "", WriteTimeout));
        return true;

        void OnAnswered(ClientAnswer? answer)
        {
            _keysBeingWritten.Remove(key);
            if (answer is StateChanged { Result.Outcome: StateOutcome.Done }) onUpdate();
        }
    }
}
