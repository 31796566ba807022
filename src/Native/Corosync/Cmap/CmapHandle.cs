using System.Collections.Concurrent;
using Ocf.Client;

namespace Ocf.Native;

/// <summary>Implements a <c>cmap_handle_t</c>. Each read asks the node, and an iteration works on a snapshot.</summary>
internal sealed class CmapHandle : NodeHandle
{
    private readonly ConcurrentDictionary<long, ConcurrentQueue<CmapEntry>> _iterations = [];
    private long _lastIteration;

    public CmapEntry Get(string key) => ReadEntries().FirstOrDefault(entry => entry.Key == key)
        ?? throw new CsException(CsError.NotExist, $"there is no key {key}");

    public byte[] Get(string key, CmapType type)
    {
        var entry = Get(key);
        if (entry.Type != type) throw new CsException(CsError.InvalidParam, $"{key} has the type {entry.Type}");
        return entry.Value;
    }

    public long BeginIteration(string prefix)
    {
        var iteration = Interlocked.Increment(ref _lastIteration);
        var entries = ReadEntries()
            .Where(entry => entry.Key.StartsWith(prefix, StringComparison.Ordinal))
            .OrderBy(entry => entry.Key, StringComparer.Ordinal);
        _iterations[iteration] = new ConcurrentQueue<CmapEntry>(entries);
        return iteration;
    }

    public CmapEntry Next(long iteration)
    {
        if (!_iterations.TryGetValue(iteration, out var remaining)) throw UnknownIterationError(iteration);
        if (!remaining.TryDequeue(out var entry)) throw new CsException(CsError.NoSections, "there are no more keys");
        return entry;
    }

    public void EndIteration(long iteration)
    {
        if (!_iterations.TryRemove(iteration, out _)) throw UnknownIterationError(iteration);
    }

    private static CsException UnknownIterationError(long iteration) =>
        new(CsError.BadHandle, $"there is no iteration {iteration}");

    /// <summary>
    /// Lists all entries lazily, so that a key that comes from the status does not require fetching the cluster file.
    /// </summary>
    private IEnumerable<CmapEntry> ReadEntries()
    {
        var nodes = ReadNodes();
        foreach (var entry in CmapKeys.CreateEntries(nodes)) yield return entry;
        foreach (var entry in ReadConfigurationEntries(nodes)) yield return entry;
    }

    /// <summary>Returns the entries that come from the cluster file, or none if the user may not read it.</summary>
    private IEnumerable<CmapEntry> ReadConfigurationEntries(NodeList nodes)
    {
        try
        {
            return CmapKeys.CreateEntries(ReadConfiguration(), nodes);
        }
        catch (RequestRefusedException refusal) when (refusal.IsForbidden)
        {
            return [];
        }
    }
}
