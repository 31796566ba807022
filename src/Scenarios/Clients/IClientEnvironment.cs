using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>The environment in which a workload's clients run. Both the simulator and the lab implement it.</summary>
internal interface IClientEnvironment
{
    ClusterConfiguration Cluster { get; }

    /// <summary>The current time, in ticks since the run began.</summary>
    long Now { get; }

    /// <summary>The source of the run's random choices, from which each client derives its own stream.</summary>
    IChoices Choices { get; }

    /// <summary>Wakes the worker after a delay in ticks.</summary>
    void ScheduleWake(long delay, ITimerTarget worker);

    /// <summary>Returns a random member whose daemon is running, even if frozen; null if there is none.</summary>
    NodeId? PickRunningNode(RandomSource random);

    IClientConnection Connect(NodeId node, IClient client);

    /// <summary>
    /// Reports a client's request or answer to the checkers. A null message reports that the client has ended.
    /// </summary>
    void RecordExchange(NodeId node, ProgramTalked exchange);

    /// <summary>
    /// Returns the clients that hold an exclusive entry. The caller updates the list, and the checkers read it.
    /// </summary>
    List<EntryHolder> HoldersOf(string key);

    /// <summary>Reports that a client has received a wrong answer.</summary>
    void ReportWrongAnswer(string description);

    /// <summary>Adds a line to the trace of the run, where the world has one.</summary>
    void Trace(string line);
}

/// <summary>The connection of one client to its node.</summary>
internal interface IClientConnection
{
    /// <summary>The session number, which is unique among the connections to one incarnation of a node.</summary>
    ulong Session { get; }

    /// <summary>Sends a request to the node.</summary>
    /// <param name="call">The number that identifies the request on this connection.</param>
    /// <param name="request">The request.</param>
    /// <param name="delay">How long a simulated request travels, in ticks. A real one takes its own time.</param>
    void Send(ulong call, ClientRequest request, long delay = 0);

    /// <summary>Ends a call, because the client wants no more answers to it or is about to die.</summary>
    void EndCall(ulong call, bool hasDied = false);

    /// <summary>Closes the connection. The client receives nothing more.</summary>
    void Close();
}

/// <summary>A client on a node.</summary>
internal interface IClient
{
    void OnAnswer(ClientAnswer answer, bool isLast);

    /// <summary>Called when the client's connection has ended, so that it will receive nothing more.</summary>
    void OnEnded();
}

/// <summary>The target of a timer: its workload wakes it after a simulated period of work.</summary>
internal interface ITimerTarget
{
    void OnWake();
}

/// <summary>A client that is driven by timers as well as by answers.</summary>
internal interface ITimedClient : IClient, ITimerTarget;
