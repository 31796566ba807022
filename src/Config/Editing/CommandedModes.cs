namespace Ocf.Scenarios;

/// <summary>
/// The properties that an operator sets for the time of some work. A comment in the cluster file records each that a
/// command has set, so that a file which is silent on it does not end it. A file with that comment was made from the
/// running one, and counts as it is.
/// </summary>
internal static class CommandedModes
{
    private const string Prefix = "# ocf-set-by-command: ";

    private static readonly string[] Modes = ["fencing-disarmed", "maintenance-mode", "stop-all-resources"];

    public static IEnumerable<string> In(string file) =>
        Modes.Where(mode => file.Contains(Prefix + mode, StringComparison.Ordinal));

    /// <summary>Records the modes that a command has changed.</summary>
    public static string Mark(string before, string after) => Modes
        .Where(mode => ValueOf(mode, before) != ValueOf(mode, after)).Aggregate(after, WithMark);

    /// <summary>The file with the modes that commands have switched on, and on which it is silent.</summary>
    public static string Keep(string running, string file) => In(running).Except(In(file))
        .Where(mode => ValueOf(mode, running) == true && ValueOf(mode, file) is null)
        .Aggregate(file, (text, mode) => WithMark(With(text, mode, true), mode));

    /// <summary>An earlier revision, which neither ends what a command has set nor brings it back.</summary>
    public static string KeepInRollback(string running, string earlier)
    {
        foreach (var mode in In(running).Union(In(earlier)).ToArray())
        {
            earlier = WithoutMark(With(earlier, mode, ValueOf(mode, running)), mode);
            if (In(running).Contains(mode)) earlier = WithMark(earlier, mode);
        }

        return earlier;
    }

    /// <summary>The file with the comments that make it replace the modes which commands have set.</summary>
    public static string Override(string running, string file) => In(running).Aggregate(file, WithMark);

    /// <summary>The modes that are on in only one of two files, with their state in the first.</summary>
    public static IEnumerable<(string Mode, bool IsOn)> Differences(string file, string other) =>
        from mode in Modes
        let isOn = ValueOf(mode, file) == true
        where isOn != (ValueOf(mode, other) == true)
        select (mode, isOn);

    public static string CommandToEnd(string mode) =>
        mode == "fencing-disarmed" ? "ocf fence arm" : $"ocf property set {mode}=false";

    /// <summary>Without the comments of modes that are back at their defaults.</summary>
    public static string Prune(string file) =>
        In(file).Where(mode => ValueOf(mode, file) is null).Aggregate(file, WithoutMark);

    private static bool? ValueOf(string mode, string file)
    {
        if (!file.Contains(mode, StringComparison.Ordinal)) return null;
        var source = new SourceText("", file);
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
