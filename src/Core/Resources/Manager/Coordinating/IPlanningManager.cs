using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The state of Ocf's own manager that the status and dry runs read. A plug-in's manager has no plan to show.
/// </summary>
internal interface IPlanningManager : IManager
{
    /// <summary>The current view and configuration, as the manager sees them.</summary>
    ManagerView View { get; }

    /// <summary>The state of the cluster's resources that this member shows to clients.</summary>
    ClusterOverview Overview { get; }

    LifetimeCountdowns Countdowns { get; }

    /// <summary>Whether this node has completed its departure from the cluster.</summary>
    bool HasLeft { get; }

    /// <summary>The nodes that a recovery has declared lost, and that are not known to be back.</summary>
    NodeSet DeclaredLostNodes { get; }
}
