using System.Text.RegularExpressions;
using System.Xml.Linq;
using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>
/// Exports a bundle that consists only of a container, as a Pacemaker bundle. This is the reverse of
/// <see cref="ContainerReader"/>.
/// </summary>
/// <remarks>
/// In Ocf a bundle is a unique clone, whose instances are generated from a pattern group. <c>engine</c> is the resource
/// in that group that runs the container with podman or docker.
/// </remarks>
internal sealed partial class BundleExport
{
    private readonly UniqueClone _bundle;
    /// <summary>The children of the <c>bundle</c> element: the container engine, the network and the storage.</summary>
    private readonly XElement[] _childElements;

    private BundleExport(UniqueClone bundle, Resource engine)
    {
        _bundle = bundle;
        // The container's run_opts parameter holds its command-line options, such as "-p 80:80 -v /srv:/data". The
        // ports and volumes among them become elements of their own.
        var runOptions = RunOptionsPattern().Match(GetParameter("run_opts") ?? "").Groups;
        var ports =
            runOptions["port"].Captures.Select((each, i) => CreatePortMapping(each.Value.Split(':'), i)).ToList();
        var storageMappings =
            runOptions["folder"].Captures.Select((each, i) => CreateStorageMapping(each.Value.Split(':'), i)).ToList();
        var engineName = engine.Agent.Split(':')[^1]; // "podman" or "docker"
        XElement[] parts =
        [
            CreateElement(
                engineName, ("image", GetParameter("image")), ("replicas", $"{bundle.Max}"),
                ("replicas-per-host", $"{bundle.NodeMax}"), ("network", runOptions["net"].Value),
                ("run-command", GetParameter("run_cmd")), ("options", runOptions["rest"].Value)),
            new("network", bundle.Network.Select(each => new XAttribute(each.Key, each.Value)), ports),
            new("storage", storageMappings),
        ];
        _childElements = Array.FindAll(parts, each => each.HasAttributes || each.HasElements);

        string? GetParameter(string name) => engine.Parameters.FirstOrDefault(each => each.Key == name).Value;
    }

    public string Id => _bundle.Id;

    /// <summary>
    /// Returns the bundles that are exported as Pacemaker bundles. The others lose less if they are exported as clones
    /// or as separate resources.
    /// </summary>
    public static List<BundleExport> FindExportable(ClusterConfiguration cluster) =>
    [
        // Each unique clone has exactly one instance with the number 0, so each clone is visited once.
        .. from firstInstance in cluster.Groups.Select(each => each.Instance).OfType<CloneInstance>()
           where firstInstance is { Number: 0, Owner: { IsBundle: true, Pattern.Members.Count: 1 } }
           let engine = firstInstance.Owner.Pattern.Members[0]
           where IsExportableContainer(engine, firstInstance.Owner.Id)
           let export = new BundleExport(firstInstance.Owner, engine)
           where !export.HasPlaceholder()
           select export,
    ];

    /// <summary>
    /// Returns whether any XML attribute still contains a placeholder, such as <c>${instance}</c>. Pacemaker would not
    /// expand it.
    /// </summary>
    private bool HasPlaceholder() =>
        _childElements.Any(part => part.DescendantsAndSelf().Attributes().Any(each => each.Value.Contains("${")));

    /// <summary>
    /// Replaces the bundle's clone in the CIB with a <c>bundle</c> element. Replicas that differ in their constraints
    /// were not exported as a clone, and are left unchanged.
    /// </summary>
    public void ReplaceCloneIn(XElement cib)
    {
        var cloneId = Id + SchedulerModel.CloneSuffix;
        if (cib.Descendants("clone").FirstOrDefault(each => ClusterFiles.IdOf(each) == cloneId) is not { } clone)
            return;
        // Drop the members' stickiness, which only divides the group's stickiness between the address and the
        // container.
        clone.Descendants("primitive").Descendants("nvpair")
            .Where(each => ClusterFiles.GetAttribute(each, "name") == "resource-stickiness").Remove();
        var meta = clone.Elements("group").Descendants("meta_attributes").Where(each => each.HasElements).ToList();
        clone.ReplaceWith(new XElement("bundle", new XAttribute("id", Id), _childElements, meta));
        // Make the constraints that named the clone name the bundle.
        foreach (var each in cib.Descendants("constraints").Elements().SelectMany(ClusterFiles.GetResourceReferences))
            if (each.Value == cloneId)
                each.Value = Id;
    }

    /// <summary>
    /// Whether a container has an agent, id and parameters that a Pacemaker bundle can express.
    /// <c>Leftovers.Matches</c> tests a name against wildcard patterns that are separated by spaces.
    /// </summary>
    private static bool IsExportableContainer(Resource engine, string bundleId) =>
        engine.Agent is "ocf:heartbeat:podman" or "ocf:heartbeat:docker"
        && engine.Id == $"{bundleId}-{engine.Agent.Split(':')[^1]}"
        && engine.Parameters.Any(each => each.Key == "image")
        && engine.Parameters.All(each => Leftovers.Matches("image allow_pull run_* mount_points", each.Key));

    /// <summary>Converts the parts of <c>HOST_PORT:CONTAINER_PORT</c> to a mapping of a port or range.</summary>
    private XElement CreatePortMapping(string[] parts, int number) => parts[0].Contains('-')
        ? CreateElement("port-mapping", ("id", $"_{Id}-port-{number}"), ("range", parts[0]))
        : CreateElement(
            "port-mapping", ("id", $"_{Id}-port-{number}"), ("port", parts[0]), ("internal-port", parts[1]));

    /// <summary>Converts the parts of <c>SOURCE:TARGET[:OPTIONS]</c> to a storage mapping.</summary>
    private XElement CreateStorageMapping(string[] parts, int number)
    {
        // A source that ends in the replica's name is Pacemaker's per-replica directory under source-dir-root.
        var source = parts[0].Split($"/{Id}-${{instance}}") is [var root, ""]
            ? ("source-dir-root", root)
            : ("source-dir", parts[0]);
        return CreateElement(
            "storage-mapping", ("id", $"_{Id}-folder-{number}"), source, ("target-dir", parts[1]),
            ("options", parts.ElementAtOrDefault(2)));
    }

    /// <summary>Creates an element with the attributes whose values are not empty.</summary>
    private static XElement CreateElement(string name, params (string Key, string? Value)[] attributes) => new(
        name, attributes.Select(each => each.Value is [_, ..] value ? new XAttribute(each.Key, value) : null));

    /// <summary>Splits <c>run_opts</c> into the network, ports (-p), volumes (-v) and remaining options.</summary>
    [GeneratedRegex(
        @"^(--net=(?<net>\S+) ?)?(-p (\$\{address\}:)?(?<port>[\d-]+:[\d-]+)( |$))*"
        + @"(-v (?<folder>/[^\s:]*(:[^\s:]+){1,2})( |$))*(?<rest>.*)", RegexOptions.Singleline)]
    private static partial Regex RunOptionsPattern();
}
