using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>Starts the clients of a <see cref="TestbedSlice"/> afresh for each run.</summary>
internal interface IProgramSource : INodePrograms
{
    /// <returns>The action to call after each event of that world.</returns>
    Action Begin(World world, ActionScheduler script, ulong seed);
}
