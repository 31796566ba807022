using System.Text;
using Ocf.Charts;
using Ocf.Cli;
using Ocf.Kernel;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>The bands of a run, as text: the state of each node over time.</summary>
public sealed class BandTests
{
    private static readonly TimelineRun Run = LyingSwitch.Run;

    [Fact]
    public async Task The_bands_tell_the_run()
    {
        var text = new StringBuilder();
        foreach (var row in FaultBands.Build(Run)) Report(text, "faults", row.Bands);
        foreach (var row in ClaimBands.Build(Run)) Report(text, row.Title, row.Bands);
        foreach (var (node, bands) in NodeBands.Build(Run).Index())
        {
            var name = Run.Scenario.Cluster.Nodes[node].Name;
            Report(text, name, bands);
            foreach (var resource in Run.Scenario.Cluster.Resources)
                Report(
                    text, $"{name}: {resource.Id}", ResourceBands.Build(Run, resource.Index, new NodeId((byte)node)));
        }

        foreach (var row in PowerBands.Build(Run)) Report(text, "power", row.Bands);
        await Verify(text.ToString());
    }

    [Fact]
    public void A_band_ends_before_the_next_begins() => Assert.All(
        NodeBands.Build(Run),
        bands => Assert.All(bands.Zip(bands.Skip(1)), pair => Assert.Equal(pair.First.Until, pair.Second.From)));

    private static void Report(StringBuilder text, string title, IReadOnlyList<Band> bands)
    {
        text.AppendLine(title);
        foreach (var band in bands)
            text.AppendLine(
                $"  {HumanFormat.RunTime(new TimeSpan(band.From))} to {HumanFormat.RunTime(new TimeSpan(band.Until))} "
                    +
                    $"{band.Style}: {band.Text}");
    }
}
