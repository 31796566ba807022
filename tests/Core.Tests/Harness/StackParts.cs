using Ocf.Hosting;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>The components of a node by name, as tests of a whole node read them.</summary>
public static class StackParts
{
    extension(Stack stack)
    {
        public HeartbeatLiveness Liveness => stack.Of<HeartbeatLiveness>();

        public Membership Membership => stack.Of<Membership>();

        public NodeQuorum Quorum => stack.Of<NodeQuorum>();

        public Fencer Fencer => stack.Of<Fencer>();

        public IReadOnlyList<FenceLine> Fencings => FenceHistory.Of(stack);

        public Executor Executor => stack.Of<Executor>();

        public ResourceManager Manager => stack.Of<ResourceManager>();
    }
}
