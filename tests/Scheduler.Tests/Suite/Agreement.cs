using System.Xml.Linq;

namespace Ocf.Tests;

/// <summary>How far a plan agrees with Pacemaker's in places, actions and order.</summary>
internal sealed class Agreement
{
    public const string Header = """
        | | plans | places | actions | order | Pacemaker's pairs | missing | extra |
        |---|--:|--:|--:|--:|--:|--:|--:|
        """;

    private readonly bool _hasEqualPlaces;
    private readonly bool _hasEqualActions;
    private readonly (int Expected, int Missing, int Extra) _pairs;

    public Agreement(SuiteCase plan, XElement graph)
    {
        (_hasEqualPlaces, _hasEqualActions) = (plan.HasEqualPlaces, plan.HasEqualActions);
        var (ours, theirs) = (ActionOrder.In(plan.Schedule?.Actions ?? []), ActionOrder.In(graph));
        var (actual, expected) = (ours.PairsBeside(theirs), theirs.PairsBeside(ours));
        var missing = expected.Except(actual).ToList();
        _pairs = (expected.Count, missing.Count, actual.Except(expected).Count());
        MissingEdges = [.. missing.Where(pair => theirs.IsDirect(pair.First, pair.Then, ours))
            .Select(pair => $"{pair.First} < {pair.Then}").Order(StringComparer.Ordinal)];
    }

    /// <summary>The missing pairs from which all others follow.</summary>
    public IReadOnlyList<string> MissingEdges { get; }

    public static string Row(string title, IEnumerable<Agreement> plans)
    {
        var all = plans.ToList();
        return $"| {title} | {all.Count} | {Share(each => each._hasEqualPlaces)} | {
            Share(each => each._hasEqualActions)} | {Share(each => each._pairs.Missing == 0)} | {
            all.Sum(each => each._pairs.Expected)} | {all.Sum(each => each._pairs.Missing)} | {
            all.Sum(each => each._pairs.Extra)} |";

        string Share(Func<Agreement, bool> holds) =>
            FormattableString.Invariant($"{all.Count(holds)} ({100.0 * all.Count(holds) / all.Count:0.0} %)");
    }
}
