using System.Xml;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds mistakes in the configuration of a cluster that Pacemaker accepts: it ignores what it does not understand, and
/// does what it was told.
/// </summary>
public static class ClusterDoctor
{
    /// <summary>Each line is a kind of mistake; its file says what it looks for.</summary>
    private static readonly Check[] Checks =
    [
        BannedEverywhere.Check,
        CloneRestart.Check,
        ColocationAgainstOrder.Check,
        LeftoverMove.Check,
        OptInWithoutNode.Check,
        OrderCycle.Check,
        RoleWithoutPromotion.Check,
        TogetherAndApart.Check,
        UnknownNode.Check,
        UnknownResource.Check,
        EvenCluster.Check,
        FenceLoop.Check,
        FenceRace.Check,
        InvalidValue.Check,
        LeftSwitchedOff.Check,
        MisspeltOption.Check,
        NoFencing.Check,
        NoStartupFencing.Check,
        OtherNodeName.Check,
        QuorumIgnored.Check,
        SingleLink.Check,
        UnfencedNode.Check,
        UnknownFencedNode.Check,
        AsynchronousReplication.Check,
        DuplicateMonitor.Check,
        FenceWithoutFencing.Check,
        ForcedReturn.Check,
        IgnoredStopFailure.Check,
        MissingParameter.Check,
        NoMonitor.Check,
        ShortTimeout.Check,
        SurvivesFencing.Check,
        UnknownParameter.Check,
        UnwatchedRole.Check,
        UsedTwice.Check,
        ClusterFileSystem.Check,
    ];

    /// <exception cref="XmlException">The text is no CIB.</exception>
    public static IReadOnlyList<Finding> Examine(
        (string Name, string Text) cib, (string Name, string Text)? corosync, IDoctorTools tools)
    {
        // XElement has no limits of its own.
        CibParser.Parse(cib.Text);
        var root = XElement.Parse(cib.Text, LoadOptions.SetLineInfo);
        var files = new ClusterFiles(
            root, corosync is { } other ? new CorosyncFile(other.Name, other.Text) : null, tools);
        return
        [
            .. from check in Checks
               from finding in check.Find(files)
               let file = finding.File == "" ? cib.Name : finding.File
               orderby file != cib.Name, finding.Line, finding.Column
               select finding with { File = file, Kind = check.Kind },
        ];
    }
}
