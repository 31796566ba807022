using Ocf.Configuration;
using Ocf.Pacemaker;

namespace Ocf.Cli;

/// <summary>An error of <c>ocf doctor</c> that a change would bring into the configuration.</summary>
/// <param name="Text">The problem, its remedy, and the name of the check.</param>
/// <param name="IsRefused">
/// Whether the harm is certain, so that the change is refused. Other errors only warn, because the next command may
/// complete the configuration.
/// </param>
internal sealed record IntroducedError(string Text, bool IsRefused)
{
    private const int MaxWarnings = 10;

    /// <summary>
    /// Returns the errors that the new configuration has and the running one has not. No agent is called, because the
    /// node itself checks the parameters of a changed resource. The running configuration is examined only if the new
    /// one has errors.
    /// </summary>
    public static IReadOnlyList<IntroducedError> FindIntroduced(ClusterConfiguration running, ClusterConfiguration next)
    {
        var errors = FindErrors(next).ToList();
        if (errors.Count == 0) return [];
        var existing = FindErrors(running).Select(each => (each.Kind, each.Mistake.Problem));
        var addedByIsRefused = errors.ExceptBy(existing, each => (each.Kind, each.Mistake.Problem))
            .Select(each => new IntroducedError(
                $"{each.Mistake.Problem}; {each.Mistake.ClusterFileRemedy} [{each.Kind}]",
                // The only certain harm is a resource that uses the address of a node.
                IsRefused: each.Kind == AddressOfNode.Check.Kind))
            .ToLookup(each => each.IsRefused);
        var refusals = addedByIsRefused[true];
        var warnings = addedByIsRefused[false];
        List<IntroducedError> shown = [.. refusals, .. warnings.Take(MaxWarnings)];
        var omittedCount = warnings.Count() - MaxWarnings;
        if (omittedCount > 0)
            shown.Add(
                new($"the change brings {HumanFormat.Count(omittedCount, "more error")}; see 'ocf doctor'",
                    IsRefused: false));
        return shown;
    }

    /// <summary>
    /// Returns the errors of a configuration, except contradictory colocations, which the node itself objects to.
    /// </summary>
    private static IEnumerable<(string Kind, Mistake Mistake)> FindErrors(ClusterConfiguration cluster) =>
        ClusterDoctor.Examine(cluster, tools: null)
            .Where(each => each.Mistake.IsError && each.Kind != TogetherAndApart.Check.Kind);
}
