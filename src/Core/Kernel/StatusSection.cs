namespace Ocf.Kernel;

/// <summary>A component that contributes its own section to <c>ocf status</c>.</summary>
public interface IReported
{
    IEnumerable<StatusValue> Status => [];

    /// <summary>
    /// What an administrator should know or fix: sentences whose subject is the node, written without that subject.
    /// </summary>
    IEnumerable<string> Warnings => [];
}

/// <summary>One component's section of a node's status.</summary>
/// <param name="Component">The role of the component.</param>
[Wire]
public sealed partial record StatusSection(
    [Max(255)] string Component,
    [Max(StatusSection.MaxValues)] IReadOnlyList<StatusValue> Values,
    [Max(StatusSection.MaxWarnings, StatusSection.MaxWarningBytes)] IReadOnlyList<string> Warnings)
{
    // These limits ensure that a section fits in a frame.
    internal const int MaxValues = 500;
    internal const int MaxWarnings = 200;
    internal const int MaxWarningBytes = 1000;

    /// <summary>Returns the number with that name; null if there is none.</summary>
    public long? NumberOf(string name) => Values.FirstOrDefault(value => value.Name == name)?.Number;
}

/// <summary>
/// One named value of a status section. Programs read it too, so it is typed: a number, a flag or a text.
/// </summary>
/// <param name="Name">The name in lower case, such as <c>views in this life</c>.</param>
[Wire]
public sealed partial record StatusValue(
    [Max(400)] string Name, long? Number = null, bool? Flag = null, [Max(1000)] string? Text = null)
{
    /// <summary>
    /// A time in UTC, as <c>2000-01-01T00:00:00Z</c>. A component has no calendar, so the reader of the status computes
    /// the seconds elapsed since then.
    /// </summary>
    public string? Since { get; init; }
}
