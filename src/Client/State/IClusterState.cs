using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Ocf.Groups;

namespace Ocf.Client;

/// <inheritdoc cref="ClusterState"/>
public interface IClusterState
{
    /// <inheritdoc cref="ClusterState.GetAsync"/>
    Task<Entry?> GetAsync(string key, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterState.ListAsync"/>
    Task<IReadOnlyList<Entry>> ListAsync(string prefix = "", CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterState.ListKnownAsync"/>
    Task<IReadOnlyList<Entry>> ListKnownAsync(string prefix = "", CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterState.SetAsync(string, string, CancellationToken)"/>
    Task<ulong> SetAsync(string key, string value, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterState.SetAsync(string, ReadOnlyMemory{byte}, CancellationToken)"/>
    Task<ulong> SetAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterState.SetAsync(string, long, CancellationToken)"/>
    Task<ulong> SetAsync(string key, long value, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterState.AddAsync"/>
    Task<long> AddAsync(string key, long amount = 1, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterState.TrySetAsync"/>
    Task<bool> TrySetAsync(string key, string value, ulong revision, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterState.TryChangeAsync(IReadOnlyDictionary{string, ulong}, IReadOnlyDictionary{string,
    /// string}, CancellationToken)"/>
    Task<ulong?> TryChangeAsync(
        IReadOnlyDictionary<string, ulong> expected, IReadOnlyDictionary<string, string?> writes,
        CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterState.TryChangeAsync(IReadOnlyDictionary{string, ulong}, IReadOnlyList{StateWrite},
    /// CancellationToken)"/>
    Task<ulong?> TryChangeAsync(
        IReadOnlyDictionary<string, ulong> expected, IReadOnlyList<StateWrite> writes,
        CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterState.RemoveAsync"/>
    Task RemoveAsync(string key, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterState.WatchAsync(string, CancellationToken)"/>
    IAsyncEnumerable<StateUpdate> WatchAsync(string prefix = "", CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterState.WatchAsync(string, ulong, bool, CancellationToken)"/>
    IAsyncEnumerable<StateUpdate> WatchAsync(
        string prefix, ulong after, bool resynchronise = false, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterState.SetAsync(string, string, TimeSpan, CancellationToken)"/>
    [OverloadResolutionPriority(-1),
        SuppressMessage("ApiDesign", "RS0026", Justification = ApiCompatibility.OverloadJustification)]
    Task<ulong> SetAsync(string key, string value, TimeSpan timeToLive, CancellationToken cancellation = default) =>
        throw ApiCompatibility.NotImplementedBy(this);

    /// <inheritdoc cref="ClusterState.TryChangeAsync(IReadOnlyDictionary{string, ulong}, IReadOnlyList{StateWrite},
    /// TimeSpan, CancellationToken)"/>
    [OverloadResolutionPriority(-1),
        SuppressMessage("ApiDesign", "RS0026", Justification = ApiCompatibility.OverloadJustification)]
    Task<ulong?> TryChangeAsync(
        IReadOnlyDictionary<string, ulong> expected, IReadOnlyList<StateWrite> writes, TimeSpan timeToLive,
        CancellationToken cancellation = default) => throw ApiCompatibility.NotImplementedBy(this);

    /// <inheritdoc cref="ClusterState.HoldAsync"/>
    Task<IHold> HoldAsync(string key, string value, CancellationToken cancellation = default) =>
        throw ApiCompatibility.NotImplementedBy(this);
}
