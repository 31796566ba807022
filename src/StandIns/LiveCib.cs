using System.Text;
using System.Xml.Linq;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.StandIns;

/// <summary>
/// Presents the running cluster as a CIB (Pacemaker's XML document of configuration and status) to the stand-in tools,
/// and applies their changes through the local node.
/// </summary>
/// <remarks>
/// The only constraints that can be edited are promotion bans, with which DRBD's fence-peer handler keeps the promoted
/// role off its peer. They are stored as attributes in the replicated state.
/// </remarks>
/// <param name="socket">The path of the node's socket; null for the default.</param>
internal sealed class LiveCib(string? socket, ReadPolicy readPolicy, CancellationToken cancellation) : ICibStore
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// A counter that grows with each change of the bans, and appears as the CIB's <c>epoch</c>. A change commits only
    /// if the counter is unchanged since it was read, so if two peers ban each other at once, only one succeeds. The
    /// epoch is 1 until the counter is first written.
    /// </summary>
    private static readonly AttributeName EpochAttribute = new(PromotionBan.Scope, "#cib", "epoch");

    private readonly AgentNodeClient _node = new(socket);

    public Cluster Cluster => field ??= new Cluster(socket);

    /// <summary>Whether the node has marked its last list of attributes as possibly incomplete.</summary>
    public bool MayLackAttributes { get; private set; }

    public Task<AttributesListed> ReadAttributesAsync(string name) => ListAttributesAsync(name);

    /// <summary>Sets a node attribute. <paramref name="listing"/> only supplies the name of the local node.</summary>
    public async Task SetAsync(AttributesListed listing, AttributeName name, string? value, TimeSpan delay = default)
    {
        if (!name.IsValid || Math.Max(ByteCount(name.Name), ByteCount(name.Owner)) > AttributeName.MaxPartLength)
            throw new CommandFailure(
                ExitCode.Usage, $"a name has 1 to {AttributeName.MaxPartLength} bytes, and no '/'");
        if (ByteCount(value ?? "") > StateLimits.Value)
            throw new CommandFailure(ExitCode.Usage, $"a value has at most {StateLimits.Value} bytes");
        var outcome = await _node.SetAttributeAsync(new SetAttribute(name, value, delay), cancellation);
        // A write of the node's own attribute succeeds even if it is not confirmed. The node keeps the value, shows it
        // to its agents, and publishes it when it has quorum.
        var isUnconfirmed = outcome is StateOutcome.Unavailable or StateOutcome.Unknown;
        var isQueued = name.Owner == listing.Node && isUnconfirmed;
        if (outcome == StateOutcome.Done || isQueued) return;
        throw new CommandFailure(
            outcome == StateOutcome.Unknown ? ExitCode.Indeterminate : ExitCode.Unsatisfied,
            $"the cluster has not confirmed {name.Name} of {name.Owner} ({outcome})");

        static int ByteCount(string text) => Encoding.UTF8.GetByteCount(text);
    }

    public async Task<XElement> ReadConfigurationAsync() =>
        XElement.Parse(await _node.GetConfiguredCibAsync(cancellation));

    public async Task<XElement> ReadAsync()
    {
        var attributes = (await ListAttributesAsync(name: null)).Attributes;
        var cib = await ReadConfigurationAsync();
        var status = await Cluster.GetStatusAsync(GetStatus.InteractiveTimeout, explain: null, cancellation);
        CibStatus.Write(cib, status, attributes);
        cib.SetAttributeValue("epoch", attributes.Find(EpochAttribute) ?? "1");
        foreach (var (name, value) in attributes)
        {
            // A promotion ban is stored as an attribute, but appears in the CIB as the constraint that created it.
            if (PromotionBan.Parse(name, value) is not { } ban) CibAttributes.TryWrite(cib, name, value);
            else if (CibXml.ResourcesIn(cib).FindById(ban.Group) is not null)
                cib.Section("constraints").Add(CibXml.Parse(ban.Source));
        }

        return cib;
    }

    public async Task EditConstraintsAsync(Action<XElement> edit)
    {
        // The empty name lists no attributes. Only the node's quorum and protocol level are needed here.
        var listing = await ListAttributesAsync(name: "");
        if (!listing.IsQuorate) throw new CommandFailure(ExitCode.Unsatisfied, "this node has no quorum");
        if (listing.Level < FeatureLevel.PromotionBans)
            throw new UnsupportedCall($"cibadmin with a constraint below protocol level {FeatureLevel.PromotionBans}");
        while (!await TryEditAsync(edit)) await Task.Delay(RetryDelay, cancellation);
    }

    /// <summary>
    /// Applies the edit to a copy of the CIB, and commits the bans that it adds or removes. Returns false if the bans
    /// have changed meanwhile, so that the caller must try again.
    /// </summary>
    private async Task<bool> TryEditAsync(Action<XElement> edit)
    {
        var storedBans = await Cluster.State.ListAsync($"{AttributeName.Prefix}{PromotionBan.Scope}/", cancellation);
        var epoch = storedBans.FirstOrDefault(entry => entry.Key == EpochAttribute.Key);
        var before = await ReadAsync();
        // The bans and the CIB are read separately. Different epochs mean that the bans changed between the two reads.
        if (before.Get("epoch") != (epoch?.Value ?? "1")) return false;
        var after = new XElement(before);
        // The new value for each key of the replicated state. Null deletes the key.
        var writes = new Dictionary<string, string?>();
        edit(after);
        var removedConstraints = CibPatch.ConstraintsOnlyIn(before, after);
        foreach (var id in removedConstraints.Select(removed => removed.Get("id")))
        {
            var entry = storedBans.FirstOrDefault(each => AttributeName.Of(each.Key)?.Name == id)
                ?? throw new UnsupportedCall("cibadmin on a constraint of the cluster file or of an operator");
            writes[entry.Key] = null;
        }

        foreach (var added in CibPatch.ConstraintsOnlyIn(after, before))
        {
            var ban = BanConstraint.Read(added, after)
                ?? throw new UnsupportedCall("cibadmin with a constraint that is no ban of a clone's promoted role");
            writes[ban.AttributeName.Key] = ban.Value;
        }

        if (writes.Count == 0) return true;
        writes[EpochAttribute.Key] = $"{before.GetNumber("epoch") + 1}";
        // Commit only if the counter still has the revision that was read. Revision zero means that it does not exist.
        var expectedRevisions = new Dictionary<string, ulong> { [EpochAttribute.Key] = epoch?.Revision ?? 0 };
        return await Cluster.State.TryChangeAsync(expectedRevisions, writes, cancellation) is not null;
    }

    /// <summary>Reads attributes, and repeats the read for as long as the <see cref="ReadPolicy"/> demands.</summary>
    /// <param name="name">Null for all attributes, and empty for none.</param>
    private async Task<AttributesListed> ListAttributesAsync(string? name)
    {
        while (true)
        {
            var listing = await _node.GetAttributesAsync(name, cancellation);
            MayLackAttributes = listing.IsIncomplete;
            if (name == "" || !readPolicy.ShouldRetry(listing)) return listing;
            await Task.Delay(RetryDelay, cancellation);
        }
    }
}
