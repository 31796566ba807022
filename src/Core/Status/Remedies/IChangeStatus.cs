using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Lets the status ask the component that changes the cluster, which is in a higher layer.</summary>
internal interface IChangeStatus
{
    /// <summary>The members that would accept <c>ocf cluster recover</c> now.</summary>
    NodeSet NodesAcceptingRecovery { get; }

    /// <summary>The nodes that a committed revision removes, while this node waits for them to be off.</summary>
    NodeSet AwaitedRemovals { get; }

    /// <summary>Whether this node has left for its removal, and no member has reported the outcome since.</summary>
    bool IsOwnRemovalUnconfirmed { get; }
}
