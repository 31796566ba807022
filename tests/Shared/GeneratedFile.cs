namespace Ocf.Tests;

/// <summary>A page or schema generated from the code. Verify keeps only files named <c>*.verified.*</c>.</summary>
internal static class GeneratedFile
{
    public static bool AcceptsChanges { get; } =
        Environment.GetEnvironmentVariable("OCF_ACCEPT") == "1" && Environment.GetEnvironmentVariable("CI") is null;

    public static void AssertCurrent(string generated, string path)
    {
        var text = generated.TrimEnd() + "\n";
        if (File.Exists(path) && File.ReadAllText(path) == text) return;
        Assert.True(AcceptsChanges, $"{path} is out of date; run this test with OCF_ACCEPT=1 and read the difference");
        File.WriteAllText(path, text);
    }
}
