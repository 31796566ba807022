using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>The cluster of another site: a second world, whose events happen within those of the first.</summary>
internal interface IOtherCluster
{
    World World { get; }

    string Name { get; }

    void Start();

    /// <summary>Advances the other world's clock to the present, and runs an action in it.</summary>
    void RunInWorld(Action<IScenarioHost> action);

    IControllableRivalSite RivalFor(ArbitratedTicket ticket);
}
