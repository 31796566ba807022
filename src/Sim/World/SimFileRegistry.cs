using System.Globalization;
using System.Text;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>A cluster file that an operator or a node of the run has written.</summary>
/// <param name="Content">Stands for the file's bytes: its index in the registry.</param>
/// <param name="Text">Stands for the packed file: the same index, padded to the simulated length.</param>
/// <param name="Cluster">The configuration that the file describes.</param>
/// <param name="Recipe">What the file was built from.</param>
/// <param name="OnApplied">Called whenever a node applies it, with its revision.</param>
internal sealed record SimFile(
    Payload Content, string Text, ClusterConfiguration Cluster, FileRecipe Recipe,
    Action<ClusterConfiguration>? OnApplied) : ParsedFile(Content, Text, Cluster);

/// <summary>
/// The inputs from which a simulated cluster file is built. <see cref="BuildConfiguration"/> starts from
/// <paramref name="Edited"/>, applies <paramref name="Change"/>, and accounts for the nodes that commands have removed
/// and added.
/// </summary>
/// <param name="Edited">The scenario's cluster, including the operator's edits to the file.</param>
/// <param name="Change">
/// The further change that a step of the scenario has made. Its <c>Absent</c> nodes are left out of the file.
/// </param>
/// <param name="Keys">The names of the key files: the current key, then the previous one during a rotation.</param>
/// <param name="Removed">The nodes that commands have removed, before or after the change.</param>
/// <param name="Added">The nodes that the change leaves out, and that commands have added since.</param>
internal sealed record FileRecipe(
    ClusterConfiguration Edited, ClusterChange Change, IReadOnlyList<string> Keys, NodeSet Removed = default,
    NodeSet Added = default)
{
    /// <summary>The nodes that a command has added without a vote, and that have not got it yet.</summary>
    public NodeSet AwaitingVote { get; init; }

    /// <summary>The nodes that have got such a vote. They have at least one, whatever the scenario says.</summary>
    public NodeSet GivenVote { get; init; }

    /// <summary>
    /// Builds the configuration. Like the real commands, it sets or clears <c>two-node</c> to suit the number of nodes.
    /// </summary>
    public ClusterConfiguration BuildConfiguration()
    {
        var change = Change with { Absent = (Change.Absent | Removed) - Added };
        var haveCommandsChangedMembers = (Removed | Added).Overlaps(Edited.MemberNodes);
        if (!haveCommandsChangedMembers) return ApplyCommandedVotes(change.AppliedTo(Edited));
        var withoutTwoNode = ApplyCommandedVotes((change with { IsTwoNode = false }).AppliedTo(Edited));

        // two-node needs two members with one vote each, no zones or other quorum rules, and shared fence devices.
        var isFencedPair =
            withoutTwoNode is { MemberNodes.Count: 2, Quorum.HasRules: false, Properties.FencingEnabled: true };
        if (!isFencedPair) return withoutTwoNode;
        var membersWithZoneOrOtherVotes =
            withoutTwoNode.MemberNodes.Where(node => withoutTwoNode.Nodes[node.Index] is not { Votes: 1, Zone: "" });
        var qualifiesForTwoNode =
            membersWithZoneOrOtherVotes.IsEmpty && withoutTwoNode.Fencing.All(device => device.IsShared);
        if (!qualifiesForTwoNode) return withoutTwoNode;
        return ApplyCommandedVotes((change with { IsTwoNode = true }).AppliedTo(Edited));
    }

    /// <summary>
    /// Returns the recipe after a command has added the node. The node enters <see cref="Added"/> only if the change
    /// leaves it out; any other node is in the file once it is no longer in <see cref="Removed"/>.
    /// </summary>
    public FileRecipe WithNode(NodeId node, bool hasVote = true) => this with
    {
        Removed = Removed - node,
        Added = (Added + node) & Change.Absent,
        AwaitingVote = hasVote ? AwaitingVote - node : AwaitingVote + node,
    };

    /// <summary>Returns the recipe after the node has got the vote that its addition had deferred.</summary>
    public FileRecipe WithVote(NodeId node) =>
        this with { AwaitingVote = AwaitingVote - node, GivenVote = GivenVote + node };

    /// <summary>Returns the recipe after a command has removed the node.</summary>
    public FileRecipe WithoutNode(NodeId node) => this with { Removed = Removed + node, Added = Added - node };

    private ClusterConfiguration ApplyCommandedVotes(ClusterConfiguration cluster)
    {
        if ((AwaitingVote | GivenVote).IsEmpty) return cluster;
        var nodes = cluster.Nodes.ToArray();
        foreach (var node in (AwaitingVote | GivenVote) & cluster.MemberNodes)
        {
            var votes = AwaitingVote.Contains(node) ? 0 : Math.Max(1, nodes[node.Index].Votes);
            nodes[node.Index] = nodes[node.Index] with { Votes = votes };
        }

        return cluster with { Nodes = nodes };
    }
}

/// <summary>
/// The cluster files of a run. MODEL: the content of a file is its index in this list, so no YAML is written or parsed,
/// and each file sets all properties.
/// </summary>
internal sealed class SimFileRegistry(ClusterConfiguration initialCluster)
{
    private readonly List<SimFile> _files = [];

    // The results of Edit, so that the same edit always gives the same file.
    private readonly Dictionary<FileRecipe, SimFile> _filesByRecipe = [];
    private readonly FileRecipe _initialRecipe = new(initialCluster, new ClusterChange(), SimKeys.InitialKeys);

    /// <summary>Called whenever a node applies a file that was added with <see cref="Add(FileRecipe)"/>.</summary>
    public Action<ClusterConfiguration, FileRecipe>? OnApplied { get; set; }

    /// <summary>Builds a file from the recipe and adds it. The change's comment bytes give its length.</summary>
    public SimFile Add(FileRecipe recipe) =>
        Add(recipe.BuildConfiguration(), recipe, next => OnApplied?.Invoke(next, recipe), recipe.Change.CommentBytes);

    /// <summary>
    /// Adds a file with the given configuration. <paramref name="length"/> is its packed length, or zero for a short
    /// file.
    /// </summary>
    public SimFile Add(
        ClusterConfiguration cluster, FileRecipe recipe, Action<ClusterConfiguration>? onApplied = null, int length = 0)
    {
        var indexText = _files.Count.ToString("D6", CultureInfo.InvariantCulture);
        var content = new Payload(Encoding.ASCII.GetBytes(indexText));
        _files.Add(
            new SimFile(content, indexText.PadRight(length), cluster, recipe, onApplied) { KeyFiles = recipe.Keys });
        return _files[^1];
    }

    /// <summary>
    /// Returns the recipe of a revision. A revision that is not in the registry has the recipe of the initial cluster.
    /// </summary>
    public FileRecipe RecipeOf(ClusterConfiguration revision) => Find(revision.Agreed.Text)?.Recipe ?? _initialRecipe;

    /// <summary>Carries out a node's edit of a file, which changes its nodes, a vote or its keys.</summary>
    public FileEdited Edit(EditFile call)
    {
        if (Find(call.Content) is not { } file)
            return new FileEdited(call.Id, Content: default, "that is no cluster file");
        var recipe = call switch
        {
            EditInNode add => file.Recipe.WithNode(add.Node.Id, add.HasVote),
            EditInVote vote when file.Cluster.FindNode(vote.Node) is { } node => file.Recipe.WithVote(node),
            EditOutNode remove when file.Cluster.FindNode(remove.Node) is { } node => file.Recipe.WithoutNode(node),
            EditKeys keys =>
                file.Recipe with { Keys = keys.PreviousKey == "" ? [keys.Key] : [keys.Key, keys.PreviousKey] },
            _ => throw new InvariantViolation($"a simulated file takes no {call.GetType().Name}"),
        };
        if (!_filesByRecipe.TryGetValue(recipe, out var edited))
        {
            edited = Add(recipe);
            _filesByRecipe.Add(recipe, edited);
        }
        return new FileEdited(call.Id, edited.Content);
    }

    public SimFile? Find(Payload content) => _files.Find(file => file.Content == content);

    public SimFile? Find(string text) => _files.Find(file => file.Text == text);
}
