using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Ocf.Tests;

/// <summary>The manual as mkdocs builds it.</summary>
[Slow, Needs(Need.Mkdocs, Need.Chromium)]
public sealed class ManualSiteTests(Browser browser)
{
    /// <summary>Below a path, as a host of many projects serves it. The test answers the browser itself.</summary>
    private const string Address = "http://localhost/ocf/";

    [Fact]
    public async Task The_site_has_every_page_and_target_and_can_be_searched()
    {
        var site = browser.PlaceOf("site");
        var (code, log) = await BuildAsync(Root(), site);
        Assert.True(code == 0, log);
        Assert.Empty(
            from page in Directory.GetFiles(site, "*.html", SearchOption.AllDirectories)
            from link in Regex.Matches(File.ReadAllText(page), "(?:href|src)=\"([^\"#:]+)[\"#]")
            where !File.Exists(new Uri(new Uri(page), link.Groups[1].Value).LocalPath)
            select $"{page}: {link}");

        await using var window = await browser.Open($"{site}/index.html");
        await window.Page.RouteAsync($"{Address}**", route =>
            route.FulfillAsync(new() { Path = route.Request.Url.Replace(Address, $"{site}/") }));
        await window.Page.GotoAsync($"{Address}index.html");
        Assert.Equal(
            Directory.GetFiles($"{Root()}/docs", "*.md", SearchOption.AllDirectories).Length,
            await window.Page.Locator("nav a[href^='docs/']").CountAsync());
        await window.Page.FillAsync("#site-query", "Rotate-key --force");
        await window.Page.ClickAsync("#site-found a[href$='rotate-key.html#if-the-key-was-stolen']");
        await window.Sees("article ol pre:has-text('ocf cluster rotate-key')");
        Assert.All(window.Requests, request => Assert.StartsWith(Address, request));
        Assert.Empty(window.Complaints);
    }

    [Fact]
    public async Task A_broken_link_or_a_foreign_image_fails_the_build()
    {
        var tree = browser.PlaceOf("tree");
        Directory.CreateDirectory($"{tree}/docs");
        Directory.CreateDirectory($"{tree}/packaging/site/theme");
        foreach (var file in new[] { "mkdocs.yml", "packaging/site/hooks.py", "packaging/site/theme/main.html" })
            File.Copy($"{Root()}/{file}", $"{tree}/{file}");
        File.WriteAllText($"{tree}/README.md", "# Ocf\n[The manual](docs/README.md)\n");
        File.WriteAllText($"{tree}/docs/README.md", "# The manual\n## Start\n- [a](a.md)\n");
        File.WriteAllText($"{tree}/docs/a.md", "# A\n[b](b.md) [c](#c) ![d](//localhost/d.png)");

        var (code, log) = await BuildAsync(tree, $"{tree}/site");

        Assert.NotEqual(0, code);
        Assert.Contains("docs/a.md: the link to b.md leads nowhere", log);
        Assert.Contains("docs/a.md: the link to #c leads nowhere", log);
        Assert.Contains("docs/a.md: //localhost/d.png is on another host", log);
    }

    private static async Task<(int Code, string Log)> BuildAsync(string tree, string site)
    {
        using var mkdocs = Process.Start(new ProcessStartInfo("/usr/bin/mkdocs", ["build", "--strict", "-d", site])
        {
            WorkingDirectory = tree, RedirectStandardError = true, Environment = { ["COLUMNS"] = "1000" },
        });
        Assert.NotNull(mkdocs);
        var log = await mkdocs.StandardError.ReadToEndAsync();
        await mkdocs.WaitForExitAsync();
        return (mkdocs.ExitCode, log);
    }

    private static string Root([CallerFilePath] string file = "") => Path.GetFullPath($"{file}/../../..");
}
