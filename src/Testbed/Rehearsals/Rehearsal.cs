using System.Globalization;
using Ocf.Configuration;

namespace Ocf.Cli;

/// <summary>What a rehearsal has found, for all its reports.</summary>
internal sealed record Rehearsal(ClusterConfiguration Cluster, IReadOnlyList<RehearsalRow> Rows, RehearsalSwarm Swarm)
{
    public bool IsGood => Rows.All(row => row.IsGood) && Swarm.Failures.Count == 0;

    public string Size =>
        $"{Words.Count(Cluster.AllNodes.Count, "node")}, {Words.Count(Cluster.Fencing.Count, "fence device")}, "
        + Words.Count(Rows.Sum(row => row.Runs) + Swarm.Runs, "run");

    /// <summary>Headings with their items. An item begins with the services that it concerns.</summary>
    public IEnumerable<(string Title, string[] Items)> Advice => new (string, string[] Items)[]
    {
        ("What to fix", Items(row => row.IsGood ? "" : $"{row.Advice.Why}\n  {row.Advice.Cure}")),
        ("What to make faster", Items(row => row.IsGood ? row.Faster : "")),
    }.Where(part => part.Items.Length > 0);

    public static string Seconds(TimeSpan span) =>
        span.TotalSeconds.ToString("F1", CultureInfo.InvariantCulture) + " s";

    private string[] Items(Func<RehearsalRow, string> advice) =>
    [
        .. from same in Rows.GroupBy(advice)
           where same.Key != ""
           select $"{string.Join(", ", same.Select(row => row.Cell.Service.Id).Distinct())}: {same.Key}",
    ];
}
