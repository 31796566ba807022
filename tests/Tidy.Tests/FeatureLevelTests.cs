using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Ocf.Tests;

/// <summary>One table says which protocol level each feature needs, to the code and to the manual.</summary>
public sealed class FeatureLevelTests
{
    private const string Introduction = """
        # Protocol levels

        A feature begins once the cluster has reached its level. [Compatibility](compatibility.md) gives the levels of
        each release, and leads to what applies until then. Level 1 has membership, quorum, fencing and resources.
        This page is generated from `src/Core/Kernel/FeatureLevel.cs`.
        """;

    [Fact]
    public void The_manual_lists_the_features_of_each_level()
    {
        var table = SourceTree.Core.Single(source => source.Path.EndsWith("/FeatureLevel.cs"));
        var sections =
            from field in table.Syntax.DescendantNodes().OfType<FieldDeclarationSyntax>()
            let feature = field.Declaration.Variables.Single()
            group $"| {CommentOf(field)} | `{feature.Identifier}` |" by $"{feature.Initializer?.Value}" into rows
            select $"\n\n## Level {rows.Key}\n\n| feature | name in the code |\n|---|---|\n{string.Join('\n', rows)}";
        var page = Path.Combine(SourceTree.Root, "docs/reference/protocol-levels.md");
        GeneratedFile.AssertCurrent(Introduction + string.Concat(sections), page);
    }

    [Fact]
    public void Core_compares_no_level_with_a_bare_number() => SourceTree.AssertNone(
        from source in SourceTree.Core
        from line in source.Lines.Index()
        where Regex.IsMatch(line.Item, @"\b_?[lL]evel(:|:? [<>]=?| [=!]=) [1-9]|const int Level = \d")
        select $"{source.Path}:{line.Index + 1}",
        "Name the feature in FeatureLevel:");

    private static string CommentOf(FieldDeclarationSyntax field)
    {
        var comment = field.GetTrailingTrivia().ToString().Trim(' ', '/', '\n');
        Assert.True(comment != "", $"{field.Declaration} needs a comment for the manual");
        return comment;
    }
}
