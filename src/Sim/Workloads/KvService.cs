using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A simulated key-value service on storage that all nodes share, like a database on a mirrored disk. It answers
/// correctly only while the cluster runs it on one node at a time, so its clients notice a split brain.
/// </summary>
/// <remarks>
/// MODEL: a copy runs on each node where all of the service's resources are actually active. A copy reads the storage
/// once, at its start, and answers from memory. It writes to the storage and to its memory atomically. It thus misses
/// the writes of a second copy, and gives stale answers. A copy ends with its resources, and loses its pending work. A
/// frozen machine does nothing, and later continues where it stopped.
/// </remarks>
internal sealed class KvService(World world, IReadOnlyList<int> resources, int keyCount)
{
    private readonly long?[] _storage = new long?[keyCount];
    private readonly KvServiceInstance?[] _copies = new KvServiceInstance?[world.Nodes.Length];

    /// <summary>The nodes that answer, or would if they were not frozen.</summary>
    public NodeSet ActiveNodes { get; private set; }

    public KvServiceInstance? CopyOn(NodeId node) => _copies[node.Index];

    /// <summary>Starts and ends copies to match the nodes on which the resources are active.</summary>
    public void UpdateCopies()
    {
        var active = world.Configuration.AllNodes;
        foreach (var resource in resources) active &= world.Truth.Resource(resource).ActiveOn;
        if (active == ActiveNodes) return;
        foreach (var node in world.Configuration.AllNodes)
            if (active.Contains(node) != ActiveNodes.Contains(node))
                _copies[node.Index] = active.Contains(node) ? new KvServiceInstance([.. _storage]) : null;
        ActiveNodes = active;
    }

    /// <summary>Applies an operation. This is the instant at which it takes effect.</summary>
    public void Execute(KvServiceInstance copy, KvRequest request)
    {
        request.IsDone = true;
        ref var cached = ref copy.Memory[request.Key];
        // A compare-and-set is refused if the key does not have the expected value.
        request.IsRefused = request.Function == KvFunction.Cas && cached != request.Expected;
        if (request.Function == KvFunction.Read)
        {
            request.Result = cached;
        }
        else if (!request.IsRefused)
        {
            _storage[request.Key] = request.NewValue;
            cached = request.NewValue;
        }
    }
}
