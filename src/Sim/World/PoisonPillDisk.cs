using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A shared disk on which nodes write poison pills, each of which tells one incarnation of a node to reset itself.
/// MODEL: a read returns the content from when it began. A write takes effect when it ends, even if its node has timed
/// out or lost its power and never learns of that.
/// </summary>
internal sealed class PoisonPillDisk(World world, int device, RandomSource random) : IWorldPart
{
    /// <summary>
    /// The maximum number of pending requests per daemon, as on a real node. Further requests are refused.
    /// </summary>
    private const int MaxUnderWay = 8;

    private static readonly SpanDistribution DefaultLatency =
        SpanDistribution.Uniform(TimeSpan.FromMilliseconds(1), TimeSpan.FromMilliseconds(20));

    // The key is the disk's owner (null for the shared disk) and the node to which the slot belongs.
    private readonly Dictionary<(NodeId? Owner, NodeId Node), Slot> _slots = [];

    // A request is pending until its time has come or, if it hangs, until the fault that makes it hang ends.
    private readonly List<(PowerSession Session, long Until, DeviceFault? Hang)> _underWay = [];

    /// <summary>The nodes that a fault has kept from registering on the shared disk.</summary>
    public NodeSet Unregistered { get; private set; }

    /// <summary>The nodes that have ever tried to read the disk.</summary>
    public NodeSet Readers { get; private set; }

    /// <summary>The last incarnation of the target that has registered on the disk of the requester.</summary>
    public ulong ReaderFor(PowerSession session, DeviceFaultKind? how) => SlotFor(session, how).Reader;

    /// <summary>
    /// Serves a read of a node's slot (<c>PowerAction.ReadSentence</c>) or a write of a pill
    /// (<c>PowerAction.Condemn</c>). In a read, a nonzero <c>Life</c> registers that incarnation as the slot's reader.
    /// In the reply, <c>Life</c> is the incarnation that the pill names, or zero.
    /// </summary>
    public void Ask(PowerSession session, DeviceFault? fault)
    {
        var call = session.Call;
        var how = fault?.How;
        if (CountUnderWay(session.Requester, fault) == MaxUnderWay)
        {
            var refusal = new PowerReply(call.Id, PowerOutcome.Unknown, "the disk has not ended earlier requests");
            session.Requester.Schedule(delay: 0, NodeInput.Reply, session.Component, refusal);
            return;
        }

        var slot = SlotFor(session, how);
        var isDelayed = how is DeviceFaultKind.Slow or DeviceFaultKind.Late;
        var takes = random.Draw(isDelayed ? fault?.Takes ?? DefaultLatency : DefaultLatency);
        _underWay.Add((session, world.Simulation.Now + takes, how == DeviceFaultKind.Hang ? fault : null));
        var reply = new PowerReply(call.Id, PowerOutcome.On, Reason: "");
        if (call.Action == PowerAction.ReadSentence)
        {
            Readers += session.Requester.Id;
            if (call.Life > 0 && how is not (DeviceFaultKind.Error or DeviceFaultKind.Hang)) slot.Reader = call.Life;

            // A restarted daemon registers only after a read has shown it the disk of its last incarnation.
            if (call.Life > 0 || how is not null)
                Unregistered = ReaderFor(session, how: null) == session.Requester.Incarnation
                    ? Unregistered - call.Target
                    : Unregistered + call.Target;
            reply = reply with { Life = how == DeviceFaultKind.Lie ? 0 : slot.Pill, Reader = slot.Reader };
        }
        else
        {
            world.Truth.FenceAsked(session.Requester.Id, call.Target);
            reply = reply with { Outcome = PowerOutcome.Off, Reader = slot.Reader };
        }

        var writesPill = call.Action == PowerAction.Condemn && how is not (DeviceFaultKind.Lie or DeviceFaultKind.Hang);
        if (how == DeviceFaultKind.Error) reply = new PowerReply(call.Id, PowerOutcome.Failed, "input/output error");
        else if (writesPill)
            world.Simulation.Schedule(
                takes, new Occurrence(this, Code: 0, Number: call.Target.Index, Content: (call, slot)));
        if (how == DeviceFaultKind.Hang || takes > call.Timeout.Ticks)
        {
            takes = call.Timeout.Ticks;
            reply = new PowerReply(call.Id, PowerOutcome.Unknown, "no answer in time");
        }
        world.Simulation.Schedule(takes, new Occurrence(
            session.Requester, NodeInput.Reply, session.Incarnation, session.Component, reply, (ulong)reply.Outcome));
    }

    /// <summary>Completes the write of a pill.</summary>
    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Content is not (PowerCall call, Slot slot)) return;
        // For a target that the requester has never seen, the pill names the incarnation registered on the disk.
        slot.Pill = Math.Max(slot.Pill, call.Life > 0 ? call.Life : slot.Reader);
        var id = world.Configuration.Fencing[device].Id;
        world.Report(call.Target, new Told("sentence", $"is to reset itself, as {id} says"));
    }

    private int CountUnderWay(SimNode node, DeviceFault? fault)
    {
        _underWay.RemoveAll(each =>
        {
            if (each.Session.Requester != node) return false;
            if (each.Session.Incarnation != node.IncarnationCount) return true;
            return each.Hang is null ? each.Until <= world.Simulation.Now : each.Hang != fault;
        });
        return _underWay.Count(each => each.Session.Requester == node);
    }

    private Slot SlotFor(PowerSession session, DeviceFaultKind? how)
    {
        (NodeId?, NodeId) key = (how == DeviceFaultKind.Unshared ? session.Requester.Id : null, session.Call.Target);
        if (_slots.TryGetValue(key, out var slot)) return slot;
        slot = new Slot();
        _slots[key] = slot;
        return slot;
    }

    private sealed class Slot
    {
        /// <summary>The incarnation that has registered as the reader of this slot; zero for none.</summary>
        public ulong Reader { get; set; }

        /// <summary>The highest incarnation that has been told to reset itself; zero for none.</summary>
        public ulong Pill { get; set; }
    }
}
