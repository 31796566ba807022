using System.Runtime.CompilerServices;

namespace Ocf.Tests;

/// <summary>Tests write their figures below <c>artifacts</c>, and only read the pages in <c>reports</c>.</summary>
internal static class ReportFiles
{
    public static string Output(string name) =>
        Path.Combine(Directory.CreateDirectory(InTree("artifacts/reports")).FullName, name);

    /// <param name="kind">The first cell of a row in <c>reports/bugs.md</c>.</param>
    public static void AssertBugCount(string kind, int found, int all)
    {
        var row = $"| {kind} | {found} of {all} |";
        Assert.True(File.ReadAllText(InTree("reports/bugs.md")).Contains(row), $"reports/bugs.md must say {row}");
    }

    private static string InTree(string path, [CallerFilePath] string here = "") =>
        Path.GetFullPath(Path.Combine(here, "../../..", path));
}
