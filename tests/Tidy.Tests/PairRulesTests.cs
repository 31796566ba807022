using Microsoft.CodeAnalysis;

namespace Ocf.Tests;

/// <summary><c>PairRules</c> holds every consequence of <c>two-node</c>, so that one file shows them all.</summary>
[Slow]
public sealed class PairRulesTests
{
    /// <summary>The others declare the option, and compare it between nodes.</summary>
    private static readonly string[] Readers = ["PairRules.cs", "ClusterConfiguration.cs", "SettingList.cs"];

    [Fact]
    public void No_other_part_of_Core_reads_the_option() => SourceTree.AssertNone(
        from name in ProductCode.Names
        where name.Meaning is IPropertySymbol { Name: "TwoNode", ContainingType.Name: "QuorumOptions" }
        let path = name.Name.SyntaxTree.FilePath
        where path.StartsWith("src/Core/", StringComparison.Ordinal) && !Readers.Contains(Path.GetFileName(path))
        select ProductCode.At(name.Name),
        "Name the consequence in PairRules, and use that:");
}
