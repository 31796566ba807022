namespace Ocf.Scenarios;

/// <summary>
/// The code of each kind of diagnostic. A code is never reused for another kind, so that people can look it up.
/// </summary>
internal static class Codes
{
    // The file cannot be parsed.
    public const string NotText = "OCF001";
    public const string Syntax = "OCF002";

    /// <summary>A YAML alias or tag that cannot be used.</summary>
    public const string Alias = "OCF003";

    public const string TooLarge = "OCF004";
    public const string NotOneDocument = "OCF005";

    // The keys of a mapping are wrong.
    public const string DuplicateKey = "OCF010";
    public const string MissingKey = "OCF011";
    public const string UnknownKey = "OCF012";
    public const string NotSupportedYet = "OCF013";
    public const string WrongType = "OCF014";

    /// <summary>An item, such as a step or a constraint, must have exactly one key that says what it does.</summary>
    public const string NotOneVerb = "OCF015";

    public const string Contradiction = "OCF016";

    /// <summary>A scenario's step does not say when it runs.</summary>
    public const string NoTrigger = "OCF017";

    // A single value is invalid.
    public const string BadTime = "OCF020";
    public const string BadPercent = "OCF021";
    public const string BadNumber = "OCF022";
    public const string BadDistribution = "OCF023";
    public const string OutOfBounds = "OCF024";
    public const string UnknownWord = "OCF025";
    public const string BadName = "OCF026";
    public const string DuplicateName = "OCF027";

    // A name refers to nothing.
    public const string UnknownNode = "OCF030";
    public const string UnknownResource = "OCF031";
    public const string UnknownDevice = "OCF032";
    public const string UnknownStep = "OCF033";
    public const string UnknownMetric = "OCF034";
    public const string UnknownWorkload = "OCF035";

    /// <summary>A constraint names a ticket that is not under <c>tickets</c>, so no arbiter guards it.</summary>
    public const string ManualTicket = "OCF036";

    // An expression of the condition language is invalid.
    public const string ConditionSyntax = "OCF040";
    public const string UnknownFunction = "OCF041";
    public const string WrongArguments = "OCF042";
    public const string ConditionType = "OCF043";

    public const string BadPartition = "OCF050";
    public const string BadCluster = "OCF051";

    /// <summary>The constraints can never be met, as with a cycle of mandatory orders.</summary>
    public const string Unsatisfiable = "OCF055";

    /// <summary>The constraints cannot all be met at once.</summary>
    public const string Conflicting = "OCF056";

    public const string NoFencing = "OCF060";
    public const string Unfenceable = "OCF061";

    /// <summary>A setting of a fence device would not have its apparent effect.</summary>
    public const string DeviceSetting = "OCF065";

    /// <summary>A claim about a swarm may be fulfilled before the swarm's first fault.</summary>
    public const string TooEarly = "OCF070";
}
