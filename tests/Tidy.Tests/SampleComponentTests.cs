namespace Ocf.Tests;

/// <summary>Adding a complete component makes new files, and changes nothing that exists (paper 4.1).</summary>
public sealed class SampleComponentTests
{
    private const string Folder = "tests/Fixtures/ViewCount/";

    /// <summary>The component is complete, and runs in both worlds: see the tests that name it.</summary>
    [Fact]
    public void The_sample_component_touches_no_file_of_the_product()
    {
        string[] names = ["Ocf.ViewCount", "view-count", "count-anew", "views_of"];
        var touched = SourceTree.Files()
            .Where(path => !path.StartsWith(Folder) && names.Any(SourceTree.Read(path).Contains))
            .ToList();
        Assert.Contains("Ocf.sln", touched);
        SourceTree.AssertNone(
            touched.Where(path => path.StartsWith("src/") || path.StartsWith("scenarios/")),
            $"These know the component of {Folder}, and so each new component would have to change them:");
    }
}
