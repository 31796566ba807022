using System.IO.Compression;
using System.Text.Json;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>
/// Debian's option parser reads our input for every installed fence agent as it is meant. No agent is run: options and
/// actions come from the manual pages, which are generated from the meta-data, and the parser has no network.
/// </summary>
[Needs(Need.Namespaces, Need.FenceAgents)]
public sealed class DebianOptionParserTests
{
    private static readonly KeyValuePair<string, string>[] Mistakes =
    [
        new("action", "reboot"), new("ACTION", "reboot"), new("option", "reboot"), new("help", "1"),
        new("version", "\"yes\""), new("delay", "0\naction=reboot"), new("retry_on", "1\raction=reboot"),
        new("pcmk_host_argument", "action"), new("pcmk_status_action", "Reboot"), new("pcmk_monitor_action", "off"),
    ];

    [Fact]
    public async Task Each_agent_gets_its_plug_and_an_action_that_it_has()
    {
        var cases = Directory.GetFiles("/usr/sbin", "fence_*").SelectMany(CasesOf).ToList();
        Assert.InRange(cases.DistinctBy(each => each.Agent).Count(), 50, 500);
        using var folder = new TemporaryFolder();
        using var children = new ChildRunner();
        await File.WriteAllTextAsync(folder.At("cases"), JsonSerializer.Serialize(cases));
        var run = await children.RunAsync(new ChildSpec(
            "/usr/bin/unshare", ["--net", "/usr/bin/python3", "-B", Beside.Me("options.py"), folder.At("cases")], [],
            "", TimeSpan.FromMinutes(2), IsUrgent: true) { MaxOutput = 1 << 24 });
        Assert.True(run is { End: ChildEnd.Exited, Code: 0 }, run.Error);
        var results = JsonSerializer.Deserialize<Dictionary<string, string>[]>(run.Output) ?? [];
        Assert.Equal(cases.Count, results.Length);
        foreach (var (sent, read) in cases.Zip(results))
        {
            Assert.Equal(
                (sent.Agent, sent.Action, sent.Plug, ""),
                (sent.Agent, read["--action"], read.GetValueOrDefault("--plug"), read["complaints"]));
            Assert.Equal(sent.Parameters.Contains("disable_timeout"), read.ContainsKey("--disable-timeout"));
            Assert.False(read.ContainsKey("--help") || read.ContainsKey("--version"));
        }
    }

    private static IEnumerable<Case> CasesOf(string path)
    {
        var name = Path.GetFileName(path);
        // Two helpers of Pacemaker, a command for operators and a daemon.
        if (name is "fence_legacy" or "fence_watchdog" or "fence_ack_manual" or "fence_virtd") yield break;
        var abilities = ReadManual(name);
        (string Key, string Value, string? Plug)[] plugs = abilities.Parameters.Contains("plug")
            ? [("quiet", "1", "bob"), ("port", "7", "7"), ("plug", "8", "8"), ("pcmk_host_map", @"BOB=a\ b,3", "a b,3")]
            : [("verbose", "1", null)];
        foreach (var (key, value, plug) in plugs)
        foreach (var action in (PowerAction[])[PowerAction.Off, PowerAction.Check])
        {
            var device = new FencingDevice(
                0, "d", name, NodeSet.FirstNodes(1), [.. Mistakes, new(key, value)], TimeSpan.FromMinutes(1), []);
            var agent = new FenceAgent(device, abilities);
            var word = agent.StepFor(new PowerCall(1, device, default, action, device.Timeout)).Action;
            Assert.True(abilities.Actions.Contains(word), $"{name} has no action {word}");
            Assert.Equal(action == PowerAction.Off, word is "off" or "reboot" or "on");
            yield return new Case(name, abilities.Parameters, agent.InputFor(word, "bob"), word, plug);
        }
    }

    private static FenceAbilities ReadManual(string agent)
    {
        using var page = new StreamReader(
            new GZipStream(File.OpenRead($"/usr/share/man/man8/{agent}.8.gz"), CompressionMode.Decompress));
        var sections = page.ReadToEnd().Split("\n.SH ");
        return new FenceAbilities(Terms("ACTIONS", @"\fB"), Terms("STDIN PARAMETERS", ".B "));

        string[] Terms(string title, string mark) =>
        [
            .. from line in sections.Single(each => each.StartsWith(title)).Split('\n')
               where line.StartsWith(mark)
               select line[mark.Length..].Split(' ')[0],
        ];
    }

    private sealed record Case(
        string Agent, IReadOnlyList<string> Parameters, string Input, string Action, string? Plug);
}
