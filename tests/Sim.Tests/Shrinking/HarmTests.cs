using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>A shrunk scenario undoes what the whole one undid.</summary>
public sealed class HarmTests
{
    [Theory]
    [InlineData("jam: n1", "unjam: n1", true)]
    [InlineData("jam: {node: n1, for: 5s}", "unjam: n1", false)]
    [InlineData("jam: n1", "power-on: n1", false)]
    public void A_fault_whose_remedy_is_taken_away_is_a_new_harm(string fault, string remedy, bool isNew)
    {
        // As a plug-in brings it.
        var jam = new VerbKind("jam", VerbFamily.Network, "", (_, _) => null) { Cures = ["unjam"] };
        var whole = File($"steps: [{{{fault}}}, {{{remedy}}}]");
        Assert.Equal(isNew, UnrepairedFaults.HasMoreThan(File($"steps: [{{{fault}}}]"), whole, new VerbList(jam)));
    }

    private static YamlMapping File(string text)
    {
        var source = new SourceText("file", text);
        return Assert.IsType<YamlMapping>(YamlTree.Read(source, new Diagnostics(source)));
    }
}
