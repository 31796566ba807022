using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// Runs the workloads' clients against the local sockets of real nodes. All run on the lab's thread, so the checkers
/// see each request before the node does, and each answer after the node has sent it.
/// </summary>
internal sealed class LabClients(LabCluster lab) : IClientEnvironment, IDisposable
{
    private readonly List<LabLink> _links = [];
    private ulong _lastSession;

    /// <summary>The clients' requests and answers, as events for the record of the run.</summary>
    public List<RaisedEvent> ClientEvents { get; } = [];

    /// <summary>By key: the clients that hold that entry, as the workloads record them.</summary>
    public SortedDictionary<string, List<EntryHolder>> Holders { get; } = new(StringComparer.Ordinal);

    /// <summary>Describes the first incorrect answer that a client received, or is null if there was none.</summary>
    public string? FirstWrongAnswer { get; private set; }

    public ClusterConfiguration Cluster => lab.Cluster;

    public long Now => lab.Loop.Now.Ticks;

    public IChoices Choices => lab.Choices;

    public void ScheduleWake(long delay, ITimerTarget worker) => lab.Loop.After(new TimeSpan(delay), worker.OnWake);

    public NodeId? PickRunningNode(RandomSource random)
    {
        LabNode[] running =
            [.. lab.Nodes.Where(node => Cluster.MemberNodes.Contains(node.Id) && lab.Truth.IsListening(node.Id))];
        return running.Length == 0 ? null : random.OneOf(running).Id;
    }

    public IClientConnection Connect(NodeId node, IClient client)
    {
        var link = new LabLink(lab[node], ++_lastSession, client, ReportWrongAnswer);
        link.Open();
        _links.Add(link);
        return link;
    }

    public void RecordExchange(NodeId node, ProgramTalked exchange) =>
        ClientEvents.Add(new RaisedEvent(node, exchange));

    public List<EntryHolder> HoldersOf(string key)
    {
        if (Holders.TryGetValue(key, out var holders)) return holders;
        holders = [];
        Holders.Add(key, holders);
        return holders;
    }

    public void ReportWrongAnswer(string description) => FirstWrongAnswer ??= description;

    /// <summary>A real run has no trace.</summary>
    public void Trace(string line)
    {
    }

    /// <summary>
    /// Delivers all pending answers to the clients, and returns false if there were none. It reads until every socket
    /// is drained. Otherwise a client could learn that it leads while the previous leader's notice of its loss is still
    /// unread, and the checkers would wrongly see two leaders.
    /// </summary>
    public bool DeliverAnswers()
    {
        var rounds = 0;
        // Count() polls every link, where Any() would stop early. Poll a copy, because a client may connect meanwhile.
        while (_links.ToArray().Count(link => link.DeliverAnswers()) > 0) rounds++;
        _links.RemoveAll(link => link.IsClosed);
        return rounds > 0;
    }

    public void Dispose()
    {
        foreach (var link in _links) link.Close();
    }
}
