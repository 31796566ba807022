using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>A view that a node has installed in one of its incarnations.</summary>
public readonly record struct InstalledView(NodeId Node, int Life, View View);
