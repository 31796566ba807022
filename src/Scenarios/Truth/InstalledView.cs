using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>A view that a node has installed. <c>Life</c> is the node's incarnation at that time.</summary>
public readonly record struct InstalledView(NodeId Node, int Life, View View);
