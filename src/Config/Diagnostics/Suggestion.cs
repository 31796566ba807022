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
        var distanceToBeat = maxDistance + 1;
        foreach (var candidate in known)
        {
            if (Math.Abs(candidate.Length - word.Length) >= distanceToBeat) continue;
            var distance = Distance(word.ToLowerInvariant(), candidate.ToLowerInvariant());
            if (distance >= distanceToBeat) continue;
            distanceToBeat = distance;
            best = candidate;
        }

        return best is null ? "" : $" Did you mean '{best}'?";
    }

    /// <summary>Returns a hint with the word that was probably meant, or else with a list of the known words.</summary>
    public static string Hint(string word, IEnumerable<string> known, string pluralNoun)
    {
        var listed = known.Where(each => each != "").ToList();
        var hint = For(word, listed);
        if (hint != "") return hint;
        if (listed.Count == 0) return $" There are no {pluralNoun}.";
        var ellipsis = listed.Count > MaxListedWords ? ", ..." : "";
        return $" The {pluralNoun} are {string.Join(", ", listed.Take(MaxListedWords))}{ellipsis}.";
    }

    /// <summary>
    /// Returns the Damerau-Levenshtein distance (insertions, deletions, replacements and swaps), in the variant that
    /// edits each letter at most once.
    /// </summary>
    private static int Distance(string a, string b)
    {
        var distances = new int[a.Length + 1, b.Length + 1];
        for (var i = 0; i <= a.Length; i++) distances[i, 0] = i;
        for (var j = 0; j <= b.Length; j++) distances[0, j] = j;
        for (var i = 1; i <= a.Length; i++)
        {
            for (var j = 1; j <= b.Length; j++)
            {
                var cost = a[i - 1] == b[j - 1] ? 0 : 1;
                var insertOrDelete = Math.Min(distances[i - 1, j], distances[i, j - 1]) + 1;
                var minimum = Math.Min(insertOrDelete, distances[i - 1, j - 1] + cost);
                var isSwap = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
                if (isSwap) minimum = Math.Min(minimum, distances[i - 2, j - 2] + 1);
                distances[i, j] = minimum;
            }
        }

        return distances[a.Length, b.Length];
    }
}
