using System.Text;
using System.Xml.Linq;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.StandIns;

/// <summary>A CIB store that reads and changes the running cluster through the local node.</summary>
internal sealed class LiveCib(string? socket, ReadPolicy reads, CancellationToken limit) : ICibStore
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// A counter that grows with each change of the bans, so that if two peers ban each other, only one succeeds.
    /// </summary>
    private static readonly AttributeName Epoch = new(PromotionBan.Scope, "#cib", "epoch");

    private readonly AgentRequests _node = new(socket);

    public Cluster Cluster => field ??= new Cluster(socket);

    public bool MayLackAttributes { get; private set; }

    public Task<AttributesListed> ReadAttributesAsync(string name) => ListAsync(name);

    public async Task SetAsync(AttributesListed view, AttributeName name, string? value, TimeSpan delay = default)
    {
        if (!name.IsValid || Math.Max(Bytes(name.Name), Bytes(name.Owner)) > AttributeName.Longest)
            throw new CommandFailure(ExitCode.Usage, $"a name has 1 to {AttributeName.Longest} bytes, and no '/'");
        if (Bytes(value ?? "") > StateLimits.Value)
            throw new CommandFailure(ExitCode.Usage, $"a value has at most {StateLimits.Value} bytes");
        var outcome = await _node.SetAttributeAsync(new SetAttribute(name, value, delay), limit);
        // A write of the node's own attribute succeeds even if it is not confirmed. The node keeps the value, shows it
        // to its agents, and publishes it when it has quorum.
        var isUnconfirmed = outcome is StateOutcome.Unavailable or StateOutcome.Unknown;
        var isQueued = name.Owner == view.Node && isUnconfirmed;
        if (outcome == StateOutcome.Done || isQueued) return;
        throw new CommandFailure(
            outcome == StateOutcome.Unknown ? ExitCode.Indeterminate : ExitCode.Unsatisfied,
            $"the cluster has not confirmed {name.Name} of {name.Owner} ({outcome})");

        static int Bytes(string text) => Encoding.UTF8.GetByteCount(text);
    }

    public async Task<XElement> ReadConfigurationAsync() =>
        XElement.Parse(await _node.GetConfiguredCibAsync(limit));

    public async Task<XElement> ReadAsync()
    {
        var attributes = (await ListAsync(name: null)).Attributes;
        var cib = await ReadConfigurationAsync();
        var status = await Cluster.GetStatusAsync(GetStatus.InteractiveTimeout, explain: null, limit);
        CibStatus.Write(cib, status, attributes);
        cib.SetAttributeValue("epoch", attributes.Find(Epoch) ?? "1");
        foreach (var (name, value) in attributes)
        {
            // A promotion ban is stored as an attribute, but appears in the CIB as the constraint that created it.
            if (PromotionBan.Read(name, value) is not { } ban) CibAttributes.TryWrite(cib, name, value);
            else if (CibXml.ResourcesIn(cib).WithId(ban.Group) is not null)
                cib.Section("constraints").Add(CibXml.Parse(ban.Source));
        }

        return cib;
    }

    public async Task EditConstraintsAsync(Action<XElement> edit)
    {
        var view = await ListAsync("");
        if (!view.IsQuorate) throw new CommandFailure(ExitCode.Unsatisfied, "this node has no quorum");
        if (view.Level < FeatureLevel.PromotionBans)
            throw new UnsupportedCall($"cibadmin with a constraint below protocol level {FeatureLevel.PromotionBans}");
        while (!await TryEditAsync(edit)) await Task.Delay(Pause, limit);
    }

    /// <summary>
    /// Applies the edit to a copy of the CIB, and commits the bans that it adds or removes. Returns false if the bans
    /// have changed meanwhile, so that the caller must try again.
    /// </summary>
    private async Task<bool> TryEditAsync(Action<XElement> edit)
    {
        var stored = await Cluster.State.ListAsync($"{AttributeName.Prefix}{PromotionBan.Scope}/", limit);
        var epoch = stored.FirstOrDefault(entry => entry.Key == Epoch.Key);
        var before = await ReadAsync();
        if (before.Get("epoch") != (epoch?.Value ?? "1")) return false;
        var after = new XElement(before);
        var writes = new Dictionary<string, string?>();
        edit(after);
        foreach (var id in CibPatch.OnlyIn(before, after).Select(removed => removed.Get("id")))
        {
            var entry = stored.FirstOrDefault(each => AttributeName.Of(each.Key)?.Name == id)
                ?? throw new UnsupportedCall("cibadmin on a constraint of the cluster file or of an operator");
            writes[entry.Key] = null;
        }

        foreach (var added in CibPatch.OnlyIn(after, before))
        {
            var ban = BanConstraint.Read(added, after)
                ?? throw new UnsupportedCall("cibadmin with a constraint that is no ban of a clone's promoted role");
            writes[ban.Name.Key] = ban.Value;
        }

        if (writes.Count == 0) return true;
        writes[Epoch.Key] = $"{before.GetNumber("epoch") + 1}";
        var expected = new Dictionary<string, ulong> { [Epoch.Key] = epoch?.Revision ?? 0 };
        return await Cluster.State.TryChangeAsync(expected, writes, limit) is not null;
    }

    /// <summary>Reads attributes, and repeats the read for as long as the <see cref="ReadPolicy"/> demands.</summary>
    /// <param name="name">Null for all attributes, and empty for none.</param>
    private async Task<AttributesListed> ListAsync(string? name)
    {
        while (true)
        {
            var view = await _node.GetAttributesAsync(name, limit);
            MayLackAttributes = view.IsIncomplete;
            if (name == "" || !reads.WaitsFor(view)) return view;
            await Task.Delay(Pause, limit);
        }
    }
}
