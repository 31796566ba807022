using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// A finding in a health verdict. Either a node has reported it, or it is derived from the reports of all nodes.
/// </summary>
/// <param name="Reason">The cause, as a clause that can follow the text; may be empty.</param>
internal sealed record HealthFinding(Finding Finding, string Reason = "")
{
    /// <summary>The commands that end the wait which causes this finding.</summary>
    public IReadOnlyList<Remedy> Remedies { get; init; } = [];

    public HealthLevel Level => Finding.Level;

    /// <summary>
    /// Whether a single node has reported the finding, so that the status lists it among the warnings. False for the
    /// form <c>OfCluster</c>, which marks a finding that is derived from the reports of all nodes.
    /// </summary>
    public bool IsReported => Finding.Form != FindingForm.OfCluster;

    /// <summary>What the finding is about, such as "web" or "web on alice"; empty if its sentence names that.</summary>
    public string Location { get; init; } = Finding switch
    {
        // A reported finding needs no location, because its sentence already says what it is about.
        { Form: not FindingForm.OfCluster } => "",
        { Subject: not "", Node: not "" } => $"{Finding.Subject} on {Finding.Node}",
        // At most one of the two is set here.
        _ => Finding.Subject + Finding.Node,
    };

    /// <summary>The finding's sentence, followed by what it is about.</summary>
    public string Text => Location == "" ? Finding.Sentence : $"{Finding.Sentence}: {Location}";
}
