using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Keeps the evidence of resource failures on this node (paper 4.4.2), and streams trace entries to the clients that
/// follow a resource. The first failure is kept until a cleanup, because later ones are often only its consequences.
/// </summary>
/// <remarks>Resources are identified by their numbers, which survive a change of the configuration.</remarks>
internal sealed class ResourceTraces
{
    private readonly SortedDictionary<int, List<TraceEntry>> _failures = [];
    private readonly List<(int Resource, ClientCall Call)> _followers = [];

    public bool HasFollowers => _followers.Count > 0;

    /// <summary>Sends the entry to the resource's followers, and stores it if it is a failure.</summary>
    public void Add(int resource, TraceEntry entry, Effects effects)
    {
        Invariant.That(entry.Text != "");
        foreach (var follower in _followers)
            if (follower.Resource == resource)
                effects.Answer(follower.Call, new ResourceTraced(Exists: true, [entry]), isLast: false);
        if (!entry.IsFailure) return;
        if (!_failures.TryGetValue(resource, out var failures))
        {
            failures = [];
            _failures.Add(resource, failures);
        }

        // Keep the first failure, and drop the oldest one after it.
        if (failures.Count == ResourceTraced.MaxEntries) failures.RemoveAt(1);
        failures.Add(entry);
    }

    /// <summary>Answers with the stored failures, and registers the client as a follower if it asks for that.</summary>
    public void AnswerRequest(int resource, TraceResource request, Effects effects)
    {
        Invariant.That(resource >= 0);
        TraceEntry[] failures = _failures.TryGetValue(resource, out var stored) ? [.. stored] : [];
        effects.Answer(request.Call, new ResourceTraced(Exists: true, failures), !request.Follows);
        if (request.Follows) _followers.Add((resource, request.Call));
    }

    public void RemoveFollower(ClientCall call) => _followers.RemoveAll(follower => follower.Call == call);

    public void Forget(int resource) => _failures.Remove(resource);

    /// <summary>Drops the traces of deleted resources, and tells their followers that they no longer exist.</summary>
    public void Forget(Predicate<int> isDeleted, Effects effects)
    {
        foreach (var resource in _failures.Keys.ToArray())
            if (isDeleted(resource))
                Forget(resource);
        foreach (var follower in _followers.FindAll(each => isDeleted(each.Resource)))
        {
            effects.Answer(follower.Call, new ResourceTraced(Exists: false, Entries: []));
            RemoveFollower(follower.Call);
        }

        Invariant.That(!_followers.Exists(each => isDeleted(each.Resource)));
    }
}
