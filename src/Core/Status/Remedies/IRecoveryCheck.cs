using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Lets the status ask the component that recovers a cluster, which is in a higher layer.</summary>
internal interface IRecoveryCheck
{
    /// <summary>The members that would accept <c>ocf cluster recover</c> now.</summary>
    NodeSet AcceptingNodes { get; }
}
