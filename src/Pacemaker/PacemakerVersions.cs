using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Handles the option names and defaults that changed in Pacemaker 3. The scheduler and the checks use the older names.
/// </summary>
internal static class PacemakerVersions
{
    private static readonly Version Pacemaker3FeatureSet = new(3, 20);

    private static readonly (string Old, string New)[] RenamedOptions =
    [
        .. from name in (string[])["enabled", "action", "timeout", "watchdog-timeout", "max-attempts"]
           select ($"stonith-{name}", $"fencing-{name}"),
        ("fence-reaction", "fencing-reaction"), ("stop-orphan-resources", "stop-removed-resources"),
        ("stop-orphan-actions", "stop-removed-actions"),
    ];

    public static IEnumerable<string> NewNames => RenamedOptions.Select(each => each.New);

    /// <summary>Returns the old name of a renamed option, and any other name unchanged.</summary>
    public static string OldName(string option) => Array.Find(RenamedOptions, each => each.New == option).Old ?? option;

    /// <summary>Returns the new name of a renamed option, and any other name unchanged.</summary>
    public static string NewName(string option) => Array.Find(RenamedOptions, each => each.Old == option).New ?? option;

    /// <summary>
    /// Whether the CIB comes from Pacemaker 3 or later, judged by its feature set, or else by its schema, or else by
    /// the option <c>dc-version</c>. A CIB that was converted from the output of pcs or crm has only that option.
    /// </summary>
    public static bool IsAtLeast3(CibElement root)
    {
        if (Version.TryParse(root.Peek("crm_feature_set"), out var features)) return features >= Pacemaker3FeatureSet;
        // Version 4 of the CIB schema came with Pacemaker 3.
        if (root.Peek("validate-with")?.StartsWith("pacemaker-4", StringComparison.Ordinal) == true) return true;
        // dc-version is Pacemaker's version, such as 3.0.1.
        return ListOptionElements(root)
            .Any(each => each.Peek("name") == "dc-version" && each.Peek("value") is [>= '3' and <= '9', '.', ..]);
    }

    /// <summary>
    /// Returns the options under the old names that the scheduler uses. If an option is set under both names, the new
    /// name wins, even if the two are in different blocks. That does not apply to a new name in a block with a rule.
    /// </summary>
    public static List<AttributeBlock> TranslateForScheduler(IReadOnlyList<AttributeBlock> options, CibElement root)
    {
        var unconditionalNames = options.Where(block => block.Rule is null)
            .SelectMany(block => block.Values)
            .Select(pair => pair.Key);
        var overriddenOldNames = unconditionalNames.Intersect(NewNames).Select(OldName).ToList();

        // Pacemaker 3 also renamed a value: no-quorum-policy=fence used to be called suicide.
        var blocks = options.Select(block => block with
        {
            Values =
            [
                .. from pair in block.Values
                   where !overriddenOldNames.Contains(pair.Key)
                   let oldValue = pair is ("no-quorum-policy", "fence") ? "suicide" : pair.Value
                   select KeyValuePair.Create(OldName(pair.Key), oldValue),
            ],
        }).ToList();
        // Pacemaker 3 fences concurrently by default. The lowest score lets any configured value override this one.
        if (IsAtLeast3(root)) blocks.Add(new(Id: "", int.MinValue, Rule: null, [new("concurrent-fencing", "true")]));
        return blocks;
    }

    /// <summary>Returns a remark for each fencing option of a later version that the scheduler lacks.</summary>
    public static IEnumerable<CibRemark> FindUnsupportedOptions(CibElement root) =>
        from pair in ListOptionElements(root)
        let name = pair.Peek("name")
        let value = pair.Peek("value") ?? ""
        where name == "fence-remote-without-quorum"
            || (name == "node-pending-timeout" && Written.Milliseconds(value) > 0)
        select new CibRemark(pair.Line, name);

    /// <summary>Returns all elements of the CIB's <c>crm_config</c> section, without marking any as read.</summary>
    private static IEnumerable<CibElement> ListOptionElements(CibElement root) =>
        root.UnmarkedChildren.SelectMany(each => each.UnmarkedChildren)
            .Where(each => each.Name == "crm_config").SelectMany(each => each.Subtree);
}
