namespace Ocf.Scenarios;

/// <summary>
/// The coverage probes for a daemon that is paused, gives up or leaves. A probe counts how often test runs reach the
/// event that its text describes.
/// </summary>
public static class HostingProbes
{
    public static Probe Paused { get; } = new("host: went on after a pause");

    public static Probe GaveUp { get; } = new("host: gave up by itself");

    public static Probe Left { get; } = new("host: left cleanly");

    public static IReadOnlyList<Probe> All { get; } =
    [
        Paused, GaveUp, Left,
    ];
}
