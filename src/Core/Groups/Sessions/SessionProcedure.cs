using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A procedure of the replicated state that passes each session call to the
/// <see cref="SessionStateMachine{THead, TMember}"/> of the named barrier, voting group or queue. A session is one
/// client's participation in such an object. The object's key is the prefix followed by its name, and each session has
/// an entry below that key.
/// </summary>
/// <param name="loadStateMachine">Reads the barrier, voting group or queue with the given key from the state.</param>
/// <param name="isValidCall">Checks the data of a call that opens a session, or acts in one.</param>
internal sealed class SessionProcedure<THead, TMember>(
    string prefix, Func<StateEditor, string, SessionStateMachine<THead, TMember>> loadStateMachine,
    Func<SessionCall, bool> isValidCall)
    : StateProcedure
    where THead : class, IWirePart<THead>
    where TMember : class, IWirePart<TMember>
{
    internal override bool Owns(string key) => key.StartsWith(prefix, StringComparison.Ordinal);

    internal override bool IsValidCall(StateAction call) =>
        call.Kind == StateActionKind.Call && IsNameKey(call.Key)
            && call.Data.DecodesAs<SessionCall>(IsValidSessionCall);

    /// <summary>Whether the key is the prefix and a valid name, and so is the key of an object.</summary>
    internal bool IsNameKey(string key) => Owns(key) && key.Length <= prefix.Length + SessionLimits.Name
        && SessionLimits.ObjectionToName(key[prefix.Length..]) is null;

    internal override StateResult Execute(StateEditor state, StateAction call)
    {
        Invariant.That(Owns(call.Key) && state.Caller.Life > 0);
        var sessionCall = call.Data.Unpack<SessionCall>();
        // The state machine also gets a call for which there is no room, together with that fact.
        var isOutOfRoom = sessionCall.Step == SessionStep.Open && IsFullFor(state, call.Key);
        loadStateMachine(state, call.Key).Apply(sessionCall, isOutOfRoom);
        return new StateResult(StateOutcome.Done, state.Revision);
    }

    internal override bool HasQuorum(StateEditor state, string key) => loadStateMachine(state, key).HasQuorum;

    internal override void OnHoldersLost(StateEditor state, IEnumerable<StateEntry> lost)
    {
        // The command that reports a lost node comes from no client.
        Invariant.That(state.Caller == default);
        // A session's key is its object's key, a separator and a number, so this groups the sessions by object.
        foreach (var entries in lost.GroupBy(entry => entry.Key[..entry.Key.IndexOf(StateTopic.Separator)]))
            loadStateMachine(state, entries.Key).CloseLostSessions(entries);
    }

    /// <summary>
    /// Whether there is no room for another session under the key. The last entries are reserved for objects that exist
    /// already, because a client must be able to join an object and clear its stored value, which makes room again. The
    /// reserve is <c>SessionLimits.Programs</c>, the most clients that one object can have.
    /// </summary>
    private bool IsFullFor(StateEditor state, string key)
    {
        var entryCount = state.FindByPrefix(prefix).Count();
        var reservedEntries = state.Find(key) is null ? SessionLimits.Programs : 0;
        return entryCount >= SessionLimits.Entries - reservedEntries;
    }

    private bool IsValidSessionCall(SessionCall call)
    {
        // The call that opens a session is the only one without a session number.
        if ((call.Step == SessionStep.Open) != (call.Session == 0)) return false;
        return call.Step switch
        {
            SessionStep.Open or SessionStep.Act => isValidCall(call),
            // These steps end a wait, for a timer or for lost nodes to be off. About is the revision that began the
            // wait, so it must be set.
            SessionStep.Overdue or SessionStep.NodesOff => call.About > 0,
            _ => true,
        };
    }
}
