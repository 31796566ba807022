using System.Globalization;
using Ocf.Client;
using Ocf.TestbedCli;

namespace Ocf.Tests.Soak;

/// <summary>The machines of <c>Lab/database-soak.sh</c>, with the packaged programs.</summary>
internal sealed class SoakLab : IDisposable
{
    private const string Answer = "== ";

    private readonly TestProcess _script;
    private readonly Cluster _firstNode;

    public SoakLab()
    {
        Folder = Installed.NewFolder();
        _firstNode = new($"{Folder}/n1/socket");
        var command = $"""
            umask 022
            exec unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
                '{Installed.Beside("../Lab/database-soak.sh")}' '{Installed.Prefix}/bin/ocf' {Folder} \
                {Directory.GetDirectories("/usr/lib/postgresql").Max()}/bin
            """;
        _script = new("lab", [], command) { Limit = TimeSpan.FromMinutes(20) };
    }

    public string Folder { get; }

    /// <summary>The ancestor of all processes of the lab.</summary>
    public int ProcessId => _script.Id;

    /// <summary>
    /// Starts the nodes with the state of an old cluster. Its bounded histories are full, which would otherwise take
    /// longer than the soak, and look like a leak meanwhile.
    /// </summary>
    public void Start()
    {
        var dotnetClient = ConsumerProject.Command;
        Run("prepare");
        string[] nodes = ["n1", "n2", "n3"];
        AgedState.Restore(
            $"{Folder}/kept.yaml",
            nodes.Select(node => (node, $"{Folder}/{node}/etc/ocf/cluster.yaml", $"{Folder}/{node}/data")));
        Run($"start '{Directory.GetFiles(Installed.Packages, "*.whl").Single()}' {dotnetClient}");
    }

    /// <summary>Runs a line in the script. If it fails, the lab ends and so does the test.</summary>
    /// <returns>The exit code of the command that <c>type_at</c> has run, and otherwise zero.</returns>
    public int Run(string line)
    {
        _script.WriteLine(line);
        var answer = _script.AwaitLine(each => each.StartsWith(Answer, StringComparison.Ordinal), $"the end of {line}");
        return int.Parse(answer[Answer.Length..], CultureInfo.InvariantCulture);
    }

    public Task<ClusterStatus> GetStatusAsync() => _firstNode.GetStatusAsync();

    /// <summary>Says how often each kind of client was served.</summary>
    public string DescribeService()
    {
        var rows = Directory.GetFiles(Folder, "acknowledged-*").Sum(file => File.ReadLines(file).Count());
        var rounds =
            from file in Directory.GetFiles(Folder, "served-*").Order()
            select $"{Path.GetFileName(file)["served-".Length..]} {File.ReadLines(file).Count()}";
        return $"PostgreSQL acknowledged {rows} rows. Rounds of the clients: {string.Join(", ", rounds)}.";
    }

    /// <summary>The script ends with its input, and the kernel then ends all that runs in the lab.</summary>
    public void Dispose()
    {
        _script.CloseInput();
        _script.AwaitExit();
    }
}
