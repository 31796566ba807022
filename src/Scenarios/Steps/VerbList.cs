using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>The verbs that a scenario may use.</summary>
public sealed class VerbList
{
    /// <exception cref="ArgumentException">
    /// Two verbs have the same name, which can happen with two plug-ins.
    /// </exception>
    public VerbList(params IReadOnlyList<VerbKind> kinds)
    {
        Kinds = kinds;
        Faults = [.. kinds.SelectMany(kind => kind.Faults)];
        Names.ThrowIfDuplicate("verb", kinds.Select(kind => kind.Name));
        Names.ThrowIfDuplicate("kind of fault", Faults.Select(fault => fault.Name));
    }

    public IReadOnlyList<VerbKind> Kinds { get; }

    /// <summary>The kinds of fault that swarms can generate.</summary>
    public IReadOnlyList<ChaosKind> Faults { get; }

    public VerbKind? Find(string name) => Kinds.FirstOrDefault(kind => kind.Name == name);

    /// <summary>Returns the index in <see cref="Faults"/> of the first kind that matches the verb, or -1.</summary>
    public int FaultOf(Verb verb)
    {
        for (var i = 0; i < Faults.Count; i++)
            if (Faults[i].Is(verb))
                return i;
        return -1;
    }
}
