namespace Ocf.Scenarios;

/// <summary>What happens to an instance without the cluster.</summary>
internal enum HandAction
{
    Start,
    Stop,
    Promote,
    Demote,

    /// <summary>It is stopped where it runs, and started on the node.</summary>
    Move,
}
