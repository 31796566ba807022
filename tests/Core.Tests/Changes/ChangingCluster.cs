using System.Text;
using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Tests.Groups;

namespace Ocf.Tests;

/// <summary>A <see cref="MiniCluster"/> with fencing whose nodes have cluster files. A file is a name.</summary>
internal sealed class ChangingCluster
{
    private readonly List<ParsedFile> _files = [];

    public ChangingCluster(ClusterConfiguration first, int level = ProtocolLevel.Newest)
    {
        Files = [.. first.Nodes.Select(_ => first)];
        Cluster = new MiniCluster(first) { ConfigurationOf = node => Files[node.Index] };
        foreach (var node in Cluster.Nodes)
            (node.ClusterFile, node.Speaks) = (call => Answer(node, call), new LevelRange(1, level));
        Cluster.BootAll().RunSeconds(5);
    }

    public MiniCluster Cluster { get; }

    /// <summary>By node: what it boots with.</summary>
    public ClusterConfiguration[] Files { get; }

    public IEnumerable<int> Revisions => Files.Select(file => (int)file.Agreed.Number);

    /// <summary>Answers in the place of a healthy machine, unless it returns null.</summary>
    public Func<int, ConfigurationCall, Reply?> Fault { get; set; } = (_, _) => null;

    public static ClusterConfiguration WithVotes(params int[] votes) => TestConfiguration.Of(votes.Length, new()) with
    {
        Nodes = [.. votes.Select((each, i) => new NodeConfiguration($"n{i}", each))],
        Properties = ClusterProperties.Default,
    };

    public ParsedFile Write(ClusterConfiguration cluster, int length = 0)
    {
        var text = $"{_files.Count:D4}".PadRight(length, (char)('a' + _files.Count % 26));
        _files.Add(new NamedFile(new Payload(Encoding.ASCII.GetBytes(text)), text, cluster));
        return _files[^1];
    }

    public ChangeConfiguration Request(ClusterConfiguration next, ulong? expected = null, int length = 0) =>
        new(Write(next, length).Content, expected, TimeSpan.FromSeconds(5));

    public TestClient Begin(ClientRequest request, int node = 0)
    {
        var client = new TestClient(Cluster, node);
        client.Begin(request);
        return client;
    }

    public ChangeDecided Decide(ChangeConfiguration request, int node = 0)
    {
        var client = Begin(request, node);
        for (var i = 0; i < 10 && client.Told.Length == 0; i++) Cluster.RunSeconds(1);
        return Assert.IsType<ChangeDecided>(Assert.Single(client.Told));
    }

    public IEnumerable<string> WarningsOf(int node) =>
        Cluster.Nodes[node].Stack?.Of<Reconfiguration>().GetFindingTexts() ?? [];

    private Reply Answer(MiniNode node, ConfigurationCall call)
    {
        var index = node.Id.Index;
        if (Fault(index, call) is { } fault) return fault;
        if (call is InstallRevision install)
        {
            Assert.True(install.IsLive);
            Files[index] = install.Next with { Agreed = install.Next.Agreed with { IsNew = false } };
            node.Raise(new Reconfigured(install.Next, 0));
        }

        return call switch
        {
            ParseFile parse => Parsed(_files.Find(file => file.Content == parse.Content)),
            ParseRevision parse => Parsed(_files.Find(file => file.Text == parse.Revision.Text)),
            ReadStartFile => Parsed(_files.Find(file => file.Text == Files[index].Agreed.Text) ?? Write(Files[index])),
            InspectChange => new ChangeInspected(call.Id, [], NodeSet.Empty),
            TryFile trial => new FileTried(call.Id, _files.Exists(file => file.Text == trial.Text) ? "" : "damaged"),
            PrepareRevision => new RevisionPrepared(call.Id),
            KeepEvidence => new EvidenceKept(call.Id),
            _ => new RevisionInstalled(call.Id),
        };

        FileParsed Parsed(ParsedFile? file) => new(call.Id, file, file is null ? ["no cluster file"] : []);
    }

    private sealed record NamedFile(Payload Content, string Text, ClusterConfiguration Cluster)
        : ParsedFile(Content, Text, Cluster);
}
