using Ocf.Cli;
using Ocf.StandIns;

namespace Ocf.Tests;

/// <summary>The node n1 of a cluster whose n2 is down, and the stand-ins as the agent of "db" calls them.</summary>
internal sealed class StandInNode : IDisposable
{
    public const string Ban = "<rsc_location rsc='db-clone' id='f'><rule role='Master' score='-INFINITY' id='r'>"
        + "<expression attribute='#uname' operation='ne' value='n1' id='e'/></rule></rsc_location>";

    private OcfProgram? _node;

    public TemporaryFolder Folder { get; } = new();

    public string Socket => Folder.At("socket");

    /// <summary>With quorum, Debian's agent is promoted by the score that it sets.</summary>
    public async Task StartAsync(bool hasQuorum = true)
    {
        await Shell.OutputAsync($"ocf node keygen {Folder.At("key")}");
        await File.WriteAllTextAsync(Folder.At("cluster.yaml"), $$"""
            name: c
            key-file: key
            nodes:
              n1:
                address: 127.44.3.1
                port: {{FreePort.Take()}}
                votes: {{(hasQuorum ? 3 : 1)}}
                attributes: {site: east}
              n2: {address: 127.44.3.2, port: {{FreePort.Take()}}, votes: 2}
            properties: {fencing-enabled: false, dc-deadtime: 1s}
            resources:
              - id: db
                agent: "ocf:heartbeat:Stateful"
                params: {state: {{Folder.At("state")}} }
                clone: {promotable: true, notify: true}
                watch: {reports: true}
              - {id: vm, agent: "ocf:heartbeat:Dummy", meta: {target-role: Stopped} }
            """);
        _node = new OcfProgram(
            "node", "run", "--config", Folder.At("cluster.yaml"), "--node", "n1", "--data", Folder.At("data"),
            "--socket", Socket);
        await Polling.UntilAsync(
            async () =>
            {
                Assert.False(_node.HasExited, _node.Error);
                await Task.Delay(200);
                return _node.Error.Contains("n1 coordinates")
                    && await RunAsync("crm_resource -r db -W") is (0, var output)
                    && output.Contains("Promoted") == hasQuorum;
            },
            "the node is ready");
    }

    /// <summary>BAN stands for <see cref="Ban"/>.</summary>
    public static string[] WordsOf(string line) => [.. line.Split(' ').Select(word => word == "BAN" ? Ban : word)];

    public Task<(int Code, string Output)> RunAsync(string line) => RunAsync(WordsOf(line));

    public async Task<(int Code, string Output)> RunAsync(string[] words, string? cib = null, string input = "")
    {
        using var output = new StringWriter();
        var terminal = new Terminal(output, TextWriter.Null) { Input = new StringReader(input) };
        var environment = new Dictionary<string, string?>
        {
            ["OCF_SOCKET"] = Socket, ["CIB_file"] = cib, ["OCF_RESOURCE_INSTANCE"] = "db",
            ["OCF_RESKEY_CRM_meta_on_node"] = "n1",
        };
        var code = await new StandInProgram(terminal, environment.GetValueOrDefault).RunAsync(words[0], words[1..]);
        return (code, $"{output}".TrimEnd());
    }

    public async Task<string> SaveCibAsync(string name)
    {
        await File.WriteAllTextAsync(Folder.At(name), (await RunAsync("cibadmin -Q")).Output);
        return Folder.At(name);
    }

    public void Dispose()
    {
        _node?.Dispose();
        Folder.Dispose();
    }
}
