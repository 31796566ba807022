namespace Ocf.Scenarios;

/// <summary>The actions that can be performed on an instance by hand, bypassing the cluster.</summary>
internal enum ManualAction
{
    Start,
    Stop,
    Promote,
    Demote,

    /// <summary>Stops the instance where it runs, and starts it on the given node.</summary>
    Move,
}
