namespace Ocf.Scenarios;

/// <summary>
/// The coverage probes for the paths that fencing can take. A probe counts how often test runs reach the event that
/// its text describes.
/// </summary>
public static class FencingProbes
{
    public static Probe KnownOff { get; } = new("fencing: a node became known off");

    public static Probe KnownOffVoid { get; } = new("fencing: a known off node counts no longer, in the same view");

    public static Probe Asked { get; } = new("fencing: asked");

    public static Probe AskedAgain { get; } = new("fencing: asked again");

    public static Probe OtherDevice { get; } = new("fencing: retried by another device");

    public static Probe OtherMember { get; } = new("fencing: retried by another member");

    public static Probe ByTarget { get; } = new("fencing: two nodes asked for each other");

    public static Probe Confirmed { get; } = new("fencing: confirmed");

    public static Probe Failed { get; } = new("fencing: failed");

    public static Probe Unknown { get; } = new("fencing: outcome unknown");

    public static Probe ShownOn { get; } = new("fencing: cut, but on again when asked for the state");

    public static IReadOnlyList<Probe> All { get; } =
    [
        KnownOff, KnownOffVoid, Asked, AskedAgain, OtherDevice, OtherMember, ByTarget, Confirmed, Failed, Unknown,
        ShownOn,
    ];
}
