using Ocf.Client;
using Ocf.Locks;

namespace Ocf.Cli;

/// <summary>Formats locks as text: the names of their modes, their holders, and why a client waits.</summary>
internal static class LockText
{
    /// <summary>The names of the modes, indexed by <see cref="LockMode"/>.</summary>
    public static IReadOnlyList<string> Modes { get; } =
        ["null", "concurrent-read", "concurrent-write", "protected-read", "protected-write", "exclusive"];

    public static string NameOf(LockMode mode) => Modes[(int)mode];

    public static LockMode ParseMode(string name) => (LockMode)Modes.ToList().IndexOf(name);

    /// <summary>Returns a sentence for each client that holds or waits for the lock.</summary>
    public static IEnumerable<string> Explain(string name, LockList list)
    {
        if (list.Entries.Count == 0) yield return $"No client has or wants '{name}'.";
        foreach (var entry in list.Entries)
            if (entry.Mode is { } mode)
                yield return $"{NameOf(entry)} has '{PathOf(entry)}' in mode {NameOf(mode)}, with token {entry.Token}."
                    + (entry.IsOrphan ? " The client has ended; 'ocf lock purge' releases this orphan." : "");
        foreach (var entry in list.Entries.OrderByDescending(entry => entry.Waits))
            if (entry.Wanted is { } wanted)
                yield return $"{NameOf(entry)} has waited {HumanFormat.Duration(entry.Waits)} for mode "
                    + $"{NameOf(wanted)}, "
                    + $"because {DescribeWaitReason(entry, list)}.";
    }

    public static string DescribeWaitReason(LockEntry entry, LockList list)
    {
        // First the reasons that hold up every lock, and then the clients that block this entry.
        if (list.IsTooEarly) return "no lock is granted until all nodes have been members at once, with this release";
        if (list.AwaitedNodes.Count > 0)
            return $"no lock is granted until {string.Join(" and ", list.AwaitedNodes)} "
                + $"{(list.AwaitedNodes.Count == 1 ? "is" : "are")} known to be off";
        string[] holders = [.. list.Entries.Where(each => each.Blocks(entry)).Select(NameOf)];
        return holders switch
        {
            [] => "others have waited longer",
            [var holder] => $"{holder} has the lock",
            _ => $"{string.Join(" and ", holders)} have the lock",
        };
    }

    public static string NameOf(LockEntry entry) => $"{entry.Program} on {entry.Node}";

    /// <summary>Such as <c>shop:orders > 17[0..9]</c>: lockspace, parents, name and range.</summary>
    public static string PathOf(LockEntry entry)
    {
        var spacePrefix = entry.Space == "" ? "" : $"{entry.Space}:";
        var path = spacePrefix + string.Join(" > ", [.. entry.Parents, entry.Name]);
        if (entry.Range is not { } range) return path;
        // A range without an upper limit is shown with an open end.
        return path + $"[{range.First}..{(range.Last >= long.MaxValue ? "" : range.Last)}]";
    }

    /// <summary>Formats a lock as one line of a list.</summary>
    public static string FormatLine(LockEntry entry)
    {
        string?[] parts =
        [
            entry.Mode is { } mode ? $"has {NameOf(mode)}" : null,
            entry.Wanted is { } wanted ? $"waits for {NameOf(wanted)} since {HumanFormat.Duration(entry.Waits)}" : null,
            entry.Mode is null ? null : $"token {entry.Token}",
            entry.IsOrphan ? "orphan" : null,
        ];
        return $"{PathOf(entry)}: {NameOf(entry)} {string.Join(", ", parts.OfType<string>())}";
    }
}
