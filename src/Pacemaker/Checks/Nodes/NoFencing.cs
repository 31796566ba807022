using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Reports a cluster that has fencing disabled, or no fence device. Without fencing, a cluster cannot know that a lost
/// node has stopped using its data.
/// </summary>
internal static class NoFencing
{
    public static Check Check { get; } = new("no-fencing", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        if (!files.IsOptionTrue("stonith-enabled", defaultValue: true))
            yield return Finding.Warning(
                files.FindOption("stonith-enabled") ?? files.Configuration,
                "fencing is off: after a cut link both sides may write to the same data",
                $"configure a fence device, and set {files.OptionNameInFile("stonith-enabled")}=true");
        else if (!files.FenceDevices.Any() && files.FindOption("stonith-watchdog-timeout") is null)
            yield return Finding.Error(
                FindResourcesElement(files),
                "fencing is required, but there is no fence device: the cluster starts nothing",
                "add a primitive of class stonith, such as fence_ipmilan");
    }

    private static XObject FindResourcesElement(ClusterFiles files) =>
        files.Configuration.Element("resources") ?? files.Configuration;
}
