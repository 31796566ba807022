namespace Ocf.Scenarios;

/// <summary>
/// Preserves the temporary modes, such as <c>maintenance-mode</c>, that an operator has set by command. Suppose an
/// operator switches maintenance mode on, and then applies an older file that does not mention it. That must not end
/// the mode. So the command also adds a marker comment to the running cluster file, and the mode is carried over to the
/// new file. A new file that has the marker was derived from the running file, and is applied as it is.
/// </summary>
internal static class CommandedModes
{
    private const string MarkerPrefix = "# ocf-set-by-command: ";

    private static readonly string[] Modes = ["fencing-disarmed", "maintenance-mode", "stop-all-resources"];

    /// <summary>Returns the modes for which the text of a cluster file has a marker.</summary>
    public static IEnumerable<string> FindMarkedModes(string file) =>
        Modes.Where(mode => file.Contains(MarkerPrefix + mode, StringComparison.Ordinal));

    /// <summary>Adds markers for the modes that a command has changed.</summary>
    public static string MarkChangedModes(string before, string after)
    {
        var changedModes = Modes.Where(mode => ReadMode(mode, before) != ReadMode(mode, after));
        return changedModes.Aggregate(after, WithMarker);
    }

    /// <summary>
    /// Returns the new file with the modes added that commands have switched on in the running file. A mode that the
    /// new file sets or marks itself is left as it is.
    /// </summary>
    public static string PreserveModes(string runningFile, string file)
    {
        var unmarkedModes = FindMarkedModes(runningFile).Except(FindMarkedModes(file));
        var omittedModes =
            unmarkedModes.Where(mode => ReadMode(mode, runningFile) == true && ReadMode(mode, file) is null);
        return omittedModes.Aggregate(file, (text, mode) => WithMarker(WithMode(text, mode, true), mode));
    }

    /// <summary>
    /// Adjusts an earlier revision for a rollback, so that it neither ends a mode that a command has set nor brings one
    /// back.
    /// </summary>
    public static string PreserveModesInRollback(string runningFile, string earlierFile)
    {
        foreach (var mode in FindMarkedModes(runningFile).Union(FindMarkedModes(earlierFile)).ToArray())
        {
            earlierFile = WithMode(earlierFile, mode, ReadMode(mode, runningFile));
            earlierFile = WithoutMarker(earlierFile, mode);
            if (FindMarkedModes(runningFile).Contains(mode)) earlierFile = WithMarker(earlierFile, mode);
        }

        return earlierFile;
    }

    /// <summary>
    /// Copies the running file's markers to a new file. <see cref="PreserveModes"/> then carries no mode over, so the
    /// new file overrides the modes that commands have set.
    /// </summary>
    public static string OverrideModes(string runningFile, string file) =>
        FindMarkedModes(runningFile).Aggregate(file, WithMarker);

    /// <summary>The modes that are on in only one of two files, with their state in the first.</summary>
    public static IEnumerable<(string Mode, bool IsOn)> FindDifferingModes(string file, string other) =>
        from mode in Modes
        let isOn = ReadMode(mode, file) == true
        where isOn != (ReadMode(mode, other) == true)
        select (mode, isOn);

    public static string GetCommandToEndMode(string mode) =>
        mode == "fencing-disarmed" ? "ocf fence arm" : $"ocf property set {mode}=false";

    /// <summary>Removes the markers of modes that are back at their defaults.</summary>
    public static string RemoveStaleMarkers(string file) =>
        FindMarkedModes(file).Where(mode => ReadMode(mode, file) is null).Aggregate(file, WithoutMarker);

    /// <summary>Returns whether the file switches a mode on or off, or null if it does not set the mode.</summary>
    private static bool? ReadMode(string mode, string file)
    {
        if (!file.Contains(mode, StringComparison.Ordinal)) return null;
        var source = new SourceText(fileName: "", file);
        var root = YamlTree.Read(source, new Diagnostics(source)) as YamlMapping;
        return (root?.Find("properties") as YamlMapping)?.FlagOf(mode);
    }

    /// <summary>Returns the file with a mode switched on or off. A null value removes the property.</summary>
    private static string WithMode(string file, string mode, bool? value)
    {
        if (ReadMode(mode, file) == value) return file;
        var edit = new SetProperties([$"{mode}={value?.ToString().ToLowerInvariant()}"]);
        return edit.Change(file, out _) ?? file;
    }

    private static string WithMarker(string file, string mode)
    {
        if (FindMarkedModes(file).Contains(mode)) return file;
        var lineBreak = file.EndsWith('\n') ? "" : "\n";
        return $"{file}{lineBreak}{MarkerPrefix}{mode}\n";
    }

    private static string WithoutMarker(string file, string mode) =>
        string.Join('\n', file.Split('\n').Where(line => line.Trim() != MarkerPrefix + mode));
}
