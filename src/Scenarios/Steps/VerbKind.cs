namespace Ocf.Scenarios;

/// <summary>Declares a verb of the scenario language: its name, its schema and its parser.</summary>
public sealed class VerbKind
{
    /// <param name="schema">What its value looks like: a JSON schema in YAML, with a description and examples.</param>
    /// <param name="read">Parses the verb's value. Returns null after reporting an error.</param>
    internal VerbKind(string name, VerbFamily family, string schema, Func<VerbParseContext, YamlNode, Verb?> read)
    {
        Name = name;
        Family = family;
        Schema = schema;
        Read = read;
    }

    public string Name { get; }

    public VerbFamily Family { get; }

    public VerbRole Role { get; init; } = VerbRole.Fault;

    /// <summary>Whether a step may have the key <c>for</c>, the time after which the verb is undone.</summary>
    public UseOfFor For { get; init; } = UseOfFor.Refused;

    /// <summary>
    /// What the key <c>for</c> means for this verb, such as "how long faults are drawn". It is shown in the error
    /// message if the verb requires that key and a step lacks it.
    /// </summary>
    public string ForSays { get; init; } = "";

    /// <summary>Whether the next step waits until this one has ended, and not only until it has begun.</summary>
    public bool HoldsUp { get; init; }

    /// <summary>
    /// The verbs that repair this fault, if it prevents the cluster from forming while it lasts. Otherwise null.
    /// </summary>
    public IReadOnlyList<string>? Cures { get; init; }

    /// <summary>The kinds of fault that a swarm can generate with this verb.</summary>
    public IReadOnlyList<ChaosKind> Faults { get; init; } = [];

    internal string Schema { get; }

    internal Func<VerbParseContext, YamlNode, Verb?> Read { get; }

    public override string ToString() => Name;
}

/// <summary>What a verb is about; the reference has a section for each, in this order.</summary>
public enum VerbFamily
{
    Network,
    Machines,
    Clocks,

    /// <summary>Disks, power switches and agents.</summary>
    Outside,
    Operator,

    /// <summary>The flow of the run.</summary>
    Course,
}

/// <summary>The role of a verb in a scenario: fault, repair or flow control.</summary>
public enum VerbRole
{
    Fault,

    /// <summary>The verb repairs a fault.</summary>
    Cure,

    /// <summary>The verb controls the flow: it waits, ends the run or executes other verbs.</summary>
    Course,
}

/// <summary>Whether a step may say after how long its verb is undone.</summary>
public enum UseOfFor
{
    /// <summary>The verb cannot be undone.</summary>
    Refused,

    /// <summary>The verb takes <c>down-for</c> instead.</summary>
    DownFor,

    Allowed,
    Needed,
}
