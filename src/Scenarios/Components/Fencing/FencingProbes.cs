namespace Ocf.Scenarios;

/// <summary>
/// The coverage probes for the paths that fencing can take. A probe counts how often test runs reach the event that
/// its text describes.
/// </summary>
public static class FencingProbes
{
    /// <summary>A node was added to the nodes that are known off.</summary>
    public static Probe KnownOff { get; } = new("fencing: a node became known off");

    /// <summary>A node ceased to be known off, although it had not rejoined the view.</summary>
    public static Probe KnownOffVoid { get; } = new("fencing: a known off node counts no longer, in the same view");

    /// <summary>A node requested the fencing of another node.</summary>
    public static Probe Asked { get; } = new("fencing: asked");

    /// <summary>Fencing was retried, because the last attempt on the same target was not confirmed.</summary>
    public static Probe AskedAgain { get; } = new("fencing: asked again");

    /// <summary>A retry used a different fence device than the last attempt.</summary>
    public static Probe OtherDevice { get; } = new("fencing: retried by another device");

    /// <summary>A retry came from a different member than the last attempt.</summary>
    public static Probe OtherMember { get; } = new("fencing: retried by another member");

    /// <summary>The target of an unfinished fencing requested the fencing of its requester in turn.</summary>
    public static Probe ByTarget { get; } = new("fencing: two nodes asked for each other");

    /// <summary>After a fencing, the device reported the target's power as off.</summary>
    public static Probe Confirmed { get; } = new("fencing: confirmed");

    /// <summary>A fence device reported a failure.</summary>
    public static Probe Failed { get; } = new("fencing: failed");

    /// <summary>A fence device did not answer in time, so the target may be on or off.</summary>
    public static Probe Unknown { get; } = new("fencing: outcome unknown");

    /// <summary>After a fencing, the device reported the target's power as on.</summary>
    public static Probe ShownOn { get; } = new("fencing: cut, but on again when asked for the state");

    public static IReadOnlyList<Probe> All { get; } =
    [
        KnownOff, KnownOffVoid, Asked, AskedAgain, OtherDevice, OtherMember, ByTarget, Confirmed, Failed, Unknown,
        ShownOn,
    ];
}
