namespace Ocf.Scenarios;

/// <summary>
/// Preserves the temporary modes, such as <c>maintenance-mode</c>, that an operator has set by command. A marker
/// comment in the cluster file records each such mode, so that applying a file that omits the mode does not end it. A
/// file that has the marker was derived from the running one, and is applied as it is.
/// </summary>
internal static class CommandedModes
{
    private const string Prefix = "# ocf-set-by-command: ";

    private static readonly string[] Modes = ["fencing-disarmed", "maintenance-mode", "stop-all-resources"];

    /// <summary>Returns the modes for which the text of a cluster file has a marker.</summary>
    public static IEnumerable<string> In(string file) =>
        Modes.Where(mode => file.Contains(Prefix + mode, StringComparison.Ordinal));

    /// <summary>Adds markers for the modes that a command has changed.</summary>
    public static string Mark(string before, string after)
    {
        var changedModes = Modes.Where(mode => ValueOf(mode, before) != ValueOf(mode, after));
        return changedModes.Aggregate(after, WithMark);
    }

    /// <summary>
    /// Returns a new file with each mode added that a command has switched on in the running file, unless the new file
    /// sets or marks that mode itself.
    /// </summary>
    public static string Keep(string running, string file)
    {
        var unmarkedModes = In(running).Except(In(file));
        var omittedModes = unmarkedModes.Where(mode => ValueOf(mode, running) == true && ValueOf(mode, file) is null);
        return omittedModes.Aggregate(file, (text, mode) => WithMark(With(text, mode, true), mode));
    }

    /// <summary>
    /// Adjusts an earlier revision for a rollback, so that it neither ends a mode that a command has set nor brings one
    /// back.
    /// </summary>
    public static string KeepInRollback(string running, string earlier)
    {
        foreach (var mode in In(running).Union(In(earlier)).ToArray())
        {
            earlier = With(earlier, mode, ValueOf(mode, running));
            earlier = WithoutMark(earlier, mode);
            if (In(running).Contains(mode)) earlier = WithMark(earlier, mode);
        }

        return earlier;
    }

    /// <summary>Adds markers to the file, so that it overrides the modes that commands have set.</summary>
    public static string Override(string running, string file) => In(running).Aggregate(file, WithMark);

    /// <summary>The modes that are on in only one of two files, with their state in the first.</summary>
    public static IEnumerable<(string Mode, bool IsOn)> Differences(string file, string other) =>
        from mode in Modes
        let isOn = ValueOf(mode, file) == true
        where isOn != (ValueOf(mode, other) == true)
        select (mode, isOn);

    public static string CommandToEnd(string mode) =>
        mode == "fencing-disarmed" ? "ocf fence arm" : $"ocf property set {mode}=false";

    /// <summary>Removes the markers of modes that are back at their defaults.</summary>
    public static string Prune(string file) =>
        In(file).Where(mode => ValueOf(mode, file) is null).Aggregate(file, WithoutMark);

    /// <summary>Returns whether the file switches a mode on or off, or null if it does not set the mode.</summary>
    private static bool? ValueOf(string mode, string file)
    {
        if (!file.Contains(mode, StringComparison.Ordinal)) return null;
        var source = new SourceText(fileName: "", file);
        var root = YamlTree.Read(source, new Diagnostics(source)) as YamlMapping;
        return (root?.Find("properties") as YamlMapping)?.FlagOf(mode);
    }

    /// <summary>Returns the file with a mode switched on or off. A null value removes the property.</summary>
    private static string With(string file, string mode, bool? value)
    {
        if (ValueOf(mode, file) == value) return file;
        var edit = new SetProperties([$"{mode}={value?.ToString().ToLowerInvariant()}"]);
        return edit.Change(file, out _) ?? file;
    }

    private static string WithMark(string file, string mode)
    {
        if (In(file).Contains(mode)) return file;
        var lineBreak = file.EndsWith('\n') ? "" : "\n";
        return $"{file}{lineBreak}{Prefix}{mode}\n";
    }

    private static string WithoutMark(string file, string mode) =>
        string.Join('\n', file.Split('\n').Where(line => line.Trim() != Prefix + mode));
}
