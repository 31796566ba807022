namespace Ocf.Kernel;

/// <summary>
/// Something that an administrator should know or fix, made by a <see cref="FindingKind"/>. Programs read its code,
/// subject and arguments. <c>Text</c> and <c>Remedy</c> are for people, and are sent along because a reader may not
/// know the kind.
/// </summary>
/// <param name="Node">
/// The node that reports the finding, or to which it applies; empty if it concerns no single node.
/// </param>
/// <param name="Subject">The resource, device, ticket or other node that it is about; else empty.</param>
[Wire]
internal sealed partial record Finding(
    [Max(100)] string Code,
    HealthLevel Level,
    FindingForm Form,
    [Max(255)] string Node,
    [Max(Finding.MaxValueBytes)] string Subject,
    [Max(Finding.MaxArguments)] IReadOnlyList<FindingArgument> Arguments,
    [Max(Finding.MaxTextBytes)] string Text,
    [Max(Finding.MaxTextBytes)] string Remedy)
{
    public const int MaxArguments = 8;

    public const int MaxValueBytes = 1000;

    private const int MaxTextBytes = 1500;

    /// <summary>
    /// How the text of a <see cref="FindingForm.Shared"/> finding begins. Earlier releases print the reporting node
    /// before every text, as in "alice knows that bob is locked", so the prefix is still sent.
    /// </summary>
    private const string SharedPrefix = "knows that ";

    /// <summary>The text as a whole sentence, built according to its <see cref="FindingForm"/>.</summary>
    public string Sentence => Form switch
    {
        FindingForm.OfCluster => Text,
        FindingForm.Shared when Text.StartsWith(SharedPrefix, StringComparison.Ordinal) => Text[SharedPrefix.Length..],
        FindingForm.Clause => $"{Node}: {Text}",
        _ => $"{Node} {Text}",
    };

    /// <summary>
    /// The remedy, for an output that shows it beside the text; empty if the text already includes it.
    /// </summary>
    public string FurtherRemedy => Text.Contains(Remedy, StringComparison.Ordinal) ? "" : Remedy;

    public bool IsOfKind(FindingKind kind) => Code == kind.Code;
}

/// <summary>The value of one placeholder in the text of a finding.</summary>
[Wire]
internal readonly partial record struct FindingArgument(
    [Max(100)] string Name, [Max(Finding.MaxValueBytes)] string Value);

/// <summary>How much attention something needs, least first.</summary>
internal enum HealthLevel
{
    /// <summary>The subject is not meant to run. A cluster never has this level.</summary>
    Inactive,
    Ok,
    Unknown,
    Warning,
    Critical,
}

/// <summary>The grammatical form of a finding's text, which determines how it becomes a whole sentence.</summary>
internal enum FindingForm
{
    /// <summary>The text follows the name of the node, as in "has a slow disk".</summary>
    Predicate,

    /// <summary>
    /// All members know the finding, so it is listed once. Its text reads "knows that bob is locked", and is shown
    /// without "knows that".
    /// </summary>
    Shared,

    /// <summary>The text follows the name of the node and a colon.</summary>
    Clause,

    /// <summary>
    /// The finding is derived from the reports of all members, and its text stands alone, as in "resource down".
    /// </summary>
    OfCluster,
}

/// <summary>Extension methods for <see cref="HealthLevel"/>.</summary>
internal static class HealthLevelExtensions
{
    /// <summary>Returns the level as it is spelled in JSON, metrics, traps and alerts.</summary>
    public static string ToLowerName(this HealthLevel level) => level.ToString().ToLowerInvariant();
}
