using System.IO.Hashing;
using Ocf.Cli;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>Identifies this build of Ocf precisely enough to reproduce a run.</summary>
internal static class BuildIdentity
{
    /// <summary>The version, and a digest of the builds of all assemblies that can affect a run.</summary>
    public static string Identity { get; } = $"ocf {VersionAction.Version}, build {HashAssemblies(
        typeof(Invariant), typeof(Scenario), typeof(ScenarioRunner), typeof(BuildIdentity))}";

    private static string HashAssemblies(params Type[] types)
    {
        var hash = new XxHash3();
        foreach (var type in types) hash.Append(type.Module.ModuleVersionId.ToByteArray());
        return SimulatedRun.FormatHash(hash.GetCurrentHashAsUInt64());
    }
}
