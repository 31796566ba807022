using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>A member asks another for its findings, because a client waits for the status.</summary>
[Wire(7, 18), Since(FeatureLevel.MemberWarnings)]
internal sealed partial record WarningsWanted : HostedMessage
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>
/// The answer to <c>WarningsWanted</c> in a view that contains a node of an earlier release: the sender's findings as
/// sentences.
/// </summary>
[Wire(7, 19), Since(FeatureLevel.MemberWarnings)]
internal sealed partial record WarningsReport(
    [Max(WarningsReport.MaxWarnings, StatusSection.MaxWarningBytes)] IReadOnlyList<string> Warnings) : Message
{
    public const int MaxWarnings = 10;

    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// The answer to <see cref="WarningsWanted"/>: the sender's facts, its findings, and its notices, which are findings
/// that do not lower the health.
/// </summary>
[Wire(7, 13), Since(FeatureLevel.Findings)]
internal sealed partial record FindingsReport(
    MemberFacts Facts, [Max(FindingsReport.MaxFindings)] IReadOnlyList<Finding> Findings,
    [Since(FeatureLevel.Notices), Max(FindingsReport.MaxNotices)] IReadOnlyList<Finding> Notices) : Message
{
    public const int MaxFindings = 100;

    public const int MaxNotices = 10;

    public override Channel Channel => Channel.Reliable;
}

/// <summary>Facts that only one member knows, and that are needed to evaluate conditions.</summary>
/// <param name="IsBusy">The member has a fencing under way, or is the coordinator and has work left.</param>
/// <param name="Gauges">
/// Only the non-zero gauges. On a link that loses large packets, a large report would stall all later messages.
/// </param>
[Wire]
internal sealed partial record MemberFacts(
    NodeId Node, bool IsBusy, [Max(MemberFacts.MaxGauges)] IReadOnlyList<GaugeValue> Gauges)
{
    private const int MaxGauges = 32;
}

/// <summary>The value of the <see cref="Gauge"/> with that component and key.</summary>
[Wire]
internal readonly partial record struct GaugeValue([Max(100)] string Component, [Max(100)] string Key, long Number);
