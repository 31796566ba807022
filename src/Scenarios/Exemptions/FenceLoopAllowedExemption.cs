using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Exempts a fence loop that the cluster file allows with a short <c>fence-loop-window</c>.</summary>
internal static class FenceLoopAllowedExemption
{
    public static Exemption Definition { get; } = new(
        "fence-loop-allowed",
        "The `fence-loop-window` is shorter than its default, and has passed since the node was last fenced. A window "
        + "of 0s turns the protection from fence loops off.");

    public static bool Excuses(ITruth truth, TimeSpan sinceLastFencing)
    {
        var window = truth.Cluster.Properties.FenceLoopWindow;
        var isShortened = window < ClusterProperties.Default.FenceLoopWindow;
        return isShortened && sinceLastFencing >= window && truth.Exempts(Definition);
    }
}
