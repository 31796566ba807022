namespace Ocf.Native;

/// <summary>The ring id of each library: the id of a view's founder, and its epoch.</summary>
internal readonly record struct RingId(uint Node, ulong Sequence);
