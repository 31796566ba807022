using System.Text.RegularExpressions;

namespace Ocf.Tests;

/// <summary>The pages that people read: their links lead somewhere, their code blocks say what they are.</summary>
public sealed partial class DocumentTests
{
    private const int MaxReadmeLines = 120;
    private const string Menu = "docs/README.md";

    private static IEnumerable<string> Pages => SourceTree.Files().Where(path => path.EndsWith(".md"));

    [Fact]
    public void A_link_to_a_file_leads_to_one() => SourceTree.AssertNone(
        from page in Pages
        from link in Link().Matches(SourceTree.Read(page))
        let target = link.Groups[1].Value.Split('#')[0]
        where target != "" && !target.Contains("://")
        where !Path.Exists(Path.Combine(SourceTree.Root, Path.GetDirectoryName(page) ?? "", target))
        select $"{page}: {target}",
        "These lead nowhere:");

    [Fact]
    public void A_link_to_a_heading_leads_to_one() => SourceTree.AssertNone(
        from page in Pages
        from link in Link().Matches(SourceTree.Read(page))
        let parts = link.Groups[1].Value.Split('#')
        where parts.Length == 2 && !parts[0].Contains("://")
        let target = parts[0] == "" ? page : Path.Combine(Path.GetDirectoryName(page) ?? "", parts[0])
        where File.Exists(Path.Combine(SourceTree.Root, target)) && !HasAnchor(SourceTree.Read(target), parts[1])
        select $"{page}: {link.Groups[1].Value}",
        "These pages have no such heading:");

    [Fact]
    public void The_menu_lists_every_page_of_the_manual() => SourceTree.AssertNone(
        from page in Pages
        where page.StartsWith("docs/") && page != Menu
        where !SourceTree.Read(Menu).Contains($"]({Path.GetRelativePath("docs", page)})")
        select page,
        $"Add these to {Menu}:");

    [Fact]
    public void The_changelog_begins_with_this_version() => Assert.Contains(
        $"<Version>{SourceTree.Read("CHANGELOG.md").Split('\n').First(line => line.StartsWith("## "))[3..]}</Version>",
        SourceTree.Read("Directory.Build.props"));

    [Fact]
    public void A_code_block_names_its_language() => SourceTree.AssertNone(
        from page in Pages
        from fence in SourceTree.Read(page).Split('\n').Where(line => line.StartsWith("```")).Index()
        where fence.Index % 2 == 0 && fence.Item.Length == 3
        select page,
        "Open it with ```sh (commands, which a test runs), ```text (output) or the name of a language:");

    [Fact]
    public void The_readme_is_short_enough_to_be_read()
    {
        Assert.True(File.Exists(Path.Combine(SourceTree.Root, "README.md")), "there is no README.md");
        Assert.InRange(SourceTree.Read("README.md").Split('\n').Length - 1, 20, MaxReadmeLines);
    }

    private static bool HasAnchor(string page, string anchor) => page.Contains($"<a id=\"{anchor}\">")
        || page.Split('\n').Any(line => line.StartsWith('#')
            && Punctuation().Replace(line, "").Trim().Replace(' ', '-').ToLowerInvariant() is var id && id == anchor);

    [GeneratedRegex(@"[^\w -]")]
    private static partial Regex Punctuation();

    [GeneratedRegex(@"\]\(([^)\s]+)\)")]
    private static partial Regex Link();
}
