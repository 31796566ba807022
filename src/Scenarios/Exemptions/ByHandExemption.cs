using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts an extra instance that the scenario itself has started or promoted, bypassing the cluster.
/// </summary>
internal static class ByHandExemption
{
    public static Exemption Definition { get; } = new(
        "by-hand",
        "The scenario itself has started or promoted the one instance that is too many.");

    /// <summary>Excuses too many instances if those that the cluster itself has ordered are within the limit.</summary>
    /// <param name="nodes">The nodes that have the role. At most <paramref name="limit"/> are allowed.</param>
    public static bool Excuses(ITruth truth, ResourceTruth role, NodeSet nodes, int limit) =>
        (nodes - role.StartedExternallyOn).Count <= limit && truth.Exempts(Definition);
}
