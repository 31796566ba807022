using System.Globalization;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>
/// One row of <c>museum.md</c>: how a planted bug was found, and what was left of the faults that showed it.
/// </summary>
/// <param name="Nodes">Of the swarm in which it was found.</param>
/// <param name="FoundBy">The invariant or claim that was broken; <c>bug</c> for an assertion of our own.</param>
/// <param name="Seed">
/// The first whose storm became small; the search begins with 1, so it is the number of seeds too. An earlier one may
/// show the bug as well, by a storm that stayed large.
/// </param>
internal sealed record MuseumFigures(
    string Id, string Part, int Nodes, string FoundBy, ulong Seed, int Before, int After, double Seconds, string Story)
{
    /// <summary>To at most a fifth of the faults.</summary>
    public bool IsShrunk => After * 5 <= Before;

    public static void Write(IEnumerable<MuseumFigures> rows) =>
        File.WriteAllLines(ReportFiles.Output("museum.md"), Table(rows));

    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"| {Id} | {Part} | {Story} | {Nodes} | {FoundBy} | {Seed} | {Before} | {After} | {Seconds:0.0} s |");

    private static IEnumerable<string> Table(IEnumerable<MuseumFigures> rows) =>
    [
        "# Planted bugs", "",
        "Each was found by a blind search through the seeds of a swarm of faults, from the first, and then shrunk. The",
        "seeds are counted up to the one that is shown, the first whose storm became small within a minute.",
        "Written by the tests of the simulator: `OCF_FIGURES=1`.", "",
        "| bug | part | what is wrong | nodes | broken | seeds | faults | left | shrunk in |",
        "|---|---|---|--:|---|--:|--:|--:|--:|",
        .. rows.Select(row => row.ToString()),
    ];
}
