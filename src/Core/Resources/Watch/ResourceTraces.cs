using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The evidence of failures on this node (paper 4.4.2), and the programs that follow a resource. The first failure
/// stays until a cleanup, because the later ones are often only its consequences.
/// </summary>
internal sealed class ResourceTraces(int resources)
{
    private readonly List<TraceEntry>?[] _failures = new List<TraceEntry>?[resources];
    private readonly List<(int Resource, ClientCall Call)> _followers = [];

    public bool IsFollowed => _followers.Count > 0;

    public void Add(int resource, TraceEntry entry, Effects effects)
    {
        Invariant.That(entry.Text != "");
        foreach (var follower in _followers)
            if (follower.Resource == resource)
                effects.Answer(follower.Call, new ResourceTraced(true, [entry]), isLast: false);
        if (!entry.IsFailure) return;
        var failures = _failures[resource] ??= [];
        if (failures.Count == ResourceTraced.MaxEntries) failures.RemoveAt(1);
        failures.Add(entry);
        Invariant.That(failures.Count <= ResourceTraced.MaxEntries);
    }

    public void Tell(int resource, TraceResource request, Effects effects)
    {
        Invariant.That(resource >= 0);
        effects.Answer(request.Call, new ResourceTraced(true, [.. _failures[resource] ?? []]), !request.Follows);
        if (request.Follows) _followers.Add((resource, request.Call));
    }

    public void End(ClientCall call) => _followers.RemoveAll(follower => follower.Call == call);

    public void Forget(int resource) => _failures[resource] = null;
}
