namespace Ocf.Tests;

/// <summary>Nodes with launchers. Ranks run as <c>nobody</c>, and the group <c>users</c> has <c>use</c>.</summary>
public sealed class MpiCluster : IDisposable
{
    private const string Yaml = """
        access: {use: users}
        resources: [{id: service, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100, n2: 50}}]
        """;

    private readonly Dictionary<int, TestProcess> _launchers = [];
    private readonly Lazy<Cluster> _nodes = new(() => new Cluster(yaml: Yaml));

    public Cluster Nodes => _nodes.Value;

    public TestProcess Launcher(int number) => _launchers[number];

    /// <summary>Starts the launchers that do not run, with things that no rank may inherit. Returns n1.</summary>
    public Machine Ready()
    {
        Nodes.AwaitQuorum();
        foreach (var machine in Nodes.All)
        {
            if (_launchers.GetValueOrDefault(machine.Number) is { HasExited: false }) continue;
            _launchers[machine.Number] = machine.Start(
                "PRIVATE=1 exec setpriv --groups 4 ocf mpi serve --user nobody 7< /etc/passwd");
        }
        foreach (var machine in Nodes.All) Nodes[1].Await($"ocf state get cluster/mpi/launchers/{machine.Name}");
        AwaitNoJob();
        return Nodes[1];
    }

    /// <summary>Starts three ranks from n1. Each leaves a daemon behind, and rank 0 echoes its input.</summary>
    public TestProcess StartIdleJob()
    {
        var job = Ready().Start(
            "ocf mpi run sh -c 'setsid --fork sleep 9999; echo up; cat; exec sleep 8888'");
        for (var i = 0; i < 3; i++) job.AwaitLine(line => line == "up");
        return job;
    }

    /// <summary>No machine has a rank, a child of one or a proxy, and n2 knows no key or group of a job.</summary>
    public void AwaitNoJob()
    {
        foreach (var machine in Nodes.All.Where(each => each.IsOn))
        {
            machine.Await("! pgrep -a -u nobody && ! pgrep -af -- '--prox[y]'");
        }
        Nodes[2].Await("left=$(ocf state list cluster/mpi/jobs/ && ocf group list); ! grep mpi/ <<< $left");
    }

    public void Dispose()
    {
        if (_nodes.IsValueCreated) Nodes.Dispose();
    }
}
