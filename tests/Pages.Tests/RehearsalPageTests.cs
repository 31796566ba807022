using Ocf.Cli;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>The page of a rehearsal, in a real browser.</summary>
[Needs(Need.Chromium), Slow]
public sealed class RehearsalPageTests(Browser browser)
{
    private const string Cluster = """
        name: a
        key-file: k
        nodes: {n1: {address: 10.0.0.1}, n2: {address: 10.0.0.2}, n3: {address: 10.0.0.3}}
        fencing: [{id: watchdog, agent: fence_watchdog, timeout: 12s}]
        resources:
          - {id: topology, agent: "ocf:suse:SAPHanaTopology", clone: {clone-max: 3}}
          - {id: db, agent: "ocf:heartbeat:Dummy"}
          - {id: mail, agent: "ocf:heartbeat:MailTo", monitor: 0s}
        """;

    private const string CutLabels = """
        [...document.querySelectorAll('.chart i')].filter(band => {
          const text = new Range();
          text.selectNodeContents(band);
          const [label, box] = [text.getBoundingClientRect(), band.getBoundingClientRect()];
          return label.top < box.bottom && label.right > box.right;
        }).length
        """;

    [Fact]
    public async Task It_begins_with_a_table_whose_cells_lead_to_charts_with_whole_labels()
    {
        var (folder, progress) = (browser.PlaceOf("rehearsal"), new StringWriter());
        await CommandLine.RunAsync(
            ["rehearse", "-", "--seeds", "1", "--results", folder, "--timelines", "1"],
            new Terminal(TextWriter.Null, progress)
            {
                Input = new StringReader(Cluster), Testbed = new TestbedCommands(),
            });
        Assert.Contains("drawing the worst runs", $"{progress}");
        await using var window = await browser.Open(Path.Combine(folder, "index.html"), script: false);
        // Both helpers would be folded, but no other service shows the failure of mail.
        var heads = await window.Page.Locator("h1 + p + div thead th").AllInnerTextsAsync();
        Assert.Equal(["Worst downtime when", "db", "mail"], heads);
        Assert.Equal("1 auxiliary resource: topology", await window.Text(".wide + .fold"));
        Assert.False(await window.Page.Locator("#db-power").IsVisibleAsync());
        await window.Page.Locator("[href='#db-power']").PressAsync("Enter");
        await window.Sees("#db-power .legend");
        foreach (var width in (int[])[1280, 380])
        {
            await window.Page.SetViewportSizeAsync(width, 800);
            Assert.Equal(0, await window.Ask<int>(CutLabels));
            Assert.Equal(width, await window.Ask<int>("document.documentElement.scrollWidth"));
        }

        var links = await window.Ask<string[]>("[...document.links].map(link => link.href)");
        Assert.Equal(Directory.GetFiles(folder, "*.html").Length - 1, links.Count(link => link.EndsWith(".html")));
        Assert.All(links, link => Assert.True(File.Exists(new Uri(link).LocalPath), link));
        Assert.Empty(window.Complaints);
    }
}
