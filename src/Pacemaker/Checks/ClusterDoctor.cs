using System.Xml;
using System.Xml.Linq;
using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds configuration mistakes that Pacemaker accepts without complaint, because it ignores what it does not
/// understand and follows the rest literally.
/// </summary>
public static class ClusterDoctor
{
    /// <summary>One check for each kind of mistake. Each check's file describes what it looks for.</summary>
    private static readonly Check[] Checks =
    [
        BannedEverywhere.Check,
        CloneRestart.Check,
        ColocationAgainstOrder.Check,
        LeftoverMove.Check,
        MountBeforePromotion.Check,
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
        AddressOfNode.Check,
        AsynchronousReplication.Check,
        DuplicateMonitor.Check,
        FenceWithoutFencing.Check,
        ForcedReturn.Check,
        IgnoredStopFailure.Check,
        MissingNotify.Check,
        MissingParameter.Check,
        NoMonitor.Check,
        ShortTimeout.Check,
        SurvivesFencing.Check,
        UnknownParameter.Check,
        UnwatchedRole.Check,
        UsedTwice.Check,
        ClusterFileSystem.Check,
    ];

    /// <summary>
    /// The checks that are skipped for Ocf's cluster files. The file reader already reports order cycles and roles
    /// without promotion, and the other two are not mistakes in Ocf.
    /// </summary>
    private static readonly Check[] OnlyForCib =
        [OrderCycle.Check, RoleWithoutPromotion.Check, DuplicateMonitor.Check, UnwatchedRole.Check];

    /// <summary>
    /// Runs all checks on a CIB (Pacemaker's XML configuration) and, if given, a <c>corosync.conf</c>. Returns the
    /// findings in the order of their positions, with those in the CIB first.
    /// </summary>
    /// <exception cref="XmlException">The text is no CIB.</exception>
    public static IReadOnlyList<Finding> Examine(
        (string Name, string Text) cib, (string Name, string Text)? corosync, IDoctorTools tools)
    {
        // Run CibReader first, because it enforces limits on the input and XElement does not.
        var input = CibReader.ReadTree(cib.Text, now: 0).Input;
        var root = XElement.Parse(cib.Text, LoadOptions.SetLineInfo);
        var corosyncFile =
            corosync is { } corosyncSource ? new CorosyncFile(corosyncSource.Name, corosyncSource.Text) : null;
        var files = new ClusterFiles(root, corosyncFile, tools);
        var model = new ClusterModel(input) { Tools = tools, NodeAddresses = [.. files.Corosync?.NodeAddresses ?? []] };
        var locator = new MistakeLocator(files, input);
        return
        [
            .. from check in Checks
               from finding in check.FindInModel(model).Select(locator.Locate).Concat(check.FindInFiles(files))
               // A finding without a file name is in the CIB.
               let file = finding.File == "" ? cib.Name : finding.File
               orderby file != cib.Name, finding.Line, finding.Column
               select finding with { File = file, Kind = check.Kind },
        ];
    }

    /// <summary>The mistakes in the resources and constraints of a cluster file.</summary>
    /// <param name="tools">Null leaves out the checks that ask agents.</param>
    internal static IEnumerable<(string Kind, Mistake Mistake)> Examine(
        ClusterConfiguration cluster, IDoctorTools? tools)
    {
        var model = new ClusterModel(ExportedCluster.WithSeparateInstances(cluster, ClusterDescription.Of(cluster)))
        {
            Tools = tools,
            NodeAddresses = [.. cluster.Nodes.SelectMany(node => node.Addresses, (node, each) => (node.Name, each))],
        };
        return from check in Checks.Except(OnlyForCib)
               from mistake in check.FindInModel(model)
               // A fence device is a resource only in a CIB.
               where mistake.Site.Resource is not { IsFenceDevice: true }
               // Report a mistake in a unique clone only for its first instance. The check of addresses is the
               // exception, because each instance may have its own address.
               where check == AddressOfNode.Check || !RepeatsFirstInstance(mistake.Site, cluster)
               select (check.Kind, mistake);
    }

    /// <summary>
    /// Returns whether a mistake is in a later instance of a globally unique clone. The instances share a definition,
    /// so the first one stands for all.
    /// </summary>
    private static bool RepeatsFirstInstance(MistakeSite site, ClusterConfiguration cluster)
    {
        if (site is not { Constraint: null, Resource: { } resource }) return false;
        var groupIndex = cluster.FindGroupWith(resource.Id);
        return groupIndex >= 0 && cluster.Groups[groupIndex].Instance is { Number: > 0 };
    }
}
