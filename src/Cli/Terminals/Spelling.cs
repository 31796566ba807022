using System.CommandLine.Parsing;

namespace Ocf.Cli;

/// <summary>Suggests corrections for misspelt words, for "did you mean" messages.</summary>
internal static class Spelling
{
    private const int MaxLength = 64;

    /// <summary>Returns the closest known word, or null if more than a third of its letters differ.</summary>
    public static string? Nearest(string word, IEnumerable<string> known)
    {
        if (word.Length > MaxLength) return null;
        return known
            .Select(candidate => (candidate, distance: Distance(word, candidate)))
            .Where(pair => pair.distance <= Math.Max(1, pair.candidate.Length / 3))
            .OrderBy(pair => pair.distance)
            .ThenBy(pair => pair.candidate, StringComparer.Ordinal)
            .Select(pair => pair.candidate)
            .FirstOrDefault();
    }

    /// <summary>Returns the option of a command or of its parents that is closest to a misspelt one.</summary>
    public static string? NearestOption(CommandResult command, string word)
    {
        var names = new List<string>();
        for (SymbolResult? current = command; current is not null; current = current.Parent)
        {
            if (current is not CommandResult commandResult) continue;
            // The options of a parent apply only if they are recursive.
            var applicable = commandResult.Command.Options.Where(option => current == command || option.Recursive);
            names.AddRange(applicable.Select(option => option.Name));
        }

        return Nearest(word, names);
    }

    /// <summary>
    /// Returns the Damerau-Levenshtein distance: the number of insertions, deletions, replacements and swaps of
    /// adjacent letters.
    /// </summary>
    private static int Distance(string from, string to)
    {
        var edits = new int[from.Length + 1, to.Length + 1];
        for (var i = 0; i <= from.Length; i++)
            for (var j = 0; j <= to.Length; j++)
                edits[i, j] = i == 0 || j == 0 ? i + j : ComputeCell(edits, from, to, i, j);
        return edits[from.Length, to.Length];
    }

    /// <summary>Computes the distance between the first i letters of one word and the first j of the other.</summary>
    private static int ComputeCell(int[,] edits, string from, string to, int i, int j)
    {
        var replacementCost = edits[i - 1, j - 1] + (from[i - 1] == to[j - 1] ? 0 : 1);
        var best = Math.Min(replacementCost, Math.Min(edits[i - 1, j], edits[i, j - 1]) + 1);
        var isTransposition = i > 1 && j > 1 && from[i - 1] == to[j - 2] && from[i - 2] == to[j - 1];
        return isTransposition ? Math.Min(best, edits[i - 2, j - 2] + 1) : best;
    }
}
