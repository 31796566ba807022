using Ocf.Nodes;

namespace Ocf.Lab;

/// <summary>What a node of either stack reports of itself.</summary>
/// <param name="IsIdle">As the coordinator, it has nothing left to do.</param>
internal readonly record struct NodeReport(View? View, bool IsQuorate, bool IsIdle);
