using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>Holds the <see cref="ResourceSteps"/> of every primitive of a plan, and finds them by instance.</summary>
internal sealed class StepTable(int instances)
{
    private readonly ResourceSteps?[] _byInstance = new ResourceSteps?[instances];

    /// <summary>The steps of all primitives, sorted by id.</summary>
    public List<ResourceSteps> All { get; } = new(instances);

    public void Add(ResourceSteps steps)
    {
        Invariant.That(_byInstance[steps.Instance.Index] is null);
        _byInstance[steps.Instance.Index] = steps;
        All.Add(steps);
    }

    public void Sort() => All.Sort((one, other) => string.CompareOrdinal(one.Instance.Id, other.Instance.Id));

    public ResourceSteps Of(Instance primitive)
    {
        var steps = _byInstance[primitive.Index];
        Invariant.That(steps is not null);
        return steps;
    }
}
