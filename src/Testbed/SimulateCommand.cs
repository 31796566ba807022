using System.CommandLine;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary><c>ocf sim</c>: the parent of the commands that use the simulator.</summary>
internal static class SimulateCommand
{
    public static Command Create(Terminal terminal) => new("sim", "Run clusters in virtual time, deterministically")
    {
        RunCommand.Create(terminal),
        ExploreCommand.Create(terminal),
        MergeCommand.Create(terminal),
        GenerateCommand.Create(terminal),
        ValidateCommand.Create(terminal),
        FormatCommand.Create(terminal),
        DiffCommand.Create(terminal),
        ReplayCommand.Create(terminal),
        DeterminismCommand.Create(terminal),
        HashCommand.Create(terminal),
        CheckCommand.Create(terminal),
        TimelineCommand.Create(terminal),
        ShrinkCommand.Create(terminal),
        SchemaCommand.Create(terminal),
        MatrixCommand.Create(terminal),
        BenchCommand.Create(terminal),
    };
}
