using Microsoft.AspNetCore.Http;
using Ocf.Monitor;
using Ocf.Monitoring;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>The monitor's page in a real browser, under the server's content security policy.</summary>
[Slow, Needs(Need.Chromium)]
public sealed class LivePageTests(Browser browser)
{
    private const string Markup = "\"'></title><img src=x onerror=alert(1)>&amp;";
    private const string Live = "[data-stale=false] [data-health=ok]";
    private const string Stale = "[data-stale=true] [data-health=unknown]";
    private const string Rows = "document.querySelectorAll('[data-resource]').length";

    private static readonly Snapshot Healthy = Samples.Snapshot();

    [Fact]
    public async Task A_failover_appears_with_its_duration_on_a_timeline()
    {
        await using var site = new MonitorSite(Healthy);
        await using var window = await site.OpenAsync(browser);
        Assert.Contains("Yes, if any one node fails", await window.Text("#survival"));
        site.Observer.Snapshot = Healthy.Losing("node2").At(13);
        await window.Sees("[data-health=critical]");
        await window.Sees("[data-node=node2][data-condition=unclean]:first-child");
        var recovered = Healthy.Losing("node2", isUnclean: false).Placing("res2", "node3");
        site.Observer.Snapshot = recovered.At(15);
        await window.Sees("[data-resource=res2][data-runs-on=node3]");
        Assert.Matches(@"12:00:10 res2: node2 was lost\s+down for 5 s", await window.Text("[data-failover] summary"));
        Assert.Equal(3 / 5d, await Width(".silent") / await Width(".outage"), 0.01);
        Assert.Empty(window.Complaints);
        Assert.All(window.Requests.ToArray(), address => Assert.StartsWith(site.Address, address));

        Task<double> Width(string band) => window.Ask<double>($"document.querySelector('{band}').offsetWidth");
    }

    [Fact]
    public async Task The_cause_of_a_large_failover_stays_in_sight()
    {
        await using var site = new MonitorSite(Healthy);
        site.Observer.Add(Samples.Change(ChangeKind.NodeLeft) with { Text = "node2 is lost" });
        foreach (var action in "demote stop migrate_to migrate_from start promote".Split(' '))
            for (var i = 0; i < 300; i++)
                site.Observer.Add(Samples.Change(ChangeKind.ActionOrdered, "node3", $"res{i}{Markup}", action));
        await using var window = await site.OpenAsync(browser);
        await window.Page.ClickAsync("#events li:has-text('promote') summary:has-text('298 similar events')");
        site.Observer.Add(Samples.Change(ChangeKind.ActionOrdered, "node3", "last", "promote"));
        await window.Sees("#events [open] > summary:has-text('299 similar events')");
        Assert.Contains("node2 is lost", await window.Text("#events"));
        Assert.Contains($"res290{Markup} promote", await window.Text("#events"));
    }

    [Fact]
    public async Task A_row_gives_only_the_reasons_that_set_it_apart()
    {
        var placed = Healthy.Ordering(1, "start", "res2", "node2", "no free node has a better score; node1 is locked")
            .Ordering(1, "start", "res3", "node3", "an operator moved it there");
        await using var site =
            new MonitorSite(
                placed with { Reasons = SnapshotReader.ExplainPlacements(placed.Status, [.. placed.Actions]) });
        await using var window = await site.OpenAsync(browser);
        Assert.Equal(
            ["", "when placed on node2: node1 is locked", "when placed on node3: an operator moved it there"],
            await window.Page.Locator("[data-resource] .why").AllInnerTextsAsync());
        await window.Page.ClickAsync("[data-resource=res1] summary");
        await window.Sees("[data-resource=res1] .log:has-text('no free node has a better score')");
    }

    [Fact]
    public async Task Markup_in_names_and_messages_stays_text()
    {
        await using var site = new MonitorSite(WithMarkup(ResourceState.Started));
        site.Observer.Add(Samples.Change(ChangeKind.AttributeChanged) with { Text = "secret", Value = "secret" });
        site.Observer.Add(Samples.Change(ChangeKind.NodeLeft, Markup));
        await using var window = await site.OpenAsync(browser);
        site.Observer.Snapshot = WithMarkup(ResourceState.Failed).At(5);
        await window.Page.ClickAsync("[data-resource] summary");
        await window.Sees(".places b");
        await window.Sees(".chart");
        foreach (var part in "h1 #findings #nodes .failure .places #survival .chart #fencing #events".Split(' '))
            Assert.Contains(Markup, await window.Text(part));
        await window.Page.FillAsync("#filter", Markup);
        site.Observer.Snapshot = site.Observer.Snapshot with { Problem = Markup };
        await window.Sees("#problem:has-text('onerror')");
        Assert.Equal(0, await window.Page.Locator("img, [onerror]").CountAsync());
        await window.Page.ReloadAsync();
        Assert.Equal(Markup, await window.Page.InputValueAsync("#filter"));
        Assert.Equal(0, await window.Page.Locator("img, [onerror]").CountAsync());
        Assert.DoesNotContain("secret", await window.Page.ContentAsync());
        Assert.Empty(window.Complaints);
    }

    [Fact]
    public async Task A_silent_node_is_marked_with_the_age_until_it_answers()
    {
        await using var site = new MonitorSite(Snapshot.None);
        await using var window = await site.OpenAsync(browser);
        Assert.Contains("NO DATA", await window.Text("#stale"));
        site.Observer.Snapshot = Healthy with { Problem = "the node is frozen", Age = TimeSpan.FromHours(3) };
        await window.Sees("#stale:has-text('Stale data 3 h'):has-text('the node is frozen')");
        await window.Sees(Stale);
        Assert.Equal("STALE: sample", await window.Page.TitleAsync());
        site.Observer.Snapshot = Healthy;
        await window.Sees(Live);
    }

    [Fact]
    public async Task A_frozen_or_absent_monitor_is_marked_until_it_is_back()
    {
        await using var site = new MonitorSite(Healthy);
        await using var window = await site.OpenAsync(browser);
        var killed = new TaskCompletionSource();
        site.Fault = async context =>
        {
            await killed.Task;
            context.Abort();
        };
        await window.Sees("#problem:has-text('does not answer')");
        Assert.Matches(@"^\d+ (s|min) old$", await window.Text("#age"));
        killed.SetResult();
        await window.Sees("#problem:has-text('unreachable')");
        site.Fault = context => context.AnswerAsync(502, "bad gateway");
        await window.Sees("#problem:has-text('502')");
        site.Fault = context => context.Response.WriteAsync("<html>Sign in</html>");
        await window.Sees("#problem:has-text('not the page')");
        await window.Sees(Stale);
        Assert.Equal(3, await window.Ask<int>(Rows));
        site.Fault = null;
        await window.Sees(Live);
    }

    [Fact]
    public async Task A_row_that_moves_keeps_focus_selection_and_details()
    {
        await using var site = new MonitorSite(Healthy);
        await using var window = await site.OpenAsync(browser);
        await window.Press("/ Tab Tab Tab Enter");
        await window.Sees("[data-resource=res3] .places:has-text('node1, node2: could run it')");
        await window.Page.EvaluateAsync("getSelection().selectAllChildren(document.querySelector('.more p'))");
        foreach (var (state, place) in new[] { (ResourceState.Failed, "first"), (ResourceState.Started, "last") })
        {
            site.Observer.Snapshot = Healthy.Placing("res3", "node3", state);
            await window.Sees($"[data-resource=res3][open]:{place}-child > summary:focus");
            Assert.Equal("ocf:heartbeat:Dummy", await window.Ask<string>("getSelection().toString()"));
        }
    }

    [Fact]
    public async Task A_large_cluster_shows_trouble_first_and_fits_a_phone()
    {
        var large = Samples.Snapshot(32, 1000);
        await using var site = new MonitorSite(large.Placing("res999", "node7", ResourceState.Failed));
        await using var window = await site.OpenAsync(browser, dark: true);
        await window.Page.SetViewportSizeAsync(320, 640);
        await window.Sees("[data-resource=res999]:first-child");
        Assert.Equal(50, await window.Ask<int>(Rows));
        Assert.InRange(await window.Ask<int>("document.documentElement.scrollWidth"), 0, 320);
        await window.Page.ClickAsync("#all");
        await window.Until($"{Rows} === 1000");
        await window.Page.ClickAsync("[data-node=node1]");
        await window.Until($"{Rows} === 32");
        await window.Page.Keyboard.TypeAsync(" RES99");
        await window.Sees("[data-resource=res993]:only-child");
        Assert.Empty(window.Complaints);
    }

    [Fact]
    public async Task Without_script_it_says_that_it_is_not_live()
    {
        await using var site = new MonitorSite(Healthy);
        await using var window = await site.OpenAsync(browser, script: false);
        Assert.Equal("not updating", await window.Text("#live"));
        Assert.Contains("node1", await window.Text("[data-resource=res1]"));
    }

    private static Snapshot WithMarkup(ResourceState state)
    {
        var status = Healthy.Status with
        {
            Nodes = [Healthy.Status.Nodes[0] with { Name = Markup }],
            Resources =
                [new(Markup, Markup + "g", false, true, Markup, [new(Markup, state, 1, Markup)], Markup, 3, null)],
            Details = Healthy.Status.Details with
            {
                Cluster = Markup, Node = Markup, Concerns = [Markup], Bans = [new(Markup, Markup, Markup, -1)],
                Devices = [new(Markup, Markup, 1, Markup, [Markup])],
                Waits = [new(Markup, Markup, [new(Markup, Markup)])],
                Fencing = [new(Markup, Markup, Markup, Markup, 1, Markup, Markup, Markup, 1)],
            },
        };
        var outage = new Outage(OutageCause.Ban, Markup, Markup, 1, [Markup], []);
        return (Healthy with { Status = status, Survival = [new(Markup, SurvivalVerdict.Outage, "", [outage])] })
            .Ordering(1, "stop", Markup, Markup, Markup);
    }
}
