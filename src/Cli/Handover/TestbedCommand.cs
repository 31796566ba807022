using System.CommandLine;

namespace Ocf.Cli;

/// <summary>
/// A placeholder for a command of <c>ocf-testbed</c>, so that the help and completion of <c>ocf</c> list it.
/// </summary>
internal sealed class TestbedCommand(string name, string description) : Command(name, description)
{
    /// <summary>Returns the real command if this process is the testbed, and otherwise a placeholder.</summary>
    /// <param name="path">The words after <c>ocf</c>.</param>
    public static Command Create(Terminal terminal, string path, string description) =>
        terminal.Testbed?.CreateCommand(path, terminal) ?? new TestbedCommand(path.Split(' ')[^1], description);
}
