using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// The Ocf installation on a machine: its cluster file, its protocol levels, and the delivery of inputs to its daemon.
/// </summary>
internal sealed class SimInstallation(World world, NodeId node) : INetwork
{
    /// <summary>The cluster file on the machine: the next start of the daemon reads it.</summary>
    public ClusterConfiguration File
    {
        get;
        set
        {
            field = value;
            StaleFileOnDisk = null;
        }
    } = world.Configuration;

    /// <summary>Whether an operator has deleted the cluster file, so that the daemon cannot start.</summary>
    public bool IsDestroyed { get; set; }

    /// <summary>
    /// The older file that is still on the disk while the daemon runs a revision that it could not write; else null.
    /// </summary>
    public ClusterConfiguration? StaleFileOnDisk { get; set; }

    /// <summary>
    /// Identifies the cluster and generation to which the cluster file belongs (see <see cref="Started.Evidence"/>). It
    /// is stored next to that file, so it outlasts a loss of the data directory.
    /// </summary>
    public Evidence Evidence { get; set; }

    /// <summary>The protocol levels of the installed program: the next start of the daemon runs it.</summary>
    public LevelRange InstalledLevels { get; set; } = world.Options.InitialLevels;

    /// <summary>The protocol levels of the program that was started last.</summary>
    public LevelRange RunningLevels { get; private set; } = world.Options.InitialLevels;

    /// <summary>The protocol level at which the node encodes its messages.</summary>
    public int Level { get; set; } = ProtocolLevel.Newest;

    /// <summary>The nodes outside this machine's cluster file whose packets the daemon accepts.</summary>
    public NodeSet Outsiders { get; set; }

    /// <summary>Whether the daemon also accepts packets from any unknown node that has the cluster key.</summary>
    public bool AcceptsStrangers { get; set; }

    /// <inheritdoc cref="ReachOutsiders.Keys"/>
    public IReadOnlyList<RemovedNodeKey> RetiredKeys { get; set; } = [];

    /// <summary>Resets the state of the previous daemon, and returns the protocol levels of the new one.</summary>
    public LevelRange OnDaemonStarting()
    {
        RetiredKeys = [];
        AcceptsStrangers = false;
        Outsiders = NodeSet.Empty;
        RunningLevels = InstalledLevels;
        return RunningLevels;
    }

    public void Send(NodeSet to, Message message) => world.Network.Send(node, to, message);

    /// <summary>Delivers an input to the host that runs the daemon's components.</summary>
    public void Deliver(NodeHost host, in ScheduledEvent input)
    {
        // The meaning of Number depends on the input. For a message it is the sender's node index, for a timer or a
        // reply it identifies the component, and for Durable it identifies the write.
        var number = (int)input.Number;

        // For speed, match the code before the type: each test for a base class walks the event's class hierarchy.
        switch (input.Code, input.Content)
        {
            // A message from the network is dropped unless the daemon accepts its sender.
            case (NodeInput.Message, Message { Channel: not Channel.Local } message):
                var from = new NodeId((byte)number);
                if (host.Stack.Context.Knows(from) || Outsiders.Contains(from) || AcceptsStrangers)
                    host.OnMessage(from, AsDecodedByThisRelease(message));
                break;
            case (NodeInput.Timer, Alarm timer):
                host.OnAlarm(number, timer);
                break;
            case (NodeInput.Durable, _):
                host.OnDurable(input.Number);
                break;
            case (NodeInput.Reply, Reply reply):
                host.OnReply(number, reply);
                break;
            case (NodeInput.StoreFailed, string reason):
                host.Halt(reason);
                break;
            // Any other message, such as one on the local channel, is delivered without a check of its sender.
            case (_, Message message and not ClientRequest):
                host.OnMessage(new NodeId((byte)number), AsDecodedByThisRelease(message));
                break;
            case (_, Event command):
                host.OnCommand(command);
                break;
            default:
                throw new InvariantViolation($"input {input.Code} of a node has no content");
        }
    }

    /// <summary>If the daemon simulates an older release, returns the message as that release would read it.</summary>
    private Message AsDecodedByThisRelease(Message message) =>
        RunningLevels == LevelRange.Ours ? message : world.Network.DecodeAsOlderRelease(RunningLevels, message);
}
