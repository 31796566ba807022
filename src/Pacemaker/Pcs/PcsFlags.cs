namespace Ocf.Pacemaker;

/// <summary>The flags of a command of pcs, which may stand anywhere among its words.</summary>
internal sealed class PcsFlags
{
    /// <summary>The options of <c>totem</c> that pcs 0.9 takes as flags.</summary>
    public static readonly string[] Totem = ["--token", "--token_coefficient", "--join", "--consensus", "--transport"];

    /// <summary>The options of <c>quorum</c> that pcs 0.9 takes as flags.</summary>
    public static readonly string[] Quorum =
        ["--wait_for_all", "--auto_tie_breaker", "--last_man_standing", "--last_man_standing_window"];

    private static readonly string[] FlagsWithValue =
    [
        "-f", "-u", "-p", "--group", "--before", "--after", "--name", "--node", "--request-timeout", "--corosync_conf",
        "--encryption", "--rrpmode", "--addr0", "--addr1", "--watchdog", "--device", .. Totem, .. Quorum,
    ];

    /// <summary>The flags that do not affect the resulting configuration.</summary>
    private static readonly string[] IgnoredFlags =
    [
        "-f", "-u", "-p", "--force", "--yes", "--wait", "--debug", "--start", "--enable", "--local", "--future",
        "--request-timeout", "--corosync_conf", "--encryption", "--agent-validation", "--skip-offline", "--safe",
        "--no-watchdog-validation", "--no-cluster-uuid", "--no-keys-sync",
    ];

    /// <summary>The flags that have not been consumed yet.</summary>
    public List<CibWord> Unconsumed { get; } = [];

    /// <summary>Separates positional words from flags. Flags that do not affect the result are dropped.</summary>
    public static (List<CibWord> Words, PcsFlags Flags) Split(List<CibWord> allWords)
    {
        var words = new List<CibWord>();
        var flags = new PcsFlags();
        for (var i = 0; i < allWords.Count; i++)
        {
            var word = allWords[i];
            if (word.IsKeyword("--")) return ([.. words, .. allWords.Skip(i + 1)], flags);
            // Join a flag and its value into one word, so that "--group web" becomes "--group=web".
            if (word.IsKeyword(FlagsWithValue) && i + 1 < allWords.Count)
            {
                i++;
                word = word.WithText($"{word.Text}={allWords[i].Text}");
            }

            // The first word names the command. A negative score begins with a dash, but is no flag.
            var isPositional = i == 0 || word.Text is not ['-', ..] || CibValue.ParseScore(word.Text) is not null;

            // pcs 0.9 writes "pcs resource create … --clone a=b", where later versions have "clone a=b". Such a flag
            // becomes the positional keyword, so that the options after it stay attached to it.
            var isKeywordFlag = word.IsKeyword("--clone", "--master") && words is [_, _, { Text: "create" }, ..];
            if (isKeywordFlag) words.Add(word.Slice("--".Length));
            else if (isPositional) words.Add(word);
            else if (!IgnoredFlags.Contains(word.Name)) flags.Unconsumed.Add(word);
        }

        return (words, flags);
    }

    /// <summary>
    /// Removes a flag and returns its value, or the flag itself if it has no value. Returns null if the flag was not
    /// given.
    /// </summary>
    public CibWord? Consume(string name)
    {
        if (Unconsumed.Find(each => each.Name == name) is not { } flag) return null;
        Unconsumed.Remove(flag);
        return flag.WithText(flag.Value);
    }

    /// <summary>Removes the named flags, and returns them as name-value pairs without the leading dashes.</summary>
    public List<CibWord> ConsumePairs(params string[] names)
    {
        var matching = Unconsumed.FindAll(each => names.Contains(each.Name));
        Unconsumed.RemoveAll(matching.Contains);
        return matching.ConvertAll(each => each.Slice("--".Length));
    }
}
