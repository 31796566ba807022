using Ocf.Hosting;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>The faults that a scenario has given the agents of one node.</summary>
internal sealed class AgentFaultList
{
    private readonly List<AgentFault> _faults = [];

    // The faults whose agents are running and never end. Such a fault applies to every later call for its resource.
    private readonly List<AgentFault> _hangingFaults = [];

    // The scenario steps (verbs) whose fault has hit at least one agent call.
    private readonly HashSet<object?> _triggeredCauses = new(ReferenceEqualityComparer.Instance);

    /// <summary>Whether some agent hangs, or some fault has occurrences left (<c>Remaining</c>).</summary>
    public bool IsAnyBroken => _hangingFaults.Count > 0 || _faults.Exists(fault => fault.Remaining != 0);

    /// <summary>The resources whose next monitor will fail, because of a fault that has had no effect yet.</summary>
    public IEnumerable<int> ResourcesWithLatentFault => _faults
        .Where(fault => fault is { Action: AgentAction.Monitor, HasTakenEffect: false, Remaining: not 0 })
        .Select(fault => fault.Resource);

    /// <summary>Whether an agent call has hit the fault set by the scenario step <paramref name="cause"/>.</summary>
    public bool WasTriggered(object cause) => _triggeredCauses.Contains(cause);

    public void Add(AgentFault fault) => _faults.Add(fault);

    public void Remove(AgentFault fault)
    {
        _faults.Remove(fault);
        _hangingFaults.Remove(fault);
    }

    /// <summary>Removes all faults of a resource, as if an operator had fixed their causes.</summary>
    public void Repair(int resource)
    {
        _faults.RemoveAll(fault => fault.Resource == resource);
        _hangingFaults.RemoveAll(fault => fault.Resource == resource);
    }

    /// <summary>
    /// Whether the resource's agent will fail on this node, so that the resource cannot be expected to run here.
    /// </summary>
    public bool IsBroken(int resource)
    {
        foreach (var fault in _faults)
            if (fault.Resource == resource && fault.Remaining != 0)
                return true;
        foreach (var fault in _hangingFaults)
            if (fault.Resource == resource)
                return true;
        return false;
    }

    /// <summary>Clears the unkillable agents, which end when the power is lost.</summary>
    public void OnPowerLost() => _hangingFaults.Clear();

    /// <summary>
    /// Returns the fault that applies to this call, and uses up one of its occurrences; null if there is none.
    /// </summary>
    public AgentFault? ConsumeFault(AgentCall call)
    {
        foreach (var fault in _hangingFaults)
            if (fault.Resource == call.Resource)
                return fault;
        foreach (var fault in _faults)
        {
            if (fault.Resource != call.Resource || fault.Action != call.Action || fault.Remaining == 0) continue;
            fault.Remaining--;
            _triggeredCauses.Add(fault.Cause);
            if (fault.Kind == ResourceFaultKind.NeverEnds) _hangingFaults.Add(fault);
            return fault;
        }

        return null;
    }
}
