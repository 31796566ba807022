namespace Ocf.Scenarios;

/// <summary>A verb of the language, as files name and explain it.</summary>
public sealed class VerbKind
{
    /// <param name="schema">What its value looks like: a JSON schema in YAML, with a description and examples.</param>
    /// <param name="read">Reads its value; null with a complaint.</param>
    internal VerbKind(string name, VerbFamily family, string schema, Func<VerbReading, YamlNode, Verb?> read)
    {
        Name = name;
        Family = family;
        Schema = schema;
        Read = read;
    }

    public string Name { get; }

    public VerbFamily Family { get; }

    public VerbRole Role { get; init; } = VerbRole.Fault;

    /// <summary>Whether a step may say <c>for</c>: after so long the verb is undone.</summary>
    public UseOfFor For { get; init; } = UseOfFor.Refused;

    /// <summary>What <c>for</c> says, for a verb that means nothing without it.</summary>
    public string ForSays { get; init; } = "";

    /// <summary>The next step in the file waits until this one is done, and not only until it has run.</summary>
    public bool HoldsUp { get; init; }

    /// <summary>
    /// The verbs that fix what this one broke, if it keeps a cluster from coming together as long as it lasts; null if
    /// it does not.
    /// </summary>
    public IReadOnlyList<string>? Cures { get; init; }

    /// <summary>What a swarm can draw of it.</summary>
    public IReadOnlyList<ChaosKind> Faults { get; init; } = [];

    internal string Schema { get; }

    internal Func<VerbReading, YamlNode, Verb?> Read { get; }

    public override string ToString() => Name;
}

/// <summary>What a verb is about; the reference has a section for each, in this order.</summary>
public enum VerbFamily
{
    Network,
    Machines,
    Clocks,
    Outside,
    Operator,
    Course,
}

/// <summary>What a verb is to the cluster.</summary>
public enum VerbRole
{
    Fault,

    /// <summary>It takes back what a fault did.</summary>
    Cure,

    /// <summary>It waits, ends the run or leads other verbs.</summary>
    Course,
}

/// <summary>Whether a step may say after how long its verb is undone.</summary>
public enum UseOfFor
{
    /// <summary>It cannot be undone.</summary>
    Refused,

    /// <summary>It has <c>down-for</c> instead.</summary>
    DownFor,

    Allowed,
    Needed,
}
