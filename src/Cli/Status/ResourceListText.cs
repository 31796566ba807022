using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>Prints the resource list of the text status, under headings for clones and groups.</summary>
/// <param name="waits">
/// What the cluster is waiting for. The status prints that in a section of its own, so this list does not repeat it.
/// </param>
internal sealed class ResourceListText(TextWriter writer, IReadOnlyList<WaitSummary> waits)
{
    private const int MaxNamesListed = 5;
    private const string CloneSuffix = "-clone";

    /// <summary>Formats a note that the preceding line also applies to other resources.</summary>
    public static string FormatSameFor(IEnumerable<string> others)
    {
        var names = others.ToList();
        var more = names.Count > MaxNamesListed ? $" and {names.Count - MaxNamesListed} more" : "";
        return $"the same for {string.Join(", ", names.Take(MaxNamesListed))}{more}";
    }

    public void Write(IReadOnlyList<ResourceRow> rows)
    {
        writer.WriteLine("Full List of Resources:");
        if (rows.Count == 0) WriteItem(depth: 0, "No resources");
        // An obstacle is the reason why a resource cannot run. Each is printed once, under the first row that has it,
        // and not at all if the section of waits already gives the same reason for the same group.
        var shownAsWaits = waits.Select(wait => (wait.Subject, wait.Reason)).ToHashSet();
        var byObstacle = rows.Where(row => row.Resource.Obstacle != "")
            .Where(row => !shownAsWaits.Contains((row.Resource.Group, row.Resource.Obstacle)))
            .ToLookup(row => row.Resource.Obstacle);
        ResourceRow? previous = null;
        foreach (var row in rows)
        {
            var resource = row.Resource;
            var depth = WriteHeadings(row, previous);
            WriteItem(depth, $"{resource.Id}\t({resource.Agent}):\t {FormatState(row)}");
            var rowsWithSameObstacle = byObstacle[resource.Obstacle];
            if (rowsWithSameObstacle.FirstOrDefault() == row) WriteObstacle(resource, rowsWithSameObstacle, depth);
            previous = row;
        }
    }

    /// <summary>
    /// Writes the clone and group headings that start at this row, and returns the row's nesting depth below them.
    /// </summary>
    private int WriteHeadings(ResourceRow row, ResourceRow? previous)
    {
        var clone = row.Resource.InClone;
        if (clone is not null && clone != previous?.Resource.InClone) WriteItem(depth: 0, FormatCloneHeading(clone));
        var depth = clone is null ? 0 : 1;
        // An anonymous clone is one whose instances are interchangeable. Its heading names its group already.
        var isInAnonymousClone = clone is { IsUnique: false };
        if (row.Group == "" || isInAnonymousClone) return depth;
        if (row.Group != previous?.Group) WriteItem(depth, $"Resource Group: {row.Group}:");
        return depth + 1;
    }

    private static string FormatCloneHeading(CloneSummary clone)
    {
        var promotable = clone.IsPromotable ? " (promotable)" : "";
        // As in Pacemaker, a clone's id is that of its resource plus the suffix. Any other id is a bundle's.
        if (!clone.Id.EndsWith(CloneSuffix, StringComparison.Ordinal))
            return $"Container bundle set: {clone.Id}{promotable}:";
        var unique = clone.IsUnique ? " (unique)" : "";
        return $"Clone Set: {clone.Id} [{clone.Id[..^CloneSuffix.Length]}]{promotable}{unique}:";
    }

    private void WriteObstacle(ResourceSummary resource, IEnumerable<ResourceRow> rowsWithSameObstacle, int depth)
    {
        var indent = new string(' ', 6 + 2 * depth);
        writer.WriteLine(indent + resource.Obstacle);
        // Skip the first group, because the obstacle has just been printed under its row.
        var others = rowsWithSameObstacle.Select(row => row.Resource.Group).Distinct().Skip(1).ToList();
        if (others.Count > 0) writer.WriteLine(indent + FormatSameFor(others));
    }

    private void WriteItem(int depth, string text) =>
        writer.WriteUnwrapped($"{new string(' ', 2 + 2 * depth)}* {text}");

    private static string FormatState(ResourceRow row)
    {
        string[] words =
        [
            row.IsFailed ? "FAILED" : row.State.ToString(),
            row.Node,
            row.Resource.IsDisabled ? "(disabled)" : "",
            row.IsBlocked ? "(blocked)" : "",
            row.IsManaged ? "" : "(unmanaged)",
        ];
        return string.Join(' ', words.Where(word => word != ""));
    }
}
