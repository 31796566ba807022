using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>Another site of one ticket: a model, or a whole cluster.</summary>
internal interface IRival : IRivalSite
{
    /// <summary>Returns how to end it.</summary>
    Action Do(RivalAct act);
}
