using System.Text.RegularExpressions;

namespace Ocf.Tests;

/// <summary>The last table of <c>pacemaker-differences.md</c> is made from the summaries in <c>Quirk.cs</c>.</summary>
public sealed partial class QuirkReferenceTests
{
    private const string Header = "| switch | in Pacemaker |\n|---|---|\n";

    [Fact]
    public void The_manual_lists_every_quirk()
    {
        var source = File.ReadAllText(Path.Combine(Program.Root, "src/Core/Resources/Planning/Model/Quirk.cs"));
        var members = Member().Matches(source);
        Assert.NotEmpty(members);
        Assert.All(members, each => Assert.True(each.Groups[1].Success, $"{each} needs a summary of one line"));
        var rows = members.Select(
            each => $"| `{each.Groups[2]}` | {each.Groups[1].Value.Replace("<c>", "`").Replace("</c>", "`")} |\n");
        var path = Path.Combine(Program.Root, "docs/reference/pacemaker-differences.md");
        GeneratedFile.AssertCurrent(File.ReadAllText(path).Split(Header)[0] + Header + string.Concat(rows), path);
    }

    [GeneratedRegex(@"(?:<summary>(.*)</summary>)?\n    (\w+),")]
    private static partial Regex Member();
}
