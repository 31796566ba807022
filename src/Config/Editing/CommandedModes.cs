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

    public static IEnumerable<string> In(string file) =>
        Modes.Where(mode => file.Contains(Prefix + mode, StringComparison.Ordinal));

    /// <summary>Adds markers for the modes that a command has changed.</summary>
    public static string Mark(string before, string after) => Modes
        .Where(mode => ValueOf(mode, before) != ValueOf(mode, after)).Aggregate(after, WithMark);

    /// <summary>Returns the file with the modes added that commands have switched on and that it omits.</summary>
    public static string Keep(string running, string file) => In(running).Except(In(file))
        .Where(mode => ValueOf(mode, running) == true && ValueOf(mode, file) is null)
        .Aggregate(file, (text, mode) => WithMark(With(text, mode, true), mode));

    /// <summary>
    /// Adjusts an earlier revision for a rollback, so that it neither ends a mode that a command has set nor brings one
    /// back.
    /// </summary>
    public static string KeepInRollback(string running, string earlier)
    {
        foreach (var mode in In(running).Union(In(earlier)).ToArray())
        {
            earlier = WithoutMark(With(earlier, mode, ValueOf(mode, running)), mode);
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

    private static bool? ValueOf(string mode, string file)
    {
        if (!file.Contains(mode, StringComparison.Ordinal)) return null;
        var source = new SourceText(fileName: "", file);
        var root = YamlTree.Read(source, new Diagnostics(source)) as YamlMapping;
        return (root?.Find("properties") as YamlMapping)?.FlagOf(mode);
    }

    private static string With(string file, string mode, bool? value) => ValueOf(mode, file) == value
        ? file
        : new SetProperties([$"{mode}={value?.ToString().ToLowerInvariant()}"]).Change(file, out _) ?? file;

    private static string WithMark(string file, string mode) =>
        In(file).Contains(mode) ? file : $"{file}{(file.EndsWith('\n') ? "" : "\n")}{Prefix}{mode}\n";

    private static string WithoutMark(string file, string mode) =>
        string.Join('\n', file.Split('\n').Where(line => line.Trim() != Prefix + mode));
}
