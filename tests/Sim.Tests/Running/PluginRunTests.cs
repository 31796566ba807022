using System.Diagnostics;
using System.Runtime.CompilerServices;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>A scenario whose cluster runs a component from an assembly or a shared object.</summary>
public sealed class PluginRunTests
{
    [Fact]
    public void A_partition_that_is_not_whole_has_no_quorum_where_a_plugin_says_so()
    {
        using var plugins = new SamplePlugins();
        var scenario = ScenarioTexts.Read($$$"""
            ocf: 1
            name: unanimous
            cluster:
              nodes: [n1, n2, n3]
              plugins: {folder: "{{{plugins.Folder}}}"}
              components: {quorum: unanimous}
              fencing: [{id: pdu, agent: "sim:power-switch"}]
            steps:
              - {at: 20s, id: cut, power-off: n3}
              - {at: 40s, stop: {}}
            expect:
              invariants: [no-split-brain]
              always:
                - {that: "quorate(n1)", from: 10s, until: cut}
                - {that: "not quorate(n1)", from: 30s}
            """);
        Assert.Equal(Verdict.Held, ScenarioRunner.Run(scenario, 1).Verdict);
    }

    [Fact]
    [Needs(Need.Compiler)]
    public void A_rule_in_C_decides_an_even_split()
    {
        using var plugins = new SamplePlugins();
        var build = $"""
            cd '{Tree()}' && umask 022 && cc -shared -fPIC -Isrc/Native/include samples/c/plugin/storage-side.c \
                -o '{plugins.Folder}/quorum/storage-side.so'
            """;
        using (var compiler = Process.Start("sh", ["-c", build])) compiler.WaitForExit();
        var text = File.ReadAllText(Path.Combine(Tree(), "samples/c/plugin/split.yaml"));
        var scenario = ScenarioTexts.Read(text.Replace("/usr/local/lib/ocf/plugins", plugins.Folder));
        Assert.Equal(Verdict.Held, ScenarioRunner.Run(scenario, 1).Verdict);
    }

    private static string Tree([CallerFilePath] string here = "") => Path.GetFullPath($"{here}/../../../..");
}
