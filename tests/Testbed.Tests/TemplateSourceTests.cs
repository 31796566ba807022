using Ocf.Testing;
using Sample.Counter;

namespace Ocf.Tests;

/// <summary>What needs no packages. <c>TemplateTests</c> installs and builds the templates before a release.</summary>
public sealed class TemplateSourceTests
{
    [Theory, InlineData("Counter"), InlineData("Worker")]
    public void A_template_asks_for_the_packages_of_this_version(string name) => Assert.Contains(
        $"\"Ocf.Testing\" Version=\"{typeof(ClusterTest).Assembly.GetName().Version?.ToString(3)}\"",
        File.ReadAllText($"{ProgramRun.Root}/samples/{name}/Sample.{name}.csproj"));

    [Fact]
    public void The_counter_holds_in_the_scenario_of_its_own_test()
    {
        var scenario = File.ReadAllText($"{ProgramRun.Root}/samples/Counter/CounterTests.cs").Split("\"\"\"")[1];
        Assert.Contains("seeds: 1..1000", scenario);
        new ClusterTest(new CounterPlugin()).Run(scenario.Replace("seeds: 1..1000", "seeds: 1..10"));
    }
}
