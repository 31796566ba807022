using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>Another site that competes for one ticket: a simple model, or a whole cluster.</summary>
internal interface IControllableRivalSite : IRivalSite
{
    /// <summary>Performs an action at the site, and returns a callback that ends it.</summary>
    Action Perform(OtherSiteAction action);
}
