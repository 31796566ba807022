using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A scenario file under construction. The constructor selects swarm features at random, and each adds its YAML through
/// the methods of this class.
/// </summary>
internal sealed class ScenarioDraft
{
    /// <summary>The time at which clients and operators have finished.</summary>
    public const string WorkloadEnd = "40s";

    private readonly List<Feature> _features = [];

    // The random stream of the feature that is being added. The constructor replaces it for each feature, so that the
    // draws of one feature do not shift those of another.
    private readonly RandomSource _random;

    /// <summary>Tries the features in order, and adds a random selection of those that fit the scenario.</summary>
    /// <param name="file">A scenario whose cluster has already been generated.</param>
    public ScenarioDraft(YamlMapping file, IChoices choices, IReadOnlyList<Feature> features)
    {
        File = file;
        MayChooseFaults = file.ItemsOf("steps").All(IsUnconstrainedChaos);
        var nodes = GetSection(Cluster, "nodes").Entries;
        Nodes = [.. nodes.Select(each => each.Key.Value)];
        Members = [.. Nodes.Where(name => GetSection(GetSection(Cluster, "nodes"), name).Find("remote") is null)];
        foreach (var feature in features)
        {
            if (!feature.Fits(this) || !_features.TrueForAll(feature.IsCompatibleWith)) continue;
            _random = new RandomSource(choices, "feature", feature.Name);
            // A feature is selected in one of every OneIn runs.
            var isSelected = _random.Below(feature.OneIn) == 0;
            if (!isSelected) continue;
            _features.Add(feature);
            feature.Add(this);
        }

        if (HasAdvancedObjects && CutsStorage) RemoveAddressesOfBundles();
    }

    public YamlMapping File { get; private set; }

    public YamlMapping Cluster
    {
        get => GetSection(File, "cluster");
        private set => File = File.Put("cluster", value);
    }

    /// <summary>Whether the file's steps let the generator choose the kinds of fault and what follows them.</summary>
    public bool MayChooseFaults { get; }

    /// <summary>The names of the nodes that are not remote.</summary>
    public string[] Members { get; }

    /// <summary>The members, and then the remote nodes.</summary>
    public string[] Nodes { get; }

    public bool HasRemotes => Nodes.Length > Members.Length;

    /// <summary>
    /// Whether the cluster has the options of <see cref="AdvancedObjectGenerator"/>, which may need fencing and quorum.
    /// Such a cluster is recognized by its <c>tags</c>.
    /// </summary>
    public bool HasAdvancedObjects => Cluster.Find("tags") is not null;

    public bool IsTwoNode => GetSection(Cluster, "quorum").FlagOf("two-node") == true;

    /// <summary>Whether a fence device cuts the storage of a node, and leaves it running.</summary>
    public bool CutsStorage =>
        FenceAgents.Any(agent => agent == "sim:unfencing" || FencingScopes.Of(agent) == FencingScope.Storage);

    /// <summary>
    /// Whether a fence device uses SCSI reservations. It cuts only a shared disk, and so stops no copy of a database.
    /// </summary>
    public bool UsesReservations => FenceAgents.Any(FencingScopes.UsesReservations);

    private IEnumerable<string> FenceAgents =>
        Cluster.ItemsOf("fencing").OfType<YamlMapping>().Select(device => device.TextOf("agent"));

    /// <summary>
    /// Returns the agent for a replicated resource. That is the given one, unless fencing uses SCSI reservations: a
    /// fenced primary would then keep writing to its local disk, so an agent without data is used instead.
    /// </summary>
    public string ChooseReplicaAgent(string agent) => UsesReservations ? "ocf:pacemaker:Stateful" : agent;

    public bool Has(Feature feature) => _features.Contains(feature);

    public bool ExpectsInvariant(string invariantName) =>
        GetSection(File, "expect").ItemsOf("invariants").OfType<YamlScalar>().Any(each => each.Value == invariantName);

    public bool HasResource(string id) =>
        Cluster.ItemsOf("resources").OfType<YamlMapping>().Any(each => each.TextOf("id") == id);

    /// <summary>Chooses an item at random. Listing an item several times makes it more likely.</summary>
    public string ChooseOneOf(params ReadOnlySpan<string> items) => _random.OneOf(items);

    /// <summary>Returns a value from a section of the cluster; empty if it is not set.</summary>
    public string GetSetting(string section, string key) => GetSection(Cluster, section).TextOf(key);

    public string GetNodeSetting(string node, string key) => GetSection(GetSection(Cluster, "nodes"), node).TextOf(key);

    /// <summary>Replaces a key of the cluster.</summary>
    public void Set(string key, string yaml) => Cluster = Cluster.Put(key, Parse(yaml));

    public void SetProperty(string key, string yaml) =>
        Cluster = Cluster.Put("properties", GetSection(Cluster, "properties").Put(key, Parse(yaml)));

    public void SetTiming(string key, string yaml) =>
        Cluster = Cluster.Put("timing", GetSection(Cluster, "timing").Put(key, Parse(yaml)));

    public void SetOnNode(string node, string key, string yaml)
    {
        var nodes = GetSection(Cluster, "nodes");
        Cluster = Cluster.Put("nodes", nodes.Put(node, GetSection(nodes, node).Put(key, Parse(yaml))));
    }

    public void AddCapacity(string node, string name, string amount)
    {
        var nodes = GetSection(Cluster, "nodes");
        Cluster = Cluster.Put("nodes", nodes.Put(node, GetSection(nodes, node).Put("utilization", name, amount)));
    }

    /// <summary>Replaces a key of each item of a list of the cluster.</summary>
    public void SetOnEach(string list, string key, string yaml) => Cluster = Cluster.PutItems(
        list, [.. Cluster.ItemsOf(list).OfType<YamlMapping>().Select(each => each.Put(key, Parse(yaml)))]);

    /// <summary>Sets a key of the scenario, unless the file already sets it.</summary>
    public void SetIfAbsent(string key, string yaml) => File = File.Put(key, File.Find(key) ?? Parse(yaml));

    /// <summary>Sets a key in each <c>chaos</c> step (a step that injects random faults) that lacks it.</summary>
    public void SetOnChaosIfAbsent(string key, string yaml) => File = File.PutItems("steps",
    [
        .. File.ItemsOf("steps").Select(each => each is YamlMapping step && step.Find("chaos") is YamlMapping chaos
            ? step.Put("chaos", chaos.Put(key, chaos.Find(key) ?? Parse(yaml)))
            : each),
    ]);

    /// <summary>
    /// Appends to a list of the cluster. In all Add methods, an item is a YAML mapping without its braces.
    /// </summary>
    public void Add(string list, string item) => Cluster = Append(Cluster, list, item);

    public void AddStep(string item) => File = Append(File, "steps", item);

    public void AddAgent(string item) => File = Append(File, "agents", item);

    public void AddWorkload(string item) => File = Append(File, "workload", item);

    public void AddClaim(string kind, string item) =>
        File = File.Put("expect", Append(GetSection(File, "expect"), kind, item));

    /// <summary>
    /// Returns whether the step is a <c>chaos</c> that sets neither its kinds of fault (<c>mix</c>, <c>beyond</c>) nor
    /// its ending (<c>then</c>).
    /// </summary>
    private static bool IsUnconstrainedChaos(YamlNode step) =>
        (step as YamlMapping)?.Find("chaos") is YamlMapping chaos
        && (chaos.Find("mix") ?? chaos.Find("beyond") ?? chaos.Find("then")) is null;

    private static YamlMapping Append(YamlMapping mapping, string list, string item) =>
        mapping.PutItems(list, [.. mapping.ItemsOf(list), Parse($"{{{item}}}")]);

    private static YamlMapping GetSection(YamlMapping mapping, string key) =>
        mapping.Find(key) as YamlMapping ?? new YamlMapping(Place: default, Entries: []);

    private static YamlNode Parse(string yaml)
    {
        var source = new SourceText("feature", yaml);
        return YamlTree.Read(source, new Diagnostics(source))
            ?? throw new InvariantViolation($"a feature adds what is no YAML: {yaml}");
    }

    /// <summary>
    /// Removes the IP addresses of bundles, which would run twice if fencing cuts only the storage. This happens last,
    /// because a feature may add such a fence device after the bundle has been generated.
    /// </summary>
    private void RemoveAddressesOfBundles() =>
        Cluster = Cluster.PutItems("resources", [.. Cluster.ItemsOf("resources").Select(WithoutAddresses)]);

    private static YamlNode WithoutAddresses(YamlNode item) =>
        item is YamlMapping resource && resource.Find("bundle") is not null
            // Putting an empty value removes the key.
            ? resource.Put("bundle", "network", "")
            : item;
}
