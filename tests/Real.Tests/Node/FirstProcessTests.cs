namespace Ocf.Tests;

/// <summary>
/// A node in a container is often process 1 there. On a terminal the runtime then collects every child that ends, in a
/// race with the node.
/// </summary>
[Needs(Need.Namespaces)]
public sealed class FirstProcessTests : IDisposable
{
    private const int Resources = 30;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_node_that_is_process_1_on_a_terminal_hears_the_true_answers_of_its_agents()
    {
        _folder.Script("ocf/resource.d/test/still", """
            case $1 in
                monitor) [ -e "$OCF_RESKEY_state" ] || exit 7 ;;
                start) touch "$OCF_RESKEY_state" ;;
                stop) rm -f "$OCF_RESKEY_state" ;;
            esac
            """);
        string[] states = [.. Enumerable.Range(0, Resources).Select(i => _folder.At($"state-{i}"))];
        var resources = states.Select((state, i) =>
            $"  - {{id: r{i}, agent: \"ocf:test:still\", params: {{state: \"{state}\"}}}}\n");
        var id = Environment.ProcessId;
        await File.WriteAllTextAsync(_folder.At("cluster.yaml"), $$"""
            name: alone
            key-file: key
            nodes:
              only: {address: 127.54.{{id / 250 % 250}}.{{id % 250 + 1}}}
            properties: {fencing-enabled: false}
            resources:
            {{string.Concat(resources)}}
            """);
        using var made = await OcfProgram.RunAsync(90, "node", "keygen", _folder.At("key"));
        var program = Path.Combine(AppContext.BaseDirectory, "ocf");
        using var node = new OcfProgram(
            "/usr/bin/script", new DirectoryInfo(_folder.Path), "--quiet", "--command",
            $"unshare --pid --fork --kill-child --mount-proc {program} node run --config cluster.yaml --node only "
            + "--data data --socket control.sock --agents ocf",
            "/dev/null");
        await Polling.UntilAsync(
            () => node.HasExited || states.All(File.Exists), "each resource is found stopped, and is started");
        Assert.False(node.HasExited, node.ToString());
    }
}
