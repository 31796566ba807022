using System.CommandLine;
using Ocf.Configuration;

namespace Ocf.Cli;

/// <summary>What the program <c>ocf-testbed</c> adds to the commands of <c>ocf</c>.</summary>
internal interface ITestbed
{
    /// <param name="path">The words after <c>ocf</c>, such as <c>group bench</c>.</param>
    Command CreateCommand(string path, Terminal terminal);

    /// <summary>Shows the diagnostics of a scenario, and returns its size in words; null if it has errors.</summary>
    string? CheckScenario(byte[] bytes, string path, Terminal terminal);

    /// <summary>The cluster of a scenario; null if the scenario has errors.</summary>
    ClusterConfiguration? ClusterOf(byte[] bytes, string path);
}
