namespace Ocf.Grpc;

/// <summary>Decides how long a call may last, and which limit counts it.</summary>
internal enum CallKind
{
    /// <summary>Never waits behind other calls, because a late answer costs the client its holds.</summary>
    Ping,

    Read,

    Change,

    /// <summary>A watch, subscription or job, which has a connection to the node for as long as it lasts.</summary>
    Stream,

    /// <summary>Shares its connection to the node with other holds.</summary>
    Hold,
}
