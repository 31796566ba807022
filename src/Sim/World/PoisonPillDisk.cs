using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A shared disk on which nodes write poison pills, each of which tells one incarnation of a node to reset itself.
/// MODEL: a read returns the content from when it began. A write takes effect when it ends, even if its node has timed
/// out or lost its power and never learns of that.
/// </summary>
/// <remarks>
/// Each node has a slot on the disk. Its daemon registers its incarnation there as the reader, and then polls the slot
/// for a pill. With the fault <c>Unshared</c>, a node sees an empty disk of its own instead of the shared one. With
/// <c>Lie</c>, the disk reports success, but neither stores nor shows a pill.
/// </remarks>
internal sealed class PoisonPillDisk(World world, int device, RandomSource random) : IWorldPart
{
    /// <summary>
    /// The maximum number of pending requests per daemon, as on a real node. Further requests are refused.
    /// </summary>
    private const int MaxPendingRequests = 8;

    private static readonly SpanDistribution DefaultLatency =
        SpanDistribution.Uniform(TimeSpan.FromMilliseconds(1), TimeSpan.FromMilliseconds(20));

    // The key is the disk's owner (null for the shared disk) and the node to which the slot belongs.
    private readonly Dictionary<(NodeId? Owner, NodeId Node), Slot> _slots = [];

    // A request is pending until its time has come or, if it hangs, until the fault that makes it hang ends.
    private readonly List<(FenceSession Session, long Until, DeviceFault? Hang)> _pendingRequests = [];

    /// <summary>The nodes that a fault has kept from registering on the shared disk.</summary>
    public NodeSet UnregisteredNodes { get; private set; }

    /// <summary>The nodes that have ever tried to read the disk.</summary>
    public NodeSet Readers { get; private set; }

    /// <summary>
    /// Returns the incarnation that is registered in the slot of the call's target. It looks at the shared disk, unless
    /// <paramref name="faultKind"/> is <c>Unshared</c>: then it looks at the requester's own disk.
    /// </summary>
    public ulong GetRegisteredReader(FenceSession session, DeviceFaultKind? faultKind) =>
        GetOrAddSlot(session, faultKind).RegisteredIncarnation;

    /// <summary>
    /// Returns whether the shared disk holds a pill that the node has yet to obey: one for an incarnation that has read
    /// the disk since the machine last booted.
    /// </summary>
    public bool HasPendingPill(SimNode node) =>
        _slots.GetValueOrDefault((null, node.Id)) is { FirstReader: { } firstReader } slot
        && firstReader.Boot == node.BootCount && slot.PillIncarnation >= firstReader.Incarnation;

    /// <summary>
    /// Serves a read of a node's slot (<c>PowerAction.ReadSentence</c>) or a write of a pill
    /// (<c>PowerAction.Condemn</c>), and schedules the reply. The disk uses the same call and reply types as a power
    /// switch: the outcome <c>On</c> means a successful read, and <c>Off</c> a successful write.
    /// </summary>
    public void HandleRequest(FenceSession session, DeviceFault? fault)
    {
        var call = session.Call;
        var faultKind = fault?.Kind;
        if (PruneAndCountPending(session.Requester, fault) == MaxPendingRequests)
        {
            var refusal = new PowerReply(call.Id, PowerOutcome.Unknown, "the disk has not ended earlier requests");
            session.Requester.Schedule(delay: 0, NodeInput.Reply, session.Component, refusal);
            return;
        }

        var slot = GetOrAddSlot(session, faultKind);
        var isDelayed = faultKind is DeviceFaultKind.Slow or DeviceFaultKind.Late;
        var latency = random.Draw(isDelayed ? fault?.Duration ?? DefaultLatency : DefaultLatency);
        var hangingFault = faultKind == DeviceFaultKind.Hang ? fault : null;
        _pendingRequests.Add((session, world.Simulation.Now + latency, hangingFault));
        var reply = new PowerReply(call.Id, PowerOutcome.On, Reason: "");
        if (call.Action == PowerAction.ReadSentence)
        {
            if (slot.FirstReader?.Boot != session.Requester.BootCount)
                slot.FirstReader = (session.Requester.BootCount, session.Requester.Incarnation);
            RegisterReader(session, slot, faultKind);

            // In a reply, Life is the incarnation that the pill names, or zero if there is no pill.
            var visiblePill = faultKind == DeviceFaultKind.Lie ? 0 : slot.PillIncarnation;
            reply = reply with { Life = visiblePill, Reader = slot.RegisteredIncarnation };
        }
        else
        {
            world.Truth.OnFenceRequested(session.Requester.Id, call.Target);
            reply = reply with { Outcome = PowerOutcome.Off, Reader = slot.RegisteredIncarnation };
        }

        // The pill lands when the latency has passed; see HandleEvent.
        var writesPill =
            call.Action == PowerAction.Condemn && faultKind is not (DeviceFaultKind.Lie or DeviceFaultKind.Hang);
        if (faultKind == DeviceFaultKind.Error)
            reply = new PowerReply(call.Id, PowerOutcome.Failed, "input/output error");
        else if (writesPill)
            world.Simulation.Schedule(
                latency, new ScheduledEvent(this, Code: 0, Number: call.Target.Index, Content: (call, slot)));

        // A request that times out may still write its pill, which was scheduled above.
        if (faultKind == DeviceFaultKind.Hang || latency > call.Timeout.Ticks)
        {
            latency = call.Timeout.Ticks;
            reply = new PowerReply(call.Id, PowerOutcome.Unknown, "no answer in time");
        }
        world.Simulation.Schedule(latency, new ScheduledEvent(
            session.Requester, NodeInput.Reply, session.Incarnation, session.Component, reply, (ulong)reply.Outcome));
    }

    /// <summary>
    /// Handles the side effects of a read: registers the incarnation that the call names as the slot's reader, and
    /// updates <see cref="Readers"/> and <see cref="UnregisteredNodes"/>.
    /// </summary>
    private void RegisterReader(FenceSession session, Slot slot, DeviceFaultKind? faultKind)
    {
        var call = session.Call;
        Readers += session.Requester.Id;

        // In a read, Life is the incarnation to register, or zero for none.
        var wantsToRegister = call.Life > 0;
        if (wantsToRegister && faultKind is not (DeviceFaultKind.Error or DeviceFaultKind.Hang))
            slot.RegisteredIncarnation = call.Life;

        // A restarted daemon first reads without registering, to check that this is the disk which its last
        // incarnation used. Without a fault, that first read does not mean that the node has failed to register.
        if (!wantsToRegister && faultKind is null) return;

        // Look at the shared disk, even if the fault shows the node another one.
        var isRegistered = GetRegisteredReader(session, faultKind: null) == session.Requester.Incarnation;
        UnregisteredNodes = isRegistered ? UnregisteredNodes - call.Target : UnregisteredNodes + call.Target;
    }

    /// <summary>Completes the write of a pill.</summary>
    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        if (scheduledEvent.Content is not (PowerCall call, Slot slot)) return;
        // In a write, Life is the incarnation that is to reset itself. It is zero if the requester has never seen the
        // target, and the pill then names the registered incarnation.
        var condemnedIncarnation = call.Life > 0 ? call.Life : slot.RegisteredIncarnation;
        slot.PillIncarnation = Math.Max(slot.PillIncarnation, condemnedIncarnation);
        var id = world.Configuration.Fencing[device].Id;
        world.Report(call.Target, new Told("sentence", $"is to reset itself, as {id} says"));
    }

    /// <summary>
    /// Forgets the node's requests that have ended or belong to an earlier incarnation, and counts its remaining ones.
    /// <paramref name="fault"/> is the fault in force now.
    /// </summary>
    private int PruneAndCountPending(SimNode node, DeviceFault? fault)
    {
        _pendingRequests.RemoveAll(each =>
        {
            if (each.Session.Requester != node) return false;
            if (each.Session.Incarnation != node.SimulatedIncarnation) return true;
            return each.Hang is null ? each.Until <= world.Simulation.Now : each.Hang != fault;
        });
        return _pendingRequests.Count(each => each.Session.Requester == node);
    }

    private Slot GetOrAddSlot(FenceSession session, DeviceFaultKind? faultKind)
    {
        (NodeId?, NodeId) key =
            (faultKind == DeviceFaultKind.Unshared ? session.Requester.Id : null, session.Call.Target);
        if (_slots.TryGetValue(key, out var slot)) return slot;
        slot = new Slot();
        _slots[key] = slot;
        return slot;
    }

    private sealed class Slot
    {
        /// <summary>The incarnation that has registered as the reader of this slot; zero for none.</summary>
        public ulong RegisteredIncarnation { get; set; }

        /// <summary>The highest incarnation that has been told to reset itself; zero for none.</summary>
        public ulong PillIncarnation { get; set; }

        /// <summary>
        /// The last boot in which the node has read this slot, and the first incarnation that did so in that boot.
        /// Only the checkers use it: a real disk does not store it.
        /// </summary>
        public (int Boot, ulong Incarnation)? FirstReader { get; set; }
    }
}
