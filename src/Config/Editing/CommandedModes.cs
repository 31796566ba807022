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
    public static IEnumerable<string> FindMarkedModes(string fileText) =>
        Modes.Where(mode => fileText.Contains(MarkerPrefix + mode, StringComparison.Ordinal));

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
    public static string PreserveModes(string runningText, string fileText)
    {
        var unmarkedModes = FindMarkedModes(runningText).Except(FindMarkedModes(fileText));
        var omittedModes =
            unmarkedModes.Where(mode => ReadMode(mode, runningText) == true && ReadMode(mode, fileText) is null);
        return omittedModes.Aggregate(fileText, (text, mode) => WithMarker(WithMode(text, mode, true), mode));
    }

    /// <summary>
    /// Adjusts an earlier revision for a rollback, so that it neither ends a mode that a command has set nor brings one
    /// back.
    /// </summary>
    public static string PreserveModesInRollback(string runningText, string earlierText)
    {
        foreach (var mode in FindMarkedModes(runningText).Union(FindMarkedModes(earlierText)).ToArray())
        {
            earlierText = WithMode(earlierText, mode, ReadMode(mode, runningText));
            earlierText = WithoutMarker(earlierText, mode);
            if (FindMarkedModes(runningText).Contains(mode)) earlierText = WithMarker(earlierText, mode);
        }

        return earlierText;
    }

    /// <summary>
    /// Copies the running file's markers to a new file. <see cref="PreserveModes"/> then carries no mode over, so the
    /// new file overrides the modes that commands have set.
    /// </summary>
    public static string OverrideModes(string runningText, string fileText) =>
        FindMarkedModes(runningText).Aggregate(fileText, WithMarker);

    /// <summary>The modes that are on in only one of two files, with their state in the first.</summary>
    public static IEnumerable<(string Mode, bool IsOn)> FindDifferingModes(string fileText, string otherText) =>
        from mode in Modes
        let isOn = ReadMode(mode, fileText) == true
        where isOn != (ReadMode(mode, otherText) == true)
        select (mode, isOn);

    public static string GetCommandToEndMode(string mode) =>
        mode == "fencing-disarmed" ? "ocf fence arm" : $"ocf property set {mode}=false";

    /// <summary>Removes the markers of modes that are back at their defaults.</summary>
    public static string RemoveStaleMarkers(string fileText) =>
        FindMarkedModes(fileText).Where(mode => ReadMode(mode, fileText) is null).Aggregate(fileText, WithoutMarker);

    /// <summary>Returns whether the file switches a mode on or off, or null if it does not set the mode.</summary>
    private static bool? ReadMode(string mode, string fileText)
    {
        if (!fileText.Contains(mode, StringComparison.Ordinal)) return null;
        var source = new SourceText(fileName: "", fileText);
        var root = YamlTree.Read(source, new Diagnostics(source)) as YamlMapping;
        return (root?.Find("properties") as YamlMapping)?.FlagOf(mode);
    }

    /// <summary>Returns the file with a mode switched on or off. A null value removes the property.</summary>
    private static string WithMode(string fileText, string mode, bool? value)
    {
        if (ReadMode(mode, fileText) == value) return fileText;
        var edit = new SetProperties([$"{mode}={value?.ToString().ToLowerInvariant()}"]);
        return edit.Change(fileText, out _) ?? fileText;
    }

    private static string WithMarker(string fileText, string mode)
    {
        if (FindMarkedModes(fileText).Contains(mode)) return fileText;
        var lineBreak = fileText.EndsWith('\n') ? "" : "\n";
        return $"{fileText}{lineBreak}{MarkerPrefix}{mode}\n";
    }

    private static string WithoutMarker(string fileText, string mode) =>
        string.Join('\n', fileText.Split('\n').Where(line => line.Trim() != MarkerPrefix + mode));
}
