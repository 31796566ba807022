using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// Plays the clients of workloads on the local sockets of real nodes. All run on the lab's thread, so the checkers see
/// each request before the node does, and each answer after the node gave it.
/// </summary>
internal sealed class LabClients(LabCluster lab) : IClientStage, IDisposable
{
    private readonly List<LabLink> _links = [];
    private ulong _sessions;

    public List<RaisedEvent> Talk { get; } = [];

    public SortedDictionary<string, List<EntryHolder>> Holders { get; } = new(StringComparer.Ordinal);

    /// <summary>The first thing that a client was told and that is not so, in a sentence.</summary>
    public string? Offence { get; private set; }

    public ClusterConfiguration Cluster => lab.Cluster;

    public long Now => lab.Loop.Now.Ticks;

    public IChoices Choices => lab.Choices;

    public void Wake(long delay, IWorker worker) => lab.Loop.After(new TimeSpan(delay), worker.GoOn);

    public NodeId? DrawRunning(Dice dice)
    {
        LabNode[] running =
            [.. lab.Nodes.Where(node => Cluster.MemberNodes.Contains(node.Id) && lab.Truth.IsListening(node.Id))];
        return running.Length == 0 ? null : dice.OneOf(running).Id;
    }

    public IClientLink Connect(NodeId node, IClient client)
    {
        var link = new LabLink(lab[node], ++_sessions, client, Blame);
        link.Open();
        _links.Add(link);
        return link;
    }

    public void Note(NodeId node, ProgramTalked talked) => Talk.Add(new RaisedEvent(node, talked));

    public List<EntryHolder> HoldersOf(string key)
    {
        if (!Holders.TryGetValue(key, out var holders)) Holders.Add(key, holders = []);
        return holders;
    }

    public void Blame(string offence) => Offence ??= offence;

    /// <summary>A real run has no trace.</summary>
    public void Trace(string line)
    {
    }

    /// <summary>
    /// Tells all clients what has come; false if nothing has. It reads until no socket has more, or a leader could
    /// seem to overlap the one before, whose node had told it of its end in time.
    /// </summary>
    public bool Check()
    {
        var rounds = 0;
        while (_links.ToArray().Count(link => link.Check()) > 0) rounds++;
        _links.RemoveAll(link => link.IsClosed);
        return rounds > 0;
    }

    public void Dispose()
    {
        foreach (var link in _links) link.Close();
    }
}
