using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>What the status and dry runs read of Ocf's own manager. That of a plug-in has no plan to show.</summary>
internal interface IPlanningManager : IManager
{
    ManagerView View { get; }

    ClusterPicture Picture { get; }

    Countdowns Countdowns { get; }

    bool HasLeft { get; }

    /// <inheritdoc cref="Readiness.GivenUp"/>
    NodeSet GivenUp { get; }
}
