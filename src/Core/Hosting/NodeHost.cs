using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// The event loop of one node, in both simulation and production. It receives an input, steps the component that it is
/// for, carries out the effects, and repeats until no more events are raised. It enforces the one ordering rule that
/// the protocols rely on: <b>persist, then send</b>. Anything that leaves the node waits until every write that it may
/// depend on is durable, so no component needs a "waiting for disk" state, and none can promise something that a crash
/// would make it forget.
/// </summary>
/// <remarks>
/// Writes are numbered. Each event carries a "cause": the number of the last write on which its content may depend. A
/// component that receives the event inherits this dependency. So what the component sends waits both for the causes
/// of its events and for its own writes. A component marked <see cref="ComponentKind.HearsLate"/>, such as liveness,
/// receives an event only once the event's cause is durable, so a heartbeat never waits for a disk.
/// <para>There are three exceptions to the wait:</para>
/// <list type="bullet">
/// <item>An answer that only reports an observation never waits.</item>
/// <item>An answer that revokes something, such as a lock, never waits.</item>
/// <item>
/// A message or answer marked <c>MayOvertake</c> does not wait for its component's own records that are marked
/// <c>MayBeOvertaken</c>. For example, the log's leader sends a client's change to the followers while it is still
/// writing that change itself.
/// </item>
/// </list>
/// <para>
/// This folder runs the components of a node, in production and in the simulator alike. <c>Stack</c> makes each from
/// its <c>ComponentKind</c>, and <c>NodeHost</c> steps them and delivers their events by <c>Routes</c>.
/// <c>HeldEffectQueue</c> delays effects until their writes are durable, <c>Codec</c> encodes messages and records, and
/// <c>ProgramCalls</c> serves a client's connection. <c>Ports</c> is the boundary to the environment.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class NodeHost
{
    /// <summary>
    /// The most effects that may be held behind a stalled disk. Beyond this the node halts rather than drop a message.
    /// </summary>
    public const int MaxHeld = 4096;

    /// <summary>
    /// The most steps that one input may cause. More would mean that events raise each other forever.
    /// </summary>
    private const int MaxStepsPerInput = 1_000_000;

    private readonly Stack _stack;
    private readonly Routes _routes;
    private readonly Ports _ports;
    private readonly IHostObserver? _observer;
    private readonly Effects _effects = new();
    private readonly Queue<Pending> _inbox = new(capacity: 64);
    private readonly HeldEffectQueue _heldEffects = new(MaxHeld);
    private readonly CommandAuditor _auditor;

    // The next four arrays hold write numbers. The two "required" arrays decide how long a new effect must wait. The
    // two "awaited" arrays record what earlier events and answers have waited for, so that later ones keep the order.

    // By component: the last write that it depends on. What it sends waits for that write.
    private readonly long[] _requiredWrite;

    // By component: like _requiredWrite, but ignoring the component's own records that are marked MayBeOvertaken. A
    // message or answer that is marked MayOvertake waits only for this write.
    private readonly long[] _requiredWriteIfOvertaking;

    // By component with HearsLate: the last write that any of its events has had to wait for.
    private readonly long[] _lastWriteAwaitedByEvents;

    // By component: the last write that any of its answers to clients has had to wait for.
    private readonly long[] _lastWriteAwaitedByAnswers;

    // By component: whether it has received its Started event.
    private readonly bool[] _hasStarted;

    // The record that identifies this incarnation and the store's owner; null before the start.
    private BootRecord? _bootRecord;

    // The write for which the Started events wait.
    private long _writeAwaitedByStart;

    // The sequence number of the last write that was started.
    private long _lastStartedWrite;
    private int _protocolLevel;

    // The sequence number of the last write that is known to be durable.
    private long _lastDurableWrite;

    // When the disk last confirmed a write, or was given one after being idle.
    private Instant _diskSilentSince;

    // The component that has written a GenerationRecord; -1 if none has. From then on no other component is stepped, so
    // that nothing acts for the previous generation.
    private int _onlyActiveComponent = -1;

    public NodeHost(NodeId self, Stack stack, Ports ports, IHostObserver? observer = null)
    {
        Self = self;
        _stack = stack;
        _routes = stack.Routes;
        _ports = ports;
        _observer = observer;
        _auditor = new CommandAuditor(ports.Clock);
        _requiredWrite = new long[stack.Components.Length];
        _requiredWriteIfOvertaking = new long[stack.Components.Length];
        _lastWriteAwaitedByEvents = new long[stack.Components.Length];
        _lastWriteAwaitedByAnswers = new long[stack.Components.Length];
        _hasStarted = new bool[stack.Components.Length];
    }

    public NodeId Self { get; }

    /// <summary>
    /// The protocol levels that this node supports. The range is narrower when the node emulates an older release.
    /// </summary>
    public LevelRange Speaks { get; init; } = LevelRange.Ours;

    /// <inheritdoc cref="Started.Entropy"/>
    internal ulong Entropy { get; init; }

    /// <inheritdoc cref="Started.Evidence"/>
    internal Evidence Evidence { get; init; }

    /// <summary>
    /// If peers have refused the last incarnation, the number that they remember
    /// (<see cref="IncarnationRefused.Last"/>); otherwise zero.
    /// </summary>
    internal ulong IncarnationKnownToPeers { get; init; }

    /// <summary>The number of this incarnation; zero before the start, and if the store is refused.</summary>
    internal ulong Incarnation => _bootRecord?.Incarnation ?? 0;

    /// <summary>The components of this node and their kinds, for pages that show their state.</summary>
    public Stack Stack => _stack;

    /// <summary>
    /// Reads the machine's part of the status, such as the program's version and any missing agents. The function must
    /// not block.
    /// </summary>
    public Func<MachineFacts> Machine { get; init; } = () => MachineFacts.Simulated;

    public HostFacts Facts => new(_stack, _ports.Clock.Date, Machine());

    /// <summary>The number of component steps so far. A simulation can place a crash after any of them.</summary>
    public long Steps { get; private set; }

    /// <summary>Whether this incarnation has ended, either crashed by its environment or halted by itself.</summary>
    public bool IsHalted { get; private set; }

    /// <summary>Why the node halted itself; empty if it did not.</summary>
    public string HaltReason { get; private set; } = "";

    /// <summary>Starts every component, lowest layer first, with what the last incarnation left on disk.</summary>
    /// <param name="leastIncarnation">
    /// A proposal for this incarnation's number, normally derived from the wall clock. Each start needs a higher number
    /// than all earlier ones, but a node whose disk was replaced or rolled back no longer knows them. If the chosen
    /// number is too low, the peers refuse the incarnation, and the node must start again.
    /// </param>
    /// <param name="machine">
    /// The id of the machine's current boot (<see cref="Started.Boot"/>). It is unrelated to <see cref="Machine"/>.
    /// </param>
    /// <param name="date">The wall clock in seconds since 1970.</param>
    public void Start(IReadOnlyList<Record> records, ulong leastIncarnation = 1, string machine = "", long date = 0)
    {
        var lastBoot = records.OfType<BootRecord>().SingleOrDefault();
        var configuration = _stack.Context.Configuration;

        // Resume at the highest protocol level that any record has, or at the oldest supported one on an empty disk.
        var level = records.OfType<ILevelRecord>().Max(record => (int?)record.Level) ?? Speaks.Oldest;
        var refusalReason = StoreOwnership.FindRefusalReason(lastBoot, level, Speaks, Self, configuration);
        if (refusalReason is { Length: > 0 })
        {
            Halt(refusalReason);
            return;
        }

        SetLevel(level);
        var lastIncarnation = Math.Max(lastBoot?.Incarnation ?? 0, IncarnationKnownToPeers);
        var incarnation = Incarnations.ChooseNext(
            lastIncarnation, leastIncarnation, Speaks.Contains(FeatureLevel.Identity) ? Entropy : 0);
        _bootRecord = StoreOwnership.CreateBootRecord(lastBoot, incarnation, level, Self, configuration);

        // FirstLife is the first incarnation on this store (the node's records on disk). It identifies the store, and
        // must be higher than that of any store that the node used before. If the peers have refused the last
        // incarnation, they remember a later one, which ran on another store. So FirstLife begins anew here.
        if (IncarnationKnownToPeers > 0) _bootRecord = _bootRecord with { FirstLife = incarnation };
        Write(_bootRecord);
        var generation = records.OfType<GenerationRecord>().SingleOrDefault()?.Generation;
        var generationNumber = generation?.Number ?? 0;
        var standDownRecord =
            records.OfType<YieldRecord>().FirstOrDefault(record => record.Generation == generationNumber);
        var started = StoreOwnership.CreateStartedEvent(_bootRecord) with
        {
            Boot = machine, Date = date, Speaks = Speaks, Level = level, BootNotes = _ports.BootNotes?.Recovered ?? [],
            Generation = generation, StoodDownFor = standDownRecord?.To ?? NodeSet.Empty, Entropy = Entropy,
            Evidence = Evidence,
            Cluster = records.OfType<IdentityRecord>().SingleOrDefault()?.Cluster,
            History = records.OfType<IViewHistory>().SingleOrDefault(),
            IsRemoved = records.OfType<StageRecord>()
                .Any(record => record.Stage == NodeStage.Removed && record.Generation == generationNumber),
        };

        // Each component gets only the records that it owns.
        _writeAwaitedByStart = _lastStartedWrite;
        foreach (var (component, ownRecords) in _routes.ByOwner(records).Index())
            EnqueueEvent(
                component, ownRecords is null ? started : started with { Records = ownRecords }, _writeAwaitedByStart);
        DrainInbox();
        if (!started.HasStoodDown) return;

        // This node has stood down for another history. Stop its resources, because the nodes of that history run them
        // and consider this node off.
        var stoppingProperties = configuration.Properties with { NoQuorumPolicy = NoQuorumPolicy.Stop };
        OnCommand(new Reconfigured(configuration with { Properties = stoppingProperties }, date));
    }

    /// <summary>
    /// Delivers a message from the network to its component. A message from a node that is not in the configuration is
    /// wrapped, and goes to the components that deal with such nodes.
    /// </summary>
    public void OnMessage(NodeId from, Message message)
    {
        if (!_stack.Context.Knows(from))
        {
            foreach (var subscriber in _routes.HearersOf(typeof(OutsiderHeard)))
                if (_hasStarted[subscriber])
                    ProcessInput(subscriber, Self, new OutsiderHeard(from, message));
        }
        else if (FindReceiver(message) is >= 0 and var receiver)
        {
            ProcessInput(receiver, from, message);
        }
    }

    /// <summary>Delivers an expired timer to the component that set it.</summary>
    public void OnAlarm(int component, Alarm alarm) => ProcessInput(component, Self, _ports.StampDate(alarm));

    /// <summary>Delivers the environment's reply to the component that made the request.</summary>
    public void OnReply(int component, Reply reply)
    {
        if (reply is ArbiterReply { Answer.IsPlausible: false })
            reply = new ArbiterReply(reply.Id, Answer: null, "its answer is invalid");
        ProcessInput(component, Self, reply);
    }

    /// <summary>
    /// Delivers a local client's request to the component that owns it, or any other event to all its subscribers.
    /// </summary>
    public void OnCommand(Event command)
    {
        if (command is ClientRequest request)
        {
            // A hosted request asks for facts that only the host knows.
            if (request is HostedRequest hosted) request = hosted with { Host = Facts };
            AuditRequest(request);

            var receiver = FindReceiver(request.Tag);
            if (receiver >= 0) ProcessInput(receiver, Self, request);
            else if (!IsHalted) _ports.Clients.Lose(request.Call);
            return;
        }

        if (command is Reconfigured reconfigured) _stack.Context.Configuration = reconfigured.Next;

        // The boot record must be updated if a reconfiguration changes the cluster's nodes.
        if (!IsHalted
            && StoreOwnership.UpdateBootRecord(_bootRecord, (command as Reconfigured)?.Next) is { } updatedBootRecord)
        {
            _bootRecord = updatedBootRecord;
            Write(updatedBootRecord);
        }
        var subscribers = _routes.HearersOf(command.GetType());
        Invariant.That(subscribers.Length > 0);
        foreach (var subscriber in subscribers) EnqueueEvent(subscriber, command, cause: 0);
        DrainInbox();
    }

    /// <summary>
    /// Records that every write up to <paramref name="sequence"/> is durable, and releases the effects that waited.
    /// </summary>
    public void OnDurable(long sequence)
    {
        if (IsHalted) return;
        Invariant.That(sequence <= _lastStartedWrite);
        _lastDurableWrite = Math.Max(_lastDurableWrite, sequence);
        _diskSilentSince = _ports.Clock.Now;
        foreach (var held in _heldEffects.RemoveReleasable(_lastDurableWrite))
            if (!IsHalted && IsActive(held.Component)) ReleaseEffect(held);
        if (!IsHalted) DrainInbox();
    }

    /// <summary>Ends this incarnation at once: no further effect is carried out, not even the current step's.</summary>
    public void Halt(string reason)
    {
        IsHalted = true;
        HaltReason = reason;
    }

    /// <summary>Raises the audit event for a client's request, if the request has a receiver and is audited.</summary>
    private void AuditRequest(ClientRequest request)
    {
        if (IsHalted) return;
        var owner = FindReceiver(request.Tag);
        if (owner < 0 || _auditor.OnRequest(request) is not { } auditEvent) return;
        RaiseAuditEvent(owner, auditEvent);
        DrainInbox();
    }

    /// <summary>
    /// Steps a component for an external event, and then the subscribers of the events that it raises. The inbox is
    /// empty at this point, so the first event bypasses it.
    /// </summary>
    private void ProcessInput(int component, NodeId from, Event @event)
    {
        if (IsHalted) return;
        Invariant.That(_hasStarted[component] && _inbox.Count == 0);
        StepComponent(component, from, @event, cause: 0);
        if (_inbox.Count > 0) DrainInbox();
    }

    private void EnqueueMessage(NodeId from, Message message, long cause = 0)
    {
        if (FindReceiver(message) is >= 0 and var receiver) _inbox.Enqueue(new Pending(receiver, from, message, cause));
    }

    /// <summary>
    /// Returns the component that a message is for, or -1 to drop it. A message is dropped if its component has not
    /// started, as if the node had yet to boot, or if only a local client may send it.
    /// </summary>
    private int FindReceiver(Message message) => message.Channel == Channel.Local ? -1 : FindReceiver(message.Tag);

    /// <summary>Returns the component that owns a message type; -1 if there is none, or it has not started.</summary>
    private int FindReceiver(int tag) => _routes.OwnerOf(tag) is >= 0 and var owner && _hasStarted[owner] ? owner : -1;

    /// <summary>
    /// Queues a local event for a component. For a component with <see cref="ComponentKind.HearsLate"/>, the event is
    /// held until its cause is durable, and also waits behind earlier held events so that the order is preserved. An
    /// event about the machine's state waits only behind the component's start.
    /// </summary>
    private void EnqueueEvent(int component, Event @event, long cause)
    {
        if (_routes.Kinds[component].HearsLate)
        {
            _lastWriteAwaitedByEvents[component] = Math.Max(cause, _lastWriteAwaitedByEvents[component]);
            cause = @event.IsMachineState ? _writeAwaitedByStart : _lastWriteAwaitedByEvents[component];
            if (cause > _lastDurableWrite)
            {
                HoldEffect(component, cause, new Effect(EffectKind.Raise, @event, To: default, Delay: default));
                return;
            }
        }

        _inbox.Enqueue(new Pending(component, Self, @event, cause));
    }

    private bool IsActive(int component) => _onlyActiveComponent < 0 || _onlyActiveComponent == component;

    /// <summary>Steps the components for all queued events, including those that these steps raise.</summary>
    private void DrainInbox()
    {
        for (var stepCount = 0; !IsHalted && _inbox.TryDequeue(out var next); stepCount++)
        {
            Invariant.That(stepCount < MaxStepsPerInput);
            StepComponent(next.Component, next.From, next.Event, next.Cause);
        }
    }

    /// <summary>Passes one event to a component, and carries out the resulting effects.</summary>
    /// <param name="cause">The last write on which the event may depend; zero for none.</param>
    private void StepComponent(int component, NodeId from, Event @event, long cause)
    {
        if (!IsActive(component)) return;

        // Refresh the date in a Started event. A component assumes that the date matches the time of its step, and
        // earlier components may have taken seconds to start.
        if (@event is Started { Date: not 0 } started) @event = started with { Date = _ports.Clock.Date };
        // A hosted message needs facts that only the host knows.
        if (@event is HostedMessage hosted) @event = hosted with { Host = Facts };
        var input = new Input(_ports.Clock.Now, from, @event);
        Steps++;
        _observer?.OnStep(Self, component, input);
        if (@event is Started) _hasStarted[component] = true;

        // The component inherits the event's dependency.
        if (cause > _requiredWrite[component]) _requiredWrite[component] = cause;
        if (cause > _requiredWriteIfOvertaking[component]) _requiredWriteIfOvertaking[component] = cause;
        // An implausible message from a peer is reported, and never reaches the component.
        if (from != Self && @event is Message { IsPlausible: false } implausible)
            _effects.ReportInvalid(from, implausible);
        else _stack.Components[component].Step(input, _effects);
        for (var i = 0; i < _effects.Count && !IsHalted; i++) ExecuteEffect(component, _effects[i]);
        _effects.Clear();
    }

    /// <summary>Carries out one effect, or holds it until the writes that it depends on are durable.</summary>
    /// <remarks>
    /// For a message (<c>Send</c>), a request to the environment (<c>Ask</c>) or an answer to a client, the first
    /// matching case applies, so the exceptions come before the general rule:
    /// <list type="number">
    /// <item>A revocation or an observation never waits.</item>
    /// <item>
    /// A <see cref="BootNote"/> and an <see cref="ExpediteCall"/> never wait either. A boot note saves records outside
    /// the store, for later incarnations to read until the machine reboots.
    /// </item>
    /// <item>
    /// An answer marked <c>MayOvertake</c> stays behind an earlier held answer to the same client. Otherwise the client
    /// could get a stale read after the answer to its own change, and would assume that the read is newer.
    /// </item>
    /// <item>Any other effect marked <c>MayOvertake</c> waits only for <c>_requiredWriteIfOvertaking</c>.</item>
    /// <item>Everything else waits for <c>_requiredWrite</c>, and leaves at once if that write is durable.</item>
    /// </list>
    /// </remarks>
    private void ExecuteEffect(int component, in Effect effect)
    {
        switch (effect.Kind)
        {
            case EffectKind.Write:
                Invariant.That(!_routes.Kinds[component].HearsLate);
                Write((Record)effect.Event);
                if (effect.Event is GenerationRecord) _onlyActiveComponent = component;
                if (effect.Event is Record { MayBeOvertaken: false })
                    _requiredWriteIfOvertaking[component] = _lastStartedWrite;
                _requiredWrite[component] = _lastStartedWrite;
                break;
            case EffectKind.Delete:
                Invariant.That(!_stack.Kinds[component].HearsLate);
                _ports.Disk.Delete(AllocateWriteSequence(), (RecordRange)effect.Event);
                _requiredWriteIfOvertaking[component] = _lastStartedWrite;
                _requiredWrite[component] = _lastStartedWrite;
                break;
            case EffectKind.After:
                _ports.Clock.WakeAfter(effect.Delay, component, (Alarm)effect.Event);
                break;
            case EffectKind.Raise:
                RaiseEvent(component, effect.Event);
                break;
            case EffectKind.Answer when effect.Event is Answered { Answer.IsRevocation: true, Call: var call }:
                // A revocation never waits, so it could overtake a held grant to the same call. If any answer is still
                // held, end the call as lost instead, which ensures that the grant never arrives.
                if (_lastWriteAwaitedByAnswers[component] > _lastDurableWrite) _ports.Clients.Lose(call);
                else EmitEffect(component, effect);
                break;
            case EffectKind.Answer when effect.Event is Answered { Answer.IsObservation: true }:
                EmitEffect(component, effect);
                break;
            case EffectKind.Ask when effect.Event is BootNote note:
                _ports.BootNotes?.Write(note);
                break;
            case EffectKind.Ask when effect.Event is ExpediteCall expedite:
                ExpediteAgentCall(component, expedite.Id);
                break;
            case EffectKind.Answer when effect.Event is Answered { Answer.MayOvertake: true, Call.Session: var session }
                && _heldEffects.FindLastAnswerWrite(session, component) is { } earlierAnswerWrite:
                // Stay behind the earlier held answer to this client.
                HoldEffect(component, Math.Max(earlierAnswerWrite, _requiredWriteIfOvertaking[component]), effect);
                break;
            case EffectKind.Send when effect.Event is Message { MayOvertake: true }:
            case EffectKind.Answer when effect.Event is Answered { Answer.MayOvertake: true }:
                if (_requiredWriteIfOvertaking[component] > _lastDurableWrite)
                    HoldEffect(component, _requiredWriteIfOvertaking[component], effect);
                else EmitEffect(component, effect);
                break;
            case EffectKind.Send or EffectKind.Ask or EffectKind.Answer
                when _requiredWrite[component] > _lastDurableWrite:
                Invariant.That(!_routes.Kinds[component].HearsLate);
                HoldEffect(component, _requiredWrite[component], effect);
                break;
            default:
                EmitEffect(component, effect);
                break;
        }
    }

    private void Write(Record record)
    {
        if (record is ILevelRecord { Level: var level } && level > _protocolLevel) SetLevel(level);
        _ports.Disk.Write(AllocateWriteSequence(), record);
    }

    private void SetLevel(int level)
    {
        Invariant.That(Speaks.Contains(level));
        _protocolLevel = level;
        _ports.Network.Level = level;
        _ports.Disk.Level = level;
    }

    private long AllocateWriteSequence()
    {
        if (_lastStartedWrite == _lastDurableWrite) _diskSilentSince = _ports.Clock.Now;
        return ++_lastStartedWrite;
    }

    /// <summary>
    /// Holds an effect until a write is durable. If the queue is full, a client's call is ended as lost, and any other
    /// effect halts the node.
    /// <para>
    /// The effect's age counts from when the disk went silent, not from now. This node's messages have been held since
    /// that moment, so it has had no replies, and the knowledge behind the effect may be that old.
    /// </para>
    /// </summary>
    private void HoldEffect(int component, long awaitedWrite, in Effect effect)
    {
        if (effect.Kind == EffectKind.Answer)
            _lastWriteAwaitedByAnswers[component] = Math.Max(_lastWriteAwaitedByAnswers[component], awaitedWrite);
        if (_heldEffects.TryAdd(new HeldEffect(component, awaitedWrite, _diskSilentSince, effect))) return;
        if (effect.Event is Answered answered) _ports.Clients.Lose(answered.Call);
        else Halt("the disk has not answered for so long that the node can keep no more promises");
    }

    /// <summary>
    /// Carries out a held effect whose write is now durable. An effect that was held for longer than its component
    /// allowed goes back to that component instead.
    /// </summary>
    private void ReleaseEffect(in HeldEffect held)
    {
        var effect = held.Effect;

        // For a held effect, Delay is the longest time for which it may be held. Zero means no limit.
        var maxHoldTime = effect.Delay;
        if (effect.Kind == EffectKind.Raise)
            _inbox.Enqueue(new Pending(held.Component, Self, effect.Event, held.AwaitedWrite));
        else if (maxHoldTime > TimeSpan.Zero && _ports.Clock.Now - held.DiskSilentSince > maxHoldTime)
            _inbox.Enqueue(new Pending(held.Component, Self, new HeldTooLong(effect.Event, effect.To), Cause: 0));
        else
            EmitEffect(held.Component, effect);
    }

    /// <summary>
    /// Stops holding an agent call, because a resource must stop by a deadline. A call that may activate its resource
    /// goes back to the component as <see cref="HeldTooLong"/>, and any other runs at once.
    /// </summary>
    private void ExpediteAgentCall(int component, long id)
    {
        if (_heldEffects.RemoveAgentCall(component, id) is not { } call) return;
        if (call.Action.MayActivate())
            _inbox.Enqueue(new Pending(component, Self, new HeldTooLong(call, To: default), Cause: 0));
        else _ports.RouteToPort(component, call, _stack.Standing);
    }

    /// <summary>Passes an effect to its port. A reliable message goes to the link component instead.</summary>
    private void EmitEffect(int component, in Effect effect)
    {
        if (effect.Event is not Message message)
        {
            if (effect.Event is Answered answered && _auditor.OnAnswer(answered) is { } auditEvent)
                RaiseAuditEvent(component, auditEvent);
            _ports.RouteToPort(component, effect.Event, _stack.Standing);
            return;
        }

        if (effect.To.Contains(Self)) EnqueueMessage(Self, message);
        var others = effect.To - Self;
        if (others.IsEmpty) return;
        if (message.Channel == Channel.Datagram) _ports.Network.Send(others, message);
        else _inbox.Enqueue(new Pending(_routes.Link, Self, new Outgoing(others, message), Cause: 0));
    }

    private void RaiseAuditEvent(int owner, CommandAudited command)
    {
        _observer?.OnRaised(Self, owner, command);
        foreach (var subscriber in _routes.HearersOf(typeof(CommandAudited)))
            EnqueueEvent(subscriber, command, cause: 0);
    }

    private void RaiseEvent(int component, Event raised)
    {
        // An invalid message from this node to itself is our own bug.
        Invariant.That(raised is not PeerMisbehaved { IsSenderAtFault: true } report || report.Node != Self);
        _observer?.OnRaised(Self, component, raised);
        var cause = _requiredWrite[component];

        // The link component raises Arrived for each reliable message that it receives.
        if (raised is Arrived arrived) EnqueueMessage(arrived.From, arrived.Message, cause);
        foreach (var subscriber in _routes.HearersOf(component, raised)) EnqueueEvent(subscriber, raised, cause);
    }

    /// <summary>An event in the inbox. <c>Cause</c> is the last write on which it may depend.</summary>
    private readonly record struct Pending(int Component, NodeId From, Event Event, long Cause);
}
