using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Converts between findings (structured warnings) and plain sentences. Plug-ins, and nodes of releases before protocol
/// level 5, report sentences without codes. The strings matched here are the wording of those releases, so they must
/// not change with the current wording.
/// </summary>
/// <remarks>
/// All the conversion is done here, so that other code deals only with a <c>Finding</c>. A finding's form says how its
/// text reads. A warning continues the node's name: "n1 cannot run X". A <c>Clause</c> follows the name and a colon.
/// A <c>Shared</c> finding is one that several members report alike.
/// </remarks>
internal static class LegacyFindingConverter
{
    /// <summary>The kind of a finding that a plug-in or a node of an earlier release has reported as text.</summary>
    public static readonly FindingKind Other = new("other", "{text}", "see the text");

    /// <summary>Converts a component's warning, whose text does not contain the node's name.</summary>
    public static Finding FromWarning(string node, string text) =>
        Recognize(text) with { Node = node, Text = Secrets.Mask(text) };

    /// <summary>Converts a sentence that another member has sent: "NODE text" or "NODE: text".</summary>
    public static Finding FromSentence(string sentence) => sentence.Split(' ', 2) switch
    {
        // A first word that ends with a colon is the node's name before a clause.
        [[.. var node, ':'], var clause] => FromClause(node, clause),
        [var node, var text] => FromWarning(node, text),
        _ => FromWarning(node: "", sentence),
    };

    /// <summary>
    /// The reverse of <see cref="FromSentence"/>. An earlier release expects a node before each text.
    /// </summary>
    public static string ToSentence(Finding finding) =>
        finding.Form == FindingForm.Shared ? $"{finding.Node} {finding.Text}" : finding.Sentence;

    /// <summary>The findings of all members, from the answer of a node of an earlier release.</summary>
    public static IEnumerable<Finding> FromLegacyStatus(StatusDetails details, HealthFacts facts) =>
    [
        .. details.Components.SelectMany(each => each.Warnings).Select(text => FromWarning(details.Node, text)),
        .. details.Missing.Select(agent => FromWarning(details.Node, $"cannot run {agent}")),
        .. details.Mismatches.Concat(details.Concerns).Select(clause => FromClause(details.Node, clause)),
        .. facts.Warnings.Select(FromSentence),
    ];

    private static Finding FromClause(string node, string clause) =>
        Other.Of(clause) with { Node = node, Form = FindingForm.Clause };

    /// <summary>
    /// Recovers the kind of a finding from its text. Only the kinds that other code looks for are recognized.
    /// </summary>
    private static Finding Recognize(string text) => text.Split(' ') switch
    {
        ["has", "fencing", "disarmed,", ..] => SelfFencing.DisarmedFinding.Of(),
        ["knows", "that", "the", "deleted", var id, "could", "not", "be", "stopped", "on", var node, ..] =>
            Orphan.StopFailed.About(id, node, ""),
        // In those releases, "knows that" begins a finding that several members share.
        ["knows", "that", ..] => Other.Of(text) with { Form = FindingForm.Shared },
        _ => Other.Of(text),
    };
}
