using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>A program <c>ocf</c> that nodes of a lab can run.</summary>
/// <param name="Command">The file, after what runs it where it cannot run by itself.</param>
/// <param name="Remark">What is special about it, to be said behind "starts"; else empty.</param>
internal sealed record LabProgram(string[] Command, int NewestLevel, string Remark = "")
{
    /// <summary>This very program.</summary>
    public static LabProgram Ours { get; } = new(OwnCommand(), ProtocolLevel.Newest);

    public string ForShell => string.Join(' ', Command.Select(LabShell.Quote));

    /// <summary>The program with which the nodes of a scenario begin.</summary>
    public static LabProgram FirstOf(Scenario scenario) => EarlierRelease.Of(scenario) is { } release
        ? new([release.Program], Upgrade.LevelsOf(scenario).Oldest, $", release {release.Name}")
        : Ours;

    /// <summary>The line for a shell that runs a node.</summary>
    public string NodeCommand(string arguments) =>
        $"{ForShell} {arguments}"
        + (Command == Ours.Command && NewestLevel < Ours.NewestLevel ? $" --max-protocol-level {NewestLevel}" : "");

    private static string[] OwnCommand()
    {
        var path = Environment.ProcessPath ?? "ocf";
        return Path.GetFileName(path) == "dotnet" ? [path, Environment.GetCommandLineArgs()[0]] : [path];
    }
}
