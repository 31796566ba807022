namespace Ocf.Grpc;

/// <summary>The kind of a gRPC call, which decides its timeout and the limit that it counts against.</summary>
internal enum CallKind
{
    /// <summary>
    /// A ping never waits behind other calls, because a late answer would make the client lose its holds.
    /// </summary>
    Ping,

    /// <summary>A single request that changes nothing.</summary>
    Read,

    /// <summary>A single request that changes something.</summary>
    Change,

    /// <summary>A watch, subscription or job, which has a connection to the node for as long as it lasts.</summary>
    Stream,

    /// <summary>A hold, such as a lock. It shares its connection to the node with other holds.</summary>
    Hold,
}
