namespace Ocf.Scenarios;

/// <summary>Finds the word that was probably meant.</summary>
internal static class Suggestion
{
    private const int MaxListedWords = 10;

    /// <summary>Returns " Did you mean 'x'?", or an empty string if no known word is close.</summary>
    public static string For(string word, IEnumerable<string> known)
    {
        string? best = null;
        // Allow one edit for every three letters, but at least one edit and at most three.
        var maxDistance = Math.Clamp(word.Length / 3, 1, 3);
        var least = maxDistance + 1;
        foreach (var each in known)
        {
            if (Math.Abs(each.Length - word.Length) >= least) continue;
            var distance = Distance(word.ToLowerInvariant(), each.ToLowerInvariant());
            if (distance >= least) continue;
            least = distance;
            best = each;
        }

        return best is null ? "" : $" Did you mean '{best}'?";
    }

    /// <summary>Returns a hint with the word that was probably meant, or else with a list of the known words.</summary>
    public static string Hint(string word, IEnumerable<string> known, string what)
    {
        var listed = known.Where(each => each != "").ToList();
        var hint = For(word, listed);
        if (hint != "") return hint;
        if (listed.Count == 0) return $" There are no {what}.";
        var ellipsis = listed.Count > MaxListedWords ? ", ..." : "";
        return $" The {what} are {string.Join(", ", listed.Take(MaxListedWords))}{ellipsis}.";
    }

    /// <summary>
    /// Returns the Damerau-Levenshtein distance (insertions, deletions, replacements and swaps), in the variant that
    /// edits each letter at most once.
    /// </summary>
    private static int Distance(string a, string b)
    {
        var rows = new int[a.Length + 1, b.Length + 1];
        for (var i = 0; i <= a.Length; i++) rows[i, 0] = i;
        for (var j = 0; j <= b.Length; j++) rows[0, j] = j;
        for (var i = 1; i <= a.Length; i++)
        {
            for (var j = 1; j <= b.Length; j++)
            {
                var cost = a[i - 1] == b[j - 1] ? 0 : 1;
                var insertOrDelete = Math.Min(rows[i - 1, j], rows[i, j - 1]) + 1;
                var least = Math.Min(insertOrDelete, rows[i - 1, j - 1] + cost);
                var isSwap = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
                if (isSwap) least = Math.Min(least, rows[i - 2, j - 2] + 1);
                rows[i, j] = least;
            }
        }

        return rows[a.Length, b.Length];
    }
}
