namespace Ocf.Tests;

/// <summary>A mutant whose patch no longer applies guards nothing. These tests compile nothing.</summary>
public sealed class SwarmMutantTests
{
    public static TheoryData<string> Ids => [.. SwarmHunt.Mutants.Select(mutant => mutant.Id)];

    [Theory, MemberData(nameof(Ids))]
    public void Its_patch_applies(string id) => SwarmHunt.Named(id).CheckPatch(Program.Root);

    [Fact]
    public void The_report_counts_those_that_must_be_found()
    {
        Check("plausible mistakes", SwarmTable.Mistakes);
        Check("reverted fixes", SwarmTable.Fixes);
        Check("mistakes in quorum rules", SwarmTable.Rules);
        Check("missing rules of identity", SwarmTable.Identity);
        Check("missing rules of order and renames", SwarmTable.Constraints);

        static void Check(string kind, SwarmTable table) =>
            ReportFiles.AssertBugCount(kind, table.Wanted.Count, table.Mutants.Count);
    }

    [Fact]
    public void A_patch_of_a_file_that_is_gone_is_refused() =>
        AssertRefused(SwarmHunt.Mutants[0] with { File = "Gone.cs" });

    [Theory]
    [InlineData("a text that stands nowhere")]
    [InlineData(";")]
    public void A_patch_without_exactly_one_place_is_refused(string before) =>
        AssertRefused(SwarmHunt.Mutants[0] with { Before = before });

    private static void AssertRefused(SwarmMutant mutant) => Assert.Contains(
        mutant.Id, Assert.Throws<InvalidOperationException>(() => mutant.CheckPatch(Program.Root)).Message);
}
