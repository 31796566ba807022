namespace Ocf.Kernel;

/// <summary>
/// The declaration of a number that a component reports and other code reads, such as a condition or a metric.
/// </summary>
/// <param name="Component">The role of the component.</param>
/// <param name="Key">
/// The gauge's key in the JSON status. A released key never changes, so it identifies the gauge in all releases.
/// </param>
internal sealed record Gauge(string Component, string Key)
{
    public StatusValue CreateValue(long number) => new(Key, number);

    /// <summary>
    /// Returns the gauge's value in a status section; null if the component is absent, or does not report it.
    /// </summary>
    public long? ReadFrom(StatusSection? section) => section?.NumberOf(Key);

    public long? ReadFrom(IEnumerable<StatusSection> sections) =>
        ReadFrom(sections.FirstOrDefault(section => section.Component == Component));
}
