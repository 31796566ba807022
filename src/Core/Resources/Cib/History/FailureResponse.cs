namespace Ocf.Resources.Scheduling;

/// <summary>What a failure leads to (<c>on-fail</c>), in ascending order: the gravest of several decides.</summary>
internal enum FailureResponse
{
    Ignore,
    Demote,
    Restart,
    RestartContainer,

    /// <summary>The default for the connection with a remote node: that node is fenced, not the member.</summary>
    ResetRemote,
    Block,
    Stop,
    Standby,
    Fence,
}
