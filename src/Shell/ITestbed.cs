using System.CommandLine;
using Ocf.Configuration;

namespace Ocf.Cli;

/// <summary>
/// Supplies the simulation commands and scenario support that the program <c>ocf-testbed</c> adds to <c>ocf</c>.
/// </summary>
internal interface ITestbed
{
    /// <summary>Creates the command that <paramref name="path"/> names, such as <c>group bench</c>.</summary>
    Command CreateCommand(string path, Terminal terminal);

    /// <summary>
    /// Prints the diagnostics of a scenario file. Returns a phrase that describes the scenario's size, or null if it
    /// has errors.
    /// </summary>
    string? CheckScenario(byte[] bytes, string path, Terminal terminal);

    /// <summary>Reads the cluster configuration from a scenario file. Returns null if the file has errors.</summary>
    ClusterConfiguration? ReadScenarioCluster(byte[] bytes, string path);
}
