using System.Text.RegularExpressions;
using Ocf.Cli;
using Ocf.StandIns;

namespace Ocf.Tests;

/// <summary>Each call of Pacemaker's tools in the text of Debian's agents. The agents themselves do not run.</summary>
[Needs(Need.ResourceAgents, Need.ReplicationAgents)]
[Slow]
public sealed class DebianCallTests(ITestOutputHelper output) : IDisposable
{
    private const string Variable = $"{AgentSourceScanner.UnknownText}|^node$";

    private readonly StandInNode _node = new();

    public void Dispose() => _node.Dispose();

    [Fact]
    public async Task Each_call_runs_on_a_node_except_those_that_the_manual_lists()
    {
        await _node.StartAsync();
        var (cib, failures, count) = (await _node.SaveCibAsync("cib.xml"), new SortedSet<string>(), 0);
        // No ban or failure among the calls is to start an agent.
        await Shell.OutputAsync($"ocf resource unmanage db --socket {_node.Socket}");
        foreach (var path in Directory.GetDirectories("/usr/lib/ocf/resource.d").SelectMany(Directory.GetFiles)
            .Concat(Directory.GetFiles("/usr/lib/drbd", "*-fence-peer*.sh")).Order())
        {
            var (name, calls) = (Path.GetFileName(path), AgentSourceScanner.FindCalls(path));
            var plain = Regex.Count(File.ReadAllText(path), @"(?m)^\s*(\S+/)?(crm_\w+|cibadmin|attrd_updater) -");
            if (calls.Count < plain) failures.Add($"{name}: only {calls.Count} of {plain} calls were found");
            foreach (var call in calls)
            {
                var words = call.FindUnsupportedPart() is null ? Fill(call, cib) : [call.Tool, .. call.Words];
                var (code, _) = await _node.RunAsync(words, input: "<diff format='2'/>");
                output.WriteLine($"{++count} {name}: {string.Join(' ', words)}: {code}");
                if (code == UnsupportedCall.ExitCode) failures.Add($"{name}: {call.FindUnsupportedPart()}");
                else if (!IsAnswer(words, code)) failures.Add($"{name}: {string.Join(' ', words)}: {code}");
            }
        }

        Assert.Equal(
            [
                "ClusterMon: crm_mon -p", "azure-events-az: crm_resource --list-operations",
                "azure-events-az: crm_simulate", "azure-events: crm_resource --list-operations",
                "azure-events: crm_simulate", "controld: stonith_admin -H",
            ],
            failures.Order(StringComparer.Ordinal));
        Assert.InRange(count, 300, 1000);
    }

    [Fact]
    public async Task The_doctor_warns_of_an_unsupported_call_before_any_start()
    {
        var file = _node.Folder.At("cluster.yaml");
        await File.WriteAllTextAsync(file, """
            name: c
            key-file: key
            nodes: {n1: {address: 127.44.3.1}}
            properties: {fencing-enabled: false}
            resources:
              - {id: page, agent: "ocf:heartbeat:ClusterMon"}
              - {id: queue, agent: "ocf:heartbeat:rabbitmq-cluster"}
            """);
        var lines = (await Shell.OutputAsync($"ocf doctor {file}")).Split('\n');
        Assert.Contains("ClusterMon calls 'crm_mon -p'", Assert.Single(lines, each => each.Contains("[unsupported")));
    }

    /// <summary>An attribute may be absent and a constraint present, and this cluster has no fence device.</summary>
    private static bool IsAnswer(string[] words, int code) => code switch
    {
        ExitCode.Success => true,
        ExitCode.NoSuchObject => !new ToolCall(words[0], words[1..]).Has("update"),
        ExitCode.Exists => words.Contains("-C"),
        _ => code == ExitCode.Unsatisfied && (words.Contains("terminate") || words[0] == "stonith_admin"),
    };

    /// <summary>Gives each variable a value that suits its option.</summary>
    private static string[] Fill(SourceCall source, string cib)
    {
        // "node" is a variable of the agents in Python.
        string[] words = [.. source.Words.Select((word, i) => Regex.Replace(word, Variable, $"<{i}>"))];
        var call = new ToolCall(source.Tool, words);
        (string Option, string Value)[] values =
        [
            ("node", "n1"), ("status", "n1"), ("fence", "n2"), ("resource", "db"), ("delay", "0"), ("timeout", "100"),
            ("reboot", "n1"), ("xpath", "//node"), ("xml-text", StandInNode.Ban), ("original", cib),
            ("new", cib),
        ];
        foreach (var (option, value) in values)
            if (call[option] is { } given && given.Contains('<'))
                words = [.. words.Select(word => word.Replace(given, value))];
        // These variables hold the option that says what to do.
        string[] command = call.Operands.Count == 0 ? [] : source.Tool switch
        {
            "crm_mon" => ["--output-as=xml"],
            "cibadmin" => ["--modify", "--allow-create"],
            _ => [],
        };
        var options = words.Where(word => !(word.Contains('<') && call.Operands.Contains(word)));
        return [source.Tool, .. command, .. options.Select(word => Regex.Replace(word, @"<\d+>", "1"))];
    }
}
