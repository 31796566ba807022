using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>Holds the <see cref="ResourceSteps"/> of every primitive of a plan, and finds them by instance.</summary>
internal sealed class StepTable(int instanceCount)
{
    private readonly ResourceSteps?[] _byInstance = new ResourceSteps?[instanceCount];

    /// <summary>The steps of all primitives, sorted by id.</summary>
    public List<ResourceSteps> All { get; } = new(instanceCount);

    public void Add(ResourceSteps steps)
    {
        Invariant.That(_byInstance[steps.Instance.Index] is null);
        _byInstance[steps.Instance.Index] = steps;
        All.Add(steps);
    }

    public void SortById() => All.Sort((one, other) => string.CompareOrdinal(one.Instance.Id, other.Instance.Id));

    public ResourceSteps GetSteps(Instance primitive)
    {
        var steps = _byInstance[primitive.Index];
        Invariant.That(steps is not null);
        return steps;
    }
}
