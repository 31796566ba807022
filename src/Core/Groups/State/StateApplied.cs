using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Reports to the checkers that this node's state has reached a point of the log.</summary>
/// <param name="Digest">The same on every node that has come to the same state.</param>
/// <param name="IsFetched">The node received the state as a snapshot, instead of applying the entries.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record StateApplied(LogPoint At, ulong Digest, bool IsFetched) : Event;
