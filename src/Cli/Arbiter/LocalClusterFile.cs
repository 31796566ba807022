using System.CommandLine;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Loads the local cluster file for commands that prepare a witness. These commands need no running node.
/// </summary>
internal static class LocalClusterFile
{
    /// <summary>Adds the <c>--config</c> option to a command, and an action that reads the file.</summary>
    /// <param name="run">Runs the command, given the path of the file and its parsed content.</param>
    public static Command AddAction(Command command, Action<ParseResult, string, ClusterFile> run)
    {
        var config = new Option<string>("--config")
        {
            Description = "The cluster file",
            DefaultValueFactory = _ => Client.NodeSocket.InstalledClusterFile,
        };
        command.Add(config);
        command.SetAction(parsed =>
        {
            var path = parsed.GetRequiredValue(config);
            if (!File.Exists(path))
                throw new CommandFailure(
                    ExitCode.NoSuchObject, $"there is no file {path}; run this on a node, or give --config");
            try
            {
                run(parsed, path, ConfigurationApplier.ParseClusterFile(File.ReadAllBytes(path), path));
            }
            catch (Exception exception) when (exception is ConfigurationFault or IOException)
            {
                throw new CommandFailure(
                    exception is IOException ? ExitCode.CannotCreate : ExitCode.BadConfiguration, exception.Message);
            }
        });
        return command;
    }
}
