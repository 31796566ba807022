using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// The complete boundary between a node and its environment. The simulator and the production host implement these ten
/// ports and nothing else. Every call returns at once, and answers come back as inputs of <see cref="NodeHost"/>.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Ports(
    IClock Clock, INetwork Network, IDisk Disk, IPowerSwitch Power, IAgentRunner Agents, IClients Clients,
    IPinger Pinger)
{
    /// <summary>
    /// Optional. Without this port the node applies no revision by itself, and answers no request about revisions.
    /// </summary>
    internal IClusterFile? ClusterFile { get; init; }

    /// <summary>Optional. Without this port no arbiter or quorum disk ever answers.</summary>
    internal IWitnesses? Witnesses { get; init; }

    /// <summary>Optional. Without this port a node that loses its store forgets what it has started.</summary>
    internal IBootNotes? BootNotes { get; init; }

    /// <summary>Writes the wall clock into a <see cref="DatedAlarm"/>. Any other timer is returned unchanged.</summary>
    internal Alarm StampDate(Alarm timer) => timer is DatedAlarm dated ? dated with { Date = Clock.Date } : timer;

    /// <summary>
    /// Routes an outgoing request or client answer to its port. Messages to other nodes do not pass here.
    /// </summary>
    internal void RouteToPort(int component, Event outgoing, Standing standing)
    {
        switch (outgoing)
        {
            case PowerCall call:
                Power.Ask(component, call);
                break;
            case AgentCall call:
                Agents.Ask(component, call);
                break;
            case PingCall call:
                Pinger.Ask(component, call);
                break;
            case ConfigurationCall call:
                ClusterFile?.Ask(component, call);
                break;
            case WitnessCall call:
                Witnesses?.Ask(component, call);
                break;
            case Answered answered:
                Clients.Tell(answered, standing);
                break;
            default:
                Invariant.That(false, $"no port takes {outgoing.GetType().Name}");
                break;
        }
    }
}

/// <summary>The node's own monotonic clock.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IClock
{
    Instant Now { get; }

    /// <summary>The wall clock in seconds since 1970, for a <see cref="DatedAlarm"/>.</summary>
    long Date { get; }

    /// <summary>Calls <see cref="NodeHost.OnAlarm"/> when the delay has passed on this clock.</summary>
    void WakeAfter(TimeSpan delay, int component, Alarm alarm);
}

/// <summary>Datagrams: may be lost, doubled, reordered and late, but not forged or altered unnoticed.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface INetwork
{
    /// <summary>The protocol level by which messages are encoded from now on.</summary>
    int Level { set; }

    void Send(NodeSet to, Message message);
}

/// <summary>The node's durable store of records.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IDisk
{
    /// <summary>The protocol level by which records are encoded from now on.</summary>
    int Level { set; }

    /// <summary>
    /// Starts to write a record. <see cref="NodeHost.OnDurable"/> is called with the same sequence number once this and
    /// every earlier write would survive a power cut. Until then a crash may keep the record or lose it.
    /// </summary>
    void Write(long sequence, Record record);

    /// <summary>Starts to delete records. A deletion is numbered and ordered like any other write.</summary>
    void Delete(long sequence, RecordRange range);
}

/// <summary>
/// Records that last until the machine reboots, like the processes that run on it. They are discarded when
/// <see cref="Started.Boot"/> changes, but survive the loss of the store. A port that fails to write discards them all.
/// </summary>
internal interface IBootNotes
{
    /// <summary>The records that earlier incarnations have written since the machine booted, in order.</summary>
    IReadOnlyList<Record> Recovered { get; }

    void Write(BootNote note);
}

/// <summary>A request to add records to the <see cref="IBootNotes"/>. It waits for no disk, and has no reply.</summary>
/// <param name="IsWhole">The note replaces all earlier ones. True for the first note of each incarnation.</param>
internal sealed record BootNote(IReadOnlyList<Record> Records, bool IsWhole) : Request;

/// <summary>The port to fencing devices. Replies arrive through <see cref="NodeHost.OnReply"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IPowerSwitch
{
    void Ask(int component, PowerCall call);
}

/// <summary>The port to OCF resource agents. Replies arrive through <see cref="NodeHost.OnReply"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IAgentRunner
{
    void Ask(int component, AgentCall call);
}

/// <summary>The port that pings routers. Replies arrive through <see cref="NodeHost.OnReply"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IPinger
{
    void Ask(int component, PingCall call);
}

/// <summary>
/// The port to the cluster file and what it names, such as keys. Replies arrive through <see cref="NodeHost.OnReply"/>.
/// </summary>
internal interface IClusterFile
{
    void Ask(int component, ConfigurationCall call);
}

/// <summary>
/// The port to arbiters, heuristics and quorum disks. Replies arrive through <see cref="NodeHost.OnReply"/>.
/// </summary>
internal interface IWitnesses
{
    void Ask(int component, WitnessCall call);
}

/// <summary>The port to clients on this node. Their requests arrive through <see cref="NodeHost.OnCommand"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IClients
{
    /// <summary>Sends an answer to its client.</summary>
    /// <param name="standing">The node's view and quorum state at the time of the answer.</param>
    void Tell(Answered answered, Standing standing);

    /// <summary>Ends a call as lost, because the disk stalled for too long to deliver its answer.</summary>
    void Lose(ClientCall call);
}

/// <summary>Observes a node without affecting it, for traces, checkers and the status page.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IHostObserver
{
    void OnStep(NodeId node, int component, in Input input);

    void OnRaised(NodeId node, int component, Event raised);
}
