namespace Ocf.Kernel;

/// <summary>
/// A component that reports structured findings for the status. A plug-in cannot implement it, and reports plain
/// sentences through <see cref="IReported"/>.
/// </summary>
internal interface IInspected : IReported
{
    /// <summary>The current findings. The status adds the name of the node.</summary>
    IEnumerable<Finding> Findings { get; }

    /// <summary>Findings that do not lower the health.</summary>
    IEnumerable<Finding> Notices => [];

    IEnumerable<string> IReported.Warnings => this.Texts();
}

/// <summary>Extension methods for <see cref="IInspected"/>.</summary>
internal static class Inspections
{
    /// <summary>
    /// Returns the texts of the findings, which is the form that the public <see cref="IReported.Warnings"/> needs.
    /// </summary>
    public static IEnumerable<string> Texts(this IInspected component) => component.Findings.Select(each => each.Text);
}
