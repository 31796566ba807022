using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The search that found a failure. It is needed if the failure depends on an input order that no seed produces.
/// </summary>
/// <param name="For">
/// Creates the search for each smaller scenario, because some searches analyze their scenario first.
/// </param>
/// <param name="Words">The search's options as written on the command line.</param>
public sealed record ShrinkSearch(Func<Scenario, ISearchStrategy> For, string Words)
{
    internal static ShrinkSearch None { get; } = new(_ => new RandomSearch(), Words: "");
}
