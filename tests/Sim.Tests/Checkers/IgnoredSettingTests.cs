using Ocf.Configuration;
using Ocf.Plugins;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>
/// A setting that the product could ignore without a failing test is not tested. So the nodes get the cluster of a
/// scenario without one setting, while the checkers and claims still judge by the whole file.
/// </summary>
public sealed class IgnoredSettingTests
{
    /// <summary>
    /// These change nothing that a scenario can see. The tests of the agent runner, <c>MonitorTests</c> and
    /// <c>HealthReportTests</c> show them.
    /// </summary>
    private static readonly string[] Unseen =
        ["process user", "process cgroup", "watch jitter", "watch heartbeat-warning"];

    private static readonly Lazy<Scenario[]> Scenarios = new(() =>
    [
        .. from folder in (string[])["constraints", "resources", "fencing", "quorum"]
        let root = ScenarioFilesTests.RootOf(AppContext.BaseDirectory)
        from path in Directory.GetFiles(Path.Combine(root, "scenarios", folder), "*.yaml").Order()
        let text = File.ReadAllText(path)
        where !((string[])["drawn:", "chaos:", "reconfigure:", "edit:"]).Any(text.Contains)
        let scenario = ScenarioReader.Read(File.ReadAllBytes(path), path).Value
        where scenario is { Outcome: Outcome.Pass }
        select scenario,
    ]);

    public static TheoryData<string> Names => [.. IgnoredSettings.All.Keys.Except(Unseen)];

    [Theory, Slow, MemberData(nameof(Names))]
    public void Some_scenario_fails_if_the_nodes_ignore_it(string name)
    {
        var drop = IgnoredSettings.All[name];
        var options = new RunOptions { BuildStack = (file, self) => Composition.Build(drop(file), self) };

        var failing = Scenarios.Value.FirstOrDefault(each =>
            Differ(each.Cluster, drop(each.Cluster))
            && ScenarioRunner.Run(each, 1, options) is { Verdict: Verdict.Failed, Bug: "" }
            && ScenarioRunner.Run(each, 1).Verdict == Verdict.Held);

        Assert.True(failing is not null, $"no scenario notices that '{name}' is ignored");
    }

    private static bool Differ(ClusterConfiguration one, ClusterConfiguration other) =>
        SettingList.Of(one).Hash != SettingList.Of(other).Hash || !one.Orders.SequenceEqual(other.Orders)
        || !one.Colocations.SequenceEqual(other.Colocations);
}
