using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>The operations of a key-value client. <c>Cas</c> is compare-and-set.</summary>
internal enum KvFunction
{
    Read,
    Write,
    Cas,
}

/// <summary>One operation of a key-value client, with the state of its processing and its result.</summary>
/// <param name="client">The client that makes the request.</param>
/// <param name="function">The kind of operation.</param>
/// <param name="newValue">
/// The value to write. A <c>cas</c> writes it only if the current value is <paramref name="expected"/>.
/// </param>
internal sealed class KvRequest(KvClient client, KvFunction function, int key, long newValue, long? expected)
{
    public KvClient Client => client;

    public KvFunction Function => function;

    public int Key => key;

    public long NewValue => newValue;

    public long? Expected => expected;

    /// <summary>The time at which the client began the operation.</summary>
    public long InvokedAt { get; init; }

    public NodeId Node { get; set; }

    /// <summary>
    /// The instance of the service that the client is connected to. The connection ends with that instance.
    /// </summary>
    public KvServiceInstance? Instance { get; set; }

    public bool IsDone { get; set; }

    public long? Result { get; set; }

    /// <summary>The revision of the value that was read or written, if values have revisions.</summary>
    public ulong Revision { get; set; }

    /// <summary>A <c>cas</c> found another value than the expected one.</summary>
    public bool IsRefused { get; set; }
}

/// <summary>One instance of the key-value service on a node, from the start of its resource to its end.</summary>
/// <param name="Memory">The value of each key; null for a key without a value.</param>
internal sealed record KvServiceInstance(long?[] Memory);
