using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>A version of the <c>ocf</c> executable that the nodes of a lab can run.</summary>
/// <param name="Command">The executable file.</param>
/// <param name="Remark">Text to append to "starts" in the timeline, such as the release; may be empty.</param>
/// <param name="NewestLevel">The highest protocol level that the program may use.</param>
internal sealed record LabProgram(string Command, int NewestLevel, string Remark = "")
{
    /// <summary>The program of this version.</summary>
    public static LabProgram Current { get; } = new(InstalledPrograms.Node, ProtocolLevel.Newest);

    public bool IsEarlierRelease => Command != Current.Command;

    public string QuotedCommand => LabShell.Quote(Command);

    /// <summary>The program with which the nodes of a scenario begin.</summary>
    public static LabProgram InitialFor(Scenario scenario) => EarlierRelease.Of(scenario) is { } release
        ? new(release.Program, Upgrade.GetProtocolLevels(scenario).Oldest, $", release {release.Name}")
        : Current;

    /// <summary>
    /// Returns the shell command that runs a node. If the current executable plays the part of an older version, the
    /// command limits its protocol level.
    /// </summary>
    public string NodeCommand(string arguments)
    {
        var isLevelCapped = !IsEarlierRelease && NewestLevel < Current.NewestLevel;
        return $"{QuotedCommand} {arguments}" + (isLevelCapped ? $" --max-protocol-level {NewestLevel}" : "");
    }
}
