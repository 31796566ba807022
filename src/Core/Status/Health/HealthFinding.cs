using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>A finding in a verdict: that of a node, or one that follows from the reports of all.</summary>
/// <param name="Reason">A clause; may be empty.</param>
internal sealed record HealthFinding(Finding Finding, string Reason = "")
{
    /// <summary>The commands that end the wait behind it.</summary>
    public IReadOnlyList<Remedy> Remedies { get; init; } = [];

    public HealthLevel Level => Finding.Level;

    /// <summary>A node has reported it, so the status lists it among the warnings.</summary>
    public bool IsReported => Finding.Form != FindingForm.OfCluster;

    /// <summary>Such as "web" or "web on alice"; empty if the sentence says it all.</summary>
    public string Where { get; init; } = Finding switch
    {
        { Form: not FindingForm.OfCluster } => "",
        { Subject: not "", Node: not "" } => $"{Finding.Subject} on {Finding.Node}",
        _ => Finding.Subject + Finding.Node,
    };

    public string Text => Where == "" ? Finding.Sentence : $"{Finding.Sentence}: {Where}";
}
