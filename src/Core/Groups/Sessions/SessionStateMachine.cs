using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The base class of barriers, voting groups and queues, which are named objects that clients join. An instance lives
/// for one command. It reads one object's entries from the replicated state, lets the subclass's rules change them, and
/// writes the changes back.
/// </summary>
/// <remarks>
/// The object's head is the entry under its key. Each client that has joined has a session, with an entry below that
/// key. In this class "member" means such a session, and not a node. A session is open while its client is there, and
/// closed once the client has left or died. A closed session stays until the subclass removes it.
/// <para>
/// This folder holds what barriers, voting groups and queues share. <c>SessionProcedure</c> receives each call, and
/// passes it to the instance of this class for the object that the call names.
/// </para>
/// </remarks>
/// <typeparam name="THead">The state stored for the object as a whole.</typeparam>
/// <typeparam name="TMember">The state stored for each client.</typeparam>
internal abstract class SessionStateMachine<THead, TMember>(StateEditor state, string key)
    where THead : class, IWirePart<THead>
    where TMember : class, IWirePart<TMember>
{
    /// <summary>Whether the members may act for the object. Only a voting group has a rule for that.</summary>
    public virtual bool HasQuorum => false;

    protected StateEditor State => state;

    /// <summary>The state of the object as a whole. All its fields are zero for a new object.</summary>
    protected THead Head { get; set; } = (state.Find(key)?.Data ?? default).Unpack<THead>();

    /// <summary>The sessions, in the order in which they joined.</summary>
    protected List<Session<TMember>> Members { get; } =
        state.FindByPrefix(StateTopic.PrefixOf(key)).Select(ReadSession).ToList();

    /// <summary>
    /// The text stored in the head entry. While it is not empty, that entry stays after the last member has left.
    /// </summary>
    protected virtual string EntryText => "";

    /// <summary>Applies one call of a client, and stores the resulting state.</summary>
    /// <param name="isClusterFull">The cluster has no room for another session.</param>
    public void Apply(SessionCall call, bool isClusterFull)
    {
        Invariant.That((call.Step == SessionStep.Open) == (call.Session == 0));
        // call.Session is the number of the command that opened the session. That command came from the same node and
        // incarnation as this one, so replacing the number gives the call that identifies the session.
        var openingCall = state.Caller with { Number = call.Session };
        if (call.Step != SessionStep.Open)
        {
            // Ignore a call for a session that has ended. Its node has already answered all its requests.
            if (Members.Find(each => each.Call == openingCall && each.IsOpen) is { } member)
                ApplyToOpenSession(member, call);
        }
        else if (isClusterFull)
        {
            Refuse(RefusalReason.Full, "the cluster has no room for more names and clients");
        }
        else if (Members.Count == SessionLimits.Programs)
        {
            Refuse(RefusalReason.Full, $"{SessionLimits.Programs} clients have joined under that name already");
        }
        else
        {
            OnJoin(call.Data);
        }

        Save();
    }

    /// <summary>Closes the sessions whose node was lost. Their entries are already removed from the state.</summary>
    public void CloseLostSessions(IEnumerable<StateEntry> entries)
    {
        Session<TMember>[] lost = [.. entries.Select(ReadSession)];
        Invariant.That(lost.Length > 0 && !Members.Exists(member => lost.Any(each => each.Id == member.Id)));
        Invariant.That(lost.All(member => member.IsOpen)); // Only open sessions are lost with a node.
        Members.AddRange(lost);
        Members.Sort((left, right) => left.Id.CompareTo(right.Id));
        foreach (var member in lost)
        {
            member.IsOpen = false;
            // Notify the client too. A node normally ends its sessions when it sees a view without quorum, but a node
            // that was only frozen can come back without ever having seen such a view.
            SendAnswer(
                member.Call, new ProgramRefused(RefusalReason.Lost, "the others have lost this node"), isLast: true);
        }

        OnMembersGone(lost, hasDied: true);
        Save();
    }

    /// <summary>Handles a client's request to open a session.</summary>
    protected abstract void OnJoin(Payload data);

    /// <summary>Handles a request that a client makes in its open session.</summary>
    protected abstract void OnRequest(Session<TMember> sender, Payload data);

    /// <summary>Handles the cancellation of the member's request with the given number.</summary>
    protected virtual void OnCancel(Session<TMember> party, ulong requestNumber)
    {
    }

    /// <summary>Handles the expiry of the member's timer.</summary>
    /// <param name="areNodesOff">The timer has ended early, because the nodes that it waited for are off.</param>
    protected virtual void OnTimer(Session<TMember> voter, bool areNodesOff)
    {
    }

    /// <summary>Called when nodes that a member watches (<see cref="SessionWatch"/>) have left the view.</summary>
    protected virtual void OnNodesLost(NodeSet nodes)
    {
    }

    /// <summary>
    /// Called when members have left or died. They are closed, but stay in <see cref="Members"/> until they are
    /// removed.
    /// </summary>
    protected virtual void OnMembersGone(IReadOnlyList<Session<TMember>> goneMembers, bool hasDied)
    {
    }

    /// <summary>
    /// Lets the subclass act on the changed state, such as by releasing a barrier. Called after each command.
    /// </summary>
    protected abstract void ApplyRules();

    /// <summary>Adds a session for the client whose command is being applied.</summary>
    protected Session<TMember> AddSession(TMember data)
    {
        Invariant.That(Members.Count < SessionLimits.Programs && Members.TrueForAll(each => each.Id < state.Revision));
        Members.Add(new Session<TMember>(state.Revision, state.Caller, data));
        return Members[^1];
    }

    /// <summary>Removes a session from the state, and ends its client's call if the session is still open.</summary>
    /// <param name="finalAnswer">The answer with which the session ends; null if its client is gone.</param>
    protected void RemoveSession(Session<TMember> member, ClientAnswer? finalAnswer = null)
    {
        Invariant.That(finalAnswer is not null || !member.IsOpen);
        if (finalAnswer is not null && member.IsOpen) SendAnswer(member.Call, finalAnswer, isLast: true);
        Members.Remove(member);
        state.Remove(StateTopic.KeyOf(key, member.Id));
    }

    protected void SendAnswer(ProgramCall call, ClientAnswer answer, bool isLast = false) =>
        state.Notices.Add(new SessionAnswer(call, answer, isLast));

    /// <summary>Refuses the request that is being applied, which ends it.</summary>
    protected void Refuse(RefusalReason reason, string message) =>
        SendAnswer(state.Caller, new ProgramRefused(reason, message), isLast: true);

    /// <summary>Replaces the member's timer, which the member's own node then runs.</summary>
    /// <param name="delay">Null stops the timer.</param>
    /// <param name="untilOff">If not empty, the timer ends early once all these nodes are known off.</param>
    protected void SetTimer(Session<TMember> member, TimeSpan? delay, NodeSet untilOff = default)
    {
        Invariant.That(delay is not null || untilOff.IsEmpty);
        // A timer is identified by the revision that set it, and zero means that none runs.
        member.Timer = delay is null ? 0 : state.Revision;
        state.Notices.Add(new SessionTimer(member.Call, member.Timer, delay ?? default, untilOff));
    }

    private static Session<TMember> ReadSession(StateEntry entry)
    {
        var (call, timer, packed) = entry.Data.Unpack<SessionEntry>();
        var data = packed.Unpack<TMember>();
        // The entry of an open session is held by its client's call, so that it is removed if that node is lost.
        var isOpen = entry.Holder is not null;
        Invariant.That(!isOpen || entry.Holder == call);
        return new Session<TMember>(StateTopic.NumberOf(entry.Key), call, data)
        {
            IsOpen = isOpen,
            Timer = timer,
            Stored = (data, isOpen, timer),
        };
    }

    private void ApplyToOpenSession(Session<TMember> member, SessionCall call)
    {
        Invariant.That(member.IsOpen && call.Step != SessionStep.Open);
        // The meaning of call.About depends on the step: a request's number, a node set's bits, or a timer's revision.
        switch (call.Step)
        {
            case SessionStep.Act:
                OnRequest(member, call.Data);
                break;
            case SessionStep.Cancel:
                OnCancel(member, call.About);
                break;
            case SessionStep.NodesLost:
                OnNodesLost(new NodeSet(call.About));
                break;
            case SessionStep.Leave or SessionStep.Die:
                member.IsOpen = false;
                OnMembersGone([member], call.Step == SessionStep.Die);
                break;
            // An expiry names the revision that set its timer, so the expiry of a replaced timer is ignored.
            case SessionStep.Overdue or SessionStep.NodesOff when member.Timer == call.About:
                SetTimer(member, delay: null);
                OnTimer(member, call.Step == SessionStep.NodesOff);
                break;
        }
    }

    /// <summary>Applies the rules, then writes the changed sessions and the head to the replicated state.</summary>
    protected void Save()
    {
        ApplyRules();
        // ApplyRules must remove all closed sessions once no open one is left, because no later command would come.
        Invariant.That(Members.Count == 0 || Members.Exists(member => member.IsOpen));
        foreach (var member in Members)
        {
            var isUnchanged = member.Stored.Equals((member.Data, member.IsOpen, member.Timer));
            if (isUnchanged) continue;
            var entry = new SessionEntry(member.Call, member.Timer, member.Data.Pack());
            // Only an open session has a holder; see ReadSession.
            state.Put(StateTopic.KeyOf(key, member.Id), "", entry.Pack(), member.IsOpen ? member.Call : null);
        }

        if (Members.Count == 0 && EntryText == "")
        {
            state.Remove(key);
            return;
        }

        var head = Head.Pack();
        if (head != state.Find(key)?.Data) state.Put(key, EntryText, head);
    }
}
