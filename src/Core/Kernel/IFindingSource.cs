namespace Ocf.Kernel;

/// <summary>
/// A component that reports structured findings for the status. A plug-in cannot implement it, and reports plain
/// sentences through <see cref="IReported"/>.
/// </summary>
internal interface IFindingSource : IReported
{
    /// <summary>The current findings. The status adds the name of the node.</summary>
    IEnumerable<Finding> Findings { get; }

    /// <summary>Findings that do not lower the health.</summary>
    IEnumerable<Finding> Notices => [];

    IEnumerable<string> IReported.Warnings => this.GetFindingTexts();
}

/// <summary>Extension methods for <see cref="IFindingSource"/>.</summary>
internal static class FindingSourceExtensions
{
    /// <summary>
    /// Returns the texts of the findings, which is the form that the public <see cref="IReported.Warnings"/> needs.
    /// </summary>
    public static IEnumerable<string> GetFindingTexts(this IFindingSource component) =>
        component.Findings.Select(finding => finding.Text);
}
