namespace Ocf.Native;

/// <summary>
/// Identifies a view in the way that Corosync's C libraries do: by the id of the node that founded the view, and by the
/// view's epoch.
/// </summary>
internal readonly record struct RingId(uint Node, ulong Sequence);
