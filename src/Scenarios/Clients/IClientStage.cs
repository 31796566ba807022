using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>What the clients of a workload need of a world. The simulator and the lab both are one.</summary>
internal interface IClientStage
{
    ClusterConfiguration Cluster { get; }

    /// <summary>In ticks since the run began.</summary>
    long Now { get; }

    IChoices Choices { get; }

    void Wake(long delay, IWorker worker);

    /// <summary>A member whose daemon runs, frozen or not; null if there is none.</summary>
    NodeId? DrawRunning(Dice dice);

    IClientLink Connect(NodeId node, IClient client);

    /// <summary>Tells the checkers what a client has asked or was told.</summary>
    void Note(NodeId node, ProgramTalked talked);

    /// <summary>The clients that hold an exclusive entry. The caller changes them, and the checkers look.</summary>
    List<EntryHolder> HoldersOf(string key);

    /// <summary>A client was told something that is not so.</summary>
    void Blame(string offence);

    /// <summary>Adds a line to the trace of the run, where the world has one.</summary>
    void Trace(string line);
}

/// <summary>The connection of one client to its node.</summary>
internal interface IClientLink
{
    /// <summary>No two connections to one incarnation of a node have the same.</summary>
    ulong Session { get; }

    /// <param name="delay">How long a simulated request travels, in ticks. A real one takes its own time.</param>
    void Ask(ulong call, ClientRequest request, long delay = 0);

    /// <summary>The client wants no more answers to that call, or is about to die with it.</summary>
    void End(ulong call, bool hasDied = false);

    /// <summary>The client is told nothing more.</summary>
    void Close();
}

/// <summary>A client on a node.</summary>
internal interface IClient
{
    void Told(ClientAnswer answer, bool isLast);

    /// <summary>Its connection has ended: it will hear nothing more.</summary>
    void Ended();
}

/// <summary>What its workload wakes when it has worked for a while.</summary>
internal interface IWorker
{
    void GoOn();
}

/// <summary>A client that works between its answers.</summary>
internal interface IWorkingClient : IClient, IWorker;
