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
/// Dependencies are tracked exactly. Writes are numbered, and each event carries its cause: the number of the last
/// write that it may reveal. A component inherits that dependency by receiving the event, and what it sends waits for
/// that write and for its own. A component marked <see cref="ComponentKind.HearsLate"/>, such as liveness, receives an
/// event only once its cause is durable, so a heartbeat never waits for a disk.
/// <para>
/// This folder runs the components of a node, in production and in the simulator alike. <c>Stack</c> makes each from
/// its <c>ComponentKind</c>, and <c>NodeHost</c> steps them and delivers their events by <c>Routes</c>.
/// <c>HeldEffects</c> delays effects until their writes are durable, <c>Codec</c> encodes messages and records, and
/// <c>ProgramCalls</c> serves a client's connection. <c>Ports</c> is the boundary to the environment.
/// </para>
/// </remarks>
public sealed class NodeHost
{
    /// <summary>
    /// The most effects that may be held behind a stalled disk. Beyond this the node halts rather than drop a message.
    /// </summary>
    public const int MaxHeld = 4096;

    /// <summary>
    /// The most steps that one input may cause. More would mean that events raise each other forever.
    /// </summary>
    private const int MaxCascade = 1_000_000;

    private readonly Stack _stack;
    private readonly Routes _routes;
    private readonly Ports _ports;
    private readonly IHostObserver? _observer;
    private readonly Effects _effects = new();
    private readonly Queue<Pending> _inbox = new(capacity: 64);
    private readonly HeldEffects _held = new(MaxHeld);
    private readonly AuditedCalls _audited;

    // By component: the last write that it depends on. What it sends waits for that write.
    private readonly long[] _dependsOn;

    // By component: the same, but without its own writes that may be overtaken. A message or answer that may overtake
    // waits only for this write.
    private readonly long[] _firmlyDependsOn;

    // By component with HearsLate: the last write that any of its events has had to wait for.
    private readonly long[] _hearsLateUpTo;

    // By component: the last write that any of its answers to clients has had to wait for.
    private readonly long[] _answersWaitFor;
    private readonly bool[] _hasStarted;
    private BootRecord? _boot;

    // The sequence number of the last write that was started.
    private long _written;
    private int _level;

    // The sequence number of the last write that is known to be durable.
    private long _durable;

    // When the disk last confirmed a write, or was given one after being idle.
    private Instant _diskSilentSince;

    // The component that has written a GenerationRecord, after which no other is stepped; -1 while all are active.
    private int _lastActive = -1;

    public NodeHost(NodeId self, Stack stack, Ports ports, IHostObserver? observer = null)
    {
        Self = self;
        _stack = stack;
        _routes = stack.Routes;
        _ports = ports;
        _observer = observer;
        _audited = new AuditedCalls(ports.Clock);
        _dependsOn = new long[stack.Components.Length];
        _firmlyDependsOn = new long[stack.Components.Length];
        _hearsLateUpTo = new long[stack.Components.Length];
        _answersWaitFor = new long[stack.Components.Length];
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
    internal ulong RefusedUpTo { get; init; }

    /// <summary>The number of this incarnation; zero before the start, and if the store is refused.</summary>
    internal ulong Incarnation => _boot?.Incarnation ?? 0;

    /// <summary>The components of this node and their kinds, for pages that show their state.</summary>
    public Stack Stack => _stack;

    /// <summary>Reads the machine's part of the status. The function must not block.</summary>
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
    /// A guess at a number above those on the node's earlier disks, such as the wall clock. If it is too low, the peers
    /// refuse the incarnation, and the node must start again.
    /// </param>
    /// <param name="machine">Identifies the machine's current boot (<see cref="Started.Boot"/>).</param>
    /// <param name="date">The wall clock in seconds since 1970.</param>
    public void Start(IReadOnlyList<Record> records, ulong leastIncarnation = 1, string machine = "", long date = 0)
    {
        var last = records.OfType<BootRecord>().SingleOrDefault();
        var configuration = _stack.Context.Configuration;
        var level = records.OfType<ILevelRecord>().Max(each => (int?)each.Level) ?? Speaks.Oldest;
        if (StoreOwner.Objection(last, level, Speaks, Self, configuration) is { Length: > 0 } objection)
        {
            Halt(objection);
            return;
        }

        SetLevel(level);
        var incarnation = Incarnations.After(
            Math.Max(last?.Incarnation ?? 0, RefusedUpTo), leastIncarnation,
            Speaks.Contains(FeatureLevel.Identity) ? Entropy : 0);
        _boot = StoreOwner.Note(last, incarnation, level, Self, configuration);

        // A refusal by the peers shows that the node has run on another store since this store was created.
        if (RefusedUpTo > 0) _boot = _boot with { FirstLife = incarnation };
        Write(_boot);
        var generation = records.OfType<GenerationRecord>().SingleOrDefault()?.Generation;
        var generationNumber = generation?.Number ?? 0;
        var yielded = records.OfType<YieldRecord>().FirstOrDefault(it => it.Generation == generationNumber);
        var started = StoreOwner.StartOf(_boot) with
        {
            Boot = machine, Date = date, Speaks = Speaks, Level = level, BootNotes = _ports.BootNotes?.Recovered ?? [],
            Generation = generation, YieldsTo = yielded?.To ?? NodeSet.Empty, Entropy = Entropy, Evidence = Evidence,
            Cluster = records.OfType<IdentityRecord>().SingleOrDefault()?.Cluster,
            History = records.OfType<IViewHistory>().SingleOrDefault(),
            IsRemoved = records.OfType<StageRecord>()
                .Any(it => it.Stage == NodeStage.Removed && it.Generation == generationNumber),
        };
        foreach (var (component, own) in _routes.ByOwner(records).Index())
            Dispatch(component, own is null ? started : started with { Records = own }, _written);
        Drain();
        if (!started.HasStoodDown) return;

        // Stop this node's resources, because other nodes run them and consider this node off.
        var stopping = configuration.Properties with { NoQuorumPolicy = NoQuorumPolicy.Stop };
        OnCommand(new Reconfigured(configuration with { Properties = stopping }, date));
    }

    /// <summary>
    /// Delivers a message from the network to its component. A message from a node that is not in the configuration is
    /// wrapped, and goes to the components that deal with such nodes.
    /// </summary>
    public void OnMessage(NodeId from, Message message)
    {
        if (!_stack.Context.Knows(from))
        {
            foreach (var hearer in _routes.HearersOf(typeof(OutsiderHeard)))
                if (_hasStarted[hearer])
                    Run(hearer, Self, new OutsiderHeard(from, message));
        }
        else if (ReaderOf(message) is >= 0 and var reader)
        {
            Run(reader, from, message);
        }
    }

    /// <summary>Delivers an expired timer to the component that set it.</summary>
    public void OnAlarm(int component, Alarm alarm) => Run(component, Self, _ports.Dated(alarm));

    /// <summary>Delivers the environment's reply to the component that made the request.</summary>
    public void OnReply(int component, Reply reply)
    {
        if (reply is ArbiterReply { Answer.IsPlausible: false })
            reply = new ArbiterReply(reply.Id, Answer: null, "its answer is invalid");
        Run(component, Self, reply);
    }

    /// <summary>
    /// Delivers a local client's request to the component that owns it, or any other event to all its subscribers.
    /// </summary>
    public void OnCommand(Event command)
    {
        if (command is ClientRequest request)
        {
            if (request is HostedRequest hosted) request = hosted with { Host = Facts };
            if (!IsHalted && ReaderOf(request.Tag) is >= 0 and var owner
                && _audited.OnRequest(request) is { } audited)
            {
                Audit(owner, audited);
                Drain();
            }

            var receiver = ReaderOf(request.Tag);
            if (receiver >= 0) Run(receiver, Self, request);
            else if (!IsHalted) _ports.Clients.Lose(request.Call);
            return;
        }

        if (command is Reconfigured changed) _stack.Context.Configuration = changed.Next;
        if (!IsHalted && StoreOwner.Renew(_boot, (command as Reconfigured)?.Next) is { } boot)
        {
            _boot = boot;
            Write(boot);
        }
        var hearers = _routes.HearersOf(command.GetType());
        Invariant.That(hearers.Length > 0);
        foreach (var hearer in hearers) Dispatch(hearer, command, cause: 0);
        Drain();
    }

    /// <summary>
    /// Records that every write up to <paramref name="sequence"/> is durable, and releases the effects that waited.
    /// </summary>
    public void OnDurable(long sequence)
    {
        if (IsHalted) return;
        Invariant.That(sequence <= _written);
        _durable = Math.Max(_durable, sequence);
        _diskSilentSince = _ports.Clock.Now;
        foreach (var held in _held.TakeDurable(_durable))
            if (!IsHalted && IsActive(held.Component)) Release(held);
        if (!IsHalted) Drain();
    }

    /// <summary>Ends this incarnation at once: no further effect is carried out, not even the current step's.</summary>
    public void Halt(string reason)
    {
        IsHalted = true;
        HaltReason = reason;
    }

    /// <summary>
    /// Steps a component for an external event, and then the subscribers of the events that it raises. The inbox is
    /// empty at this point, so the first event bypasses it.
    /// </summary>
    private void Run(int component, NodeId from, Event @event)
    {
        if (IsHalted) return;
        Invariant.That(_hasStarted[component] && _inbox.Count == 0);
        Step(component, from, @event, cause: 0);
        if (_inbox.Count > 0) Drain();
    }

    private void Deliver(NodeId from, Message message, long cause = 0)
    {
        if (ReaderOf(message) is >= 0 and var reader) _inbox.Enqueue(new Pending(reader, from, message, cause));
    }

    /// <summary>
    /// Returns the component that a message is for, or -1 to drop it. A message is dropped if its component has not
    /// started, as if the node had yet to boot, or if only a local client may send it.
    /// </summary>
    private int ReaderOf(Message message) => message.Channel == Channel.Local ? -1 : ReaderOf(message.Tag);

    private int ReaderOf(int tag) => _routes.OwnerOf(tag) is >= 0 and var owner && _hasStarted[owner] ? owner : -1;

    /// <summary>
    /// Queues a local event for a component. For a component with <see cref="ComponentKind.HearsLate"/>, the event is
    /// held until its cause is durable, and also waits behind earlier held events so that the order is preserved.
    /// </summary>
    private void Dispatch(int component, Event @event, long cause)
    {
        if (_routes.Kinds[component].HearsLate)
        {
            cause = Math.Max(cause, _hearsLateUpTo[component]);
            _hearsLateUpTo[component] = cause;
            if (cause > _durable)
            {
                Hold(component, cause, new Effect(EffectKind.Raise, @event, To: default, Delay: default));
                return;
            }
        }

        _inbox.Enqueue(new Pending(component, Self, @event, cause));
    }

    private bool IsActive(int component) => _lastActive < 0 || _lastActive == component;

    /// <summary>Steps the components for all queued events, including those that these steps raise.</summary>
    private void Drain()
    {
        for (var cascade = 0; !IsHalted && _inbox.TryDequeue(out var next); cascade++)
        {
            Invariant.That(cascade < MaxCascade);
            Step(next.Component, next.From, next.Event, next.Cause);
        }
    }

    /// <summary>Passes one event to a component, and carries out the resulting effects.</summary>
    /// <param name="cause">The last write that the event may reveal; zero for none.</param>
    private void Step(int component, NodeId from, Event @event, long cause)
    {
        if (!IsActive(component)) return;
        // Refresh the date: components pair it with this step's instant, and earlier components may have taken seconds
        // to start.
        if (@event is Started { Date: not 0 } started) @event = started with { Date = _ports.Clock.Date };
        if (@event is HostedMessage hosted) @event = hosted with { Host = Facts };
        var input = new Input(_ports.Clock.Now, from, @event);
        Steps++;
        _observer?.OnStep(Self, component, input);
        if (@event is Started) _hasStarted[component] = true;
        if (cause > _dependsOn[component]) _dependsOn[component] = cause;
        if (cause > _firmlyDependsOn[component]) _firmlyDependsOn[component] = cause;
        if (from != Self && @event is Message { IsPlausible: false } wrong) _effects.Reject(from, wrong);
        else _stack.Components[component].Step(input, _effects);
        for (var i = 0; i < _effects.Count && !IsHalted; i++) CarryOut(component, _effects[i]);
        _effects.Clear();
    }

    /// <summary>Carries out one effect, or holds it until the writes that it depends on are durable.</summary>
    private void CarryOut(int component, in Effect effect)
    {
        switch (effect.Kind)
        {
            case EffectKind.Write:
                Invariant.That(!_routes.Kinds[component].HearsLate);
                Write((Record)effect.Event);
                if (effect.Event is GenerationRecord) _lastActive = component;
                if (effect.Event is Record { MayBeOvertaken: false }) _firmlyDependsOn[component] = _written;
                _dependsOn[component] = _written;
                break;
            case EffectKind.Delete:
                Invariant.That(!_stack.Kinds[component].HearsLate);
                _ports.Disk.Delete(NextWrite(), (RecordRange)effect.Event);
                _firmlyDependsOn[component] = _written;
                _dependsOn[component] = _written;
                break;
            case EffectKind.After:
                _ports.Clock.WakeAfter(effect.Delay, component, (Alarm)effect.Event);
                break;
            case EffectKind.Raise:
                Raise(component, effect.Event);
                break;
            case EffectKind.Answer when effect.Event is Answered { Answer.IsRevocation: true, Call: var call }:
                // A revocation could overtake a held grant to the same call. Losing the call ensures that the grant
                // never arrives.
                if (_answersWaitFor[component] > _durable) _ports.Clients.Lose(call);
                else Emit(component, effect);
                break;
            case EffectKind.Answer when effect.Event is Answered { Answer.IsObservation: true }:
                Emit(component, effect);
                break;
            case EffectKind.Ask when effect.Event is BootNote note:
                _ports.BootNotes?.Write(note);
                break;
            case EffectKind.Ask when effect.Event is ExpediteCall expedite:
                Expedite(component, expedite.Id);
                break;
            case EffectKind.Answer when effect.Event is Answered { Answer.Overtakes: true, Call.Session: var session }
                && _held.LastAnswerTo(session, component) is { } earlier:
                // Stay behind the earlier held answer to this client. Otherwise the client could get a stale read after
                // the answer to its own change, and would assume that the read is newer.
                Hold(component, Math.Max(earlier, _firmlyDependsOn[component]), effect);
                break;
            case EffectKind.Send when effect.Event is Message { Overtakes: true }:
            case EffectKind.Answer when effect.Event is Answered { Answer.Overtakes: true }:
                if (_firmlyDependsOn[component] > _durable) Hold(component, _firmlyDependsOn[component], effect);
                else Emit(component, effect);
                break;
            case EffectKind.Send or EffectKind.Ask or EffectKind.Answer when _dependsOn[component] > _durable:
                Invariant.That(!_routes.Kinds[component].HearsLate);
                Hold(component, _dependsOn[component], effect);
                break;
            default:
                Emit(component, effect);
                break;
        }
    }

    private void Write(Record record)
    {
        if (record is ILevelRecord { Level: var level } && level > _level) SetLevel(level);
        _ports.Disk.Write(NextWrite(), record);
    }

    private void SetLevel(int level)
    {
        Invariant.That(Speaks.Contains(level));
        _level = level;
        _ports.Network.Level = level;
        _ports.Disk.Level = level;
    }

    private long NextWrite()
    {
        if (_written == _durable) _diskSilentSince = _ports.Clock.Now;
        return ++_written;
    }

    /// <summary>
    /// Holds an effect until a write is durable. Its age counts from when the disk went silent, because since then this
    /// node has not sent what it wrote, and so has had no answers to it from the others.
    /// </summary>
    private void Hold(int component, long after, in Effect effect)
    {
        if (effect.Kind == EffectKind.Answer) _answersWaitFor[component] = Math.Max(_answersWaitFor[component], after);
        if (_held.TryAdd(new HeldEffect(component, after, _diskSilentSince, effect))) return;
        if (effect.Event is Answered answered) _ports.Clients.Lose(answered.Call);
        else Halt("the disk has not answered for so long that the node can keep no more promises");
    }

    /// <summary>
    /// Carries out a held effect whose write is now durable. An effect that was held for longer than its component
    /// allowed goes back to that component instead.
    /// </summary>
    private void Release(in HeldEffect held)
    {
        var effect = held.Effect;
        if (effect.Kind == EffectKind.Raise)
            _inbox.Enqueue(new Pending(held.Component, Self, effect.Event, held.After));
        else if (effect.Delay > TimeSpan.Zero && _ports.Clock.Now - held.Since > effect.Delay)
            _inbox.Enqueue(new Pending(held.Component, Self, new HeldTooLong(effect.Event, effect.To), Cause: 0));
        else
            Emit(held.Component, effect);
    }

    /// <summary>Stops holding an agent call; see <see cref="ExpediteCall"/>.</summary>
    private void Expedite(int component, long id)
    {
        if (_held.TakeCall(component, id) is not { } call) return;
        if (call.Action.MayActivate())
            _inbox.Enqueue(new Pending(component, Self, new HeldTooLong(call, To: default), Cause: 0));
        else _ports.Pass(component, call, _stack.Standing);
    }

    /// <summary>Passes an effect to its port. A reliable message goes to the link component instead.</summary>
    private void Emit(int component, in Effect effect)
    {
        if (effect.Event is not Message message)
        {
            if (effect.Event is Answered answered && _audited.OnAnswer(answered) is { } end) Audit(component, end);
            _ports.Pass(component, effect.Event, _stack.Standing);
            return;
        }

        if (effect.To.Contains(Self)) Deliver(Self, message);
        var others = effect.To - Self;
        if (others.IsEmpty) return;
        if (message.Channel == Channel.Datagram) _ports.Network.Send(others, message);
        else _inbox.Enqueue(new Pending(_routes.Link, Self, new Outgoing(others, message), Cause: 0));
    }

    private void Audit(int owner, CommandAudited command)
    {
        _observer?.OnRaised(Self, owner, command);
        foreach (var hearer in _routes.HearersOf(typeof(CommandAudited))) Dispatch(hearer, command, cause: 0);
    }

    private void Raise(int component, Event raised)
    {
        // An invalid message from this node to itself is our own bug.
        Invariant.That(raised is not PeerMisbehaved { IsSenderAtFault: true } report || report.Node != Self);
        _observer?.OnRaised(Self, component, raised);
        var cause = _dependsOn[component];
        if (raised is Arrived arrived) Deliver(arrived.From, arrived.Message, cause);
        foreach (var hearer in _routes.HearersOf(component, raised)) Dispatch(hearer, raised, cause);
    }

    /// <summary>An event in the inbox. <c>Cause</c> is the last write that it may reveal.</summary>
    private readonly record struct Pending(int Component, NodeId From, Event Event, long Cause);
}
