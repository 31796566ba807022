using System.Globalization;

namespace Ocf.Testing;

/// <summary>
/// A node's connection to a store of keys and values outside the cluster, such as a database. Each operation is atomic.
/// A request that has been sent still arrives after its cancellation, or after a crash of its sender. Partitions of the
/// cluster do not affect the store.
/// </summary>
/// <remarks>
/// An operation may carry a fencing token. It fails with a <see cref="StaleTokenException"/> if the store has seen a
/// greater one. It fails with a <see cref="TimeoutException"/> if its request or its reply is lost, so it may then have
/// taken effect.
/// </remarks>
public sealed class SimulatedStore
{
    private readonly ApplicationProcess _process;
    private readonly StoreServer _server;

    internal SimulatedStore(ApplicationProcess process, StoreServer server)
    {
        _process = process;
        _server = server;
    }

    /// <summary>Returns the value of a key, or null if it has none.</summary>
    public Task<string?> ReadAsync(string key, ulong? token = null, CancellationToken cancellation = default) =>
        SendAsync("read", key, token, static _ => null, cancellation);

    /// <summary>Sets the value of a key.</summary>
    public Task WriteAsync(string key, string value, ulong? token = null, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(value);
        return SendAsync("write", key, token, _ => value, cancellation);
    }

    /// <summary>
    /// Sets a key only if it has the expected value. A null <paramref name="expected"/> means that it must have none.
    /// </summary>
    /// <returns>Whether the key had the expected value, and so was set.</returns>
    public async Task<bool> CompareAndSetAsync(
        string key, string? expected, string value, ulong? token = null, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(value);
        var previous =
            await SendAsync("compare-and-set", key, token, old => old == expected ? value : null, cancellation)
                .ConfigureAwait(false);
        return previous == expected;
    }

    /// <summary>Adds an amount to the number stored under a key. A missing key counts as zero.</summary>
    /// <exception cref="FormatException">The key's value is not a number.</exception>
    public Task AddAsync(string key, long amount, ulong? token = null, CancellationToken cancellation = default) =>
        SendAsync("add", key, token, old => Sum(old, amount), cancellation);

    private static string Sum(string? number, long amount) =>
        (long.Parse(number ?? "0", CultureInfo.InvariantCulture) + amount).ToString(CultureInfo.InvariantCulture);

    /// <summary>
    /// Sends an operation, and returns the key's previous value. <paramref name="change"/> computes the new value from
    /// that one, or returns null to leave it unchanged.
    /// </summary>
    private Task<string?> SendAsync(
        string verb, string key, ulong? token, Func<string?, string?> change, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(key);
        if (cancellation.IsCancellationRequested) return Task.FromCanceled<string?>(cancellation);
        var request = new StoreRequest(_process, verb, key, token, change);
        if (_process.VerifyCaller()) _server.Send(request);
        return request.Reply.Task.WaitAsync(cancellation);
    }
}

/// <summary>The store has refused an operation, because it has seen a greater fencing token.</summary>
public sealed class StaleTokenException : Exception
{
    internal StaleTokenException(ulong token, ulong greatest)
        : base($"the fencing token {token} is below {greatest}")
    {
    }
}

/// <summary>The delays and faults of a <see cref="SimulatedStore"/>.</summary>
public sealed record StoreOptions
{
    /// <summary>The longest time that a request or a reply travels. The default is 20 ms.</summary>
    public TimeSpan MaxDelay
    {
        get;
        init => field = value > TimeSpan.Zero ? value : throw new ArgumentOutOfRangeException(nameof(MaxDelay));
    } = TimeSpan.FromMilliseconds(20);

    /// <summary>The share of operations that time out. Half of these have taken effect. The default is 0.01.</summary>
    public double LossRate
    {
        get;
        init => field = value is >= 0 and <= 1 ? value : throw new ArgumentOutOfRangeException(nameof(LossRate));
    } = 0.01;
}

/// <summary>
/// The true contents and writes of a <see cref="SimulatedStore"/>, for assertions. It includes writes whose replies
/// were lost.
/// </summary>
public sealed class StoreHistory
{
    private readonly SortedDictionary<string, string> _values = new(StringComparer.Ordinal);
    private readonly List<StoreWrite> _writes = [];

    internal StoreHistory()
    {
    }

    /// <summary>The present value of each key.</summary>
    public IReadOnlyDictionary<string, string> Values => _values;

    /// <summary>All writes that have taken effect, in their order.</summary>
    public IReadOnlyList<StoreWrite> Writes => _writes;

    internal void Apply(StoreWrite write)
    {
        _values[write.Key] = write.Value;
        _writes.Add(write);
    }
}

/// <summary>A write that has taken effect in a <see cref="SimulatedStore"/>.</summary>
/// <param name="At">The virtual time since the run began.</param>
/// <param name="Node">The name of the node that has sent it.</param>
/// <param name="Key">The key.</param>
/// <param name="Value">Its new value.</param>
public sealed record StoreWrite(TimeSpan At, string Node, string Key, string Value);
