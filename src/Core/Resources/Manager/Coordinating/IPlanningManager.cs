using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The state of Ocf's own manager that the status and dry runs read. A plug-in's manager has no plan to show.
/// </summary>
internal interface IPlanningManager : IManager
{
    ManagerView View { get; }

    ClusterOverview Overview { get; }

    LifetimeCountdowns Countdowns { get; }

    /// <summary>Whether this node has completed its departure from the cluster.</summary>
    bool HasLeft { get; }

    /// <summary>The nodes that a recovery has declared lost, and that are not known to be back.</summary>
    NodeSet DeclaredLostNodes { get; }
}
