using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Judges what programs of one kind ask and are told. It sees nothing of the nodes' insides.</summary>
/// <typeparam name="T">What it remembers of a program.</typeparam>
internal abstract class ProgramChecker<T>(IProgramTruth truth) : IChecker
    where T : class
{
    private readonly OrderedDictionary<object, (NodeId Node, T Known)> _programs = [];

    public Aspect Judges => Aspect.Raised;

    public bool IsExercised { get; private set; }

    protected ClusterConfiguration Cluster => truth.Cluster;

    /// <summary>What such a client awaits has no timeout, and comes only through the replicated state.</summary>
    protected virtual bool WaitsForQuorum => false;

    /// <summary>Those that have not ended.</summary>
    protected IEnumerable<T> Programs => _programs.Values.Select(each => each.Known);

    public string? Look()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            if (truth.NewlyRaised[i] is not (var node, ProgramTalked(var program, var what))) continue;
            if (what is null) _programs.Remove(program);
            else if (!_programs.ContainsKey(program) && Begin(what) is { } known) _programs.Add(program, (node, known));
            if (what is null || !_programs.TryGetValue(program, out var seen)) continue;
            IsExercised = true;
            if (Judge(seen.Known, what) is { } wrong) return $"a program on {truth.Cluster.NameOf(node)} {wrong}";
        }

        return null;
    }

    public string? Missing()
    {
        foreach (var (node, known) in _programs.Values)
            if (Awaited(known) is { } what
                && ((truth.OwesAnswers(node) && (!WaitsForQuorum || truth.Quorate(node)))
                    || !truth.Exemptions.Grant(ClientExemptions.DegradedNode)))
                return $"a program on {truth.Cluster.NameOf(node)} still waits for {what}";
        return null;
    }

    /// <summary>Whether a key has the value that it had when it was seen first.</summary>
    protected static bool Agrees<TKey, TValue>(Dictionary<TKey, TValue> seen, TKey key, TValue value)
        where TKey : notnull => seen.TryAdd(key, value) || Equals(seen[key], value);

    /// <summary>Null if a program that says this first is of another kind.</summary>
    protected abstract T? Begin(Message first);

    /// <returns>What is wrong, as a sentence whose subject is the program, without that subject; or null.</returns>
    protected abstract string? Judge(T program, Message what);

    /// <summary>What the program must be told sooner or later; null for nothing.</summary>
    protected abstract string? Awaited(T program);
}
