using System.Globalization;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Changes of the configuration of a running cluster (paper 4.7). A change is an entry of the replicated state, so that
/// a quorum by the old configuration has it before any node acts by the new one.
/// </summary>
/// <remarks>
/// A node that was away cannot read the state: members with other votes keep it out, and with another token it may find
/// no contact. Such a node asks each node that differs for the change. A node on an empty disk cannot ask, for it has
/// yet to learn what its cluster understands, so the members offer it the change. A remote node has no state, so it
/// asks at every difference and in every view, and the members tell it each change: new keys make no difference that it
/// could see.
/// </remarks>
public sealed class ConfigurationChanges(ClusterConfiguration configuration, bool isRemote = false)
    : IComponent, IDescribed
{
    /// <summary>What the keys of the changes begin with; their numbers follow.</summary>
    public const string Prefix = ClusterEntry.Prefix + "configuration/";

    /// <summary>The protocol level of the messages.</summary>
    private const int Level = 2;

    /// <summary>A change is long, and a new node may wait for minutes with the file that is to add it.</summary>
    private static readonly TimeSpan BetweenOffers = TimeSpan.FromSeconds(5);

    private AgreedText _newest = configuration.Agreed;
    private NodeSet _members;
    private NodeSet _remotes;
    private NodeSet _cannotAsk;
    private Instant _nextOffer;
    private ulong _written;
    private bool _mayTalk;

    public static ComponentKind Kind { get; } = new("configuration-changes", "replicated", 12)
    {
        RunsOnRemoteNodes = true,
        Create = node => new ConfigurationChanges(node.Configuration, node.IsRemote),
        Messages = [ChangeWanted.Wire, ChangeGiven.Wire, ChangeSettled.Wire],
        Records = [SettledRecord.Wire],
        Hears = [typeof(ClusterEntriesChanged), typeof(PeerDiffers), typeof(ViewInstalled), typeof(Reconfigured)],
        Tells = [typeof(ConfigurationAgreed)],
    };

    /// <summary>The newest change that this node has seen settled, or has been told of.</summary>
    public ChangeSettled Settled { get; private set; } = new(0, NodeSet.Empty);

    /// <summary>The key of a change. The keys are in the order of the numbers.</summary>
    public static string KeyOf(ulong number) => Prefix + number.ToString("D10", CultureInfo.InvariantCulture);

    /// <summary>The number of the change of that key; zero if the key is not that of a change.</summary>
    public static ulong NumberOf(string key) =>
        key.StartsWith(Prefix, StringComparison.Ordinal)
        && ulong.TryParse(key.AsSpan(Prefix.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : 0;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                _mayTalk = started.Level >= Level;
                if (started.Records is [SettledRecord kept]) Settled = new(_written = kept.Number, kept.Nodes);
                break;
            case ViewInstalled installed:
                _mayTalk = installed.View.Level >= Level;
                if (isRemote) effects.Send(installed.View.Coordinator, new ChangeWanted(_newest.Number));
                else (_members, _remotes) = (installed.View.Nodes, installed.View.Remotes);
                Settle(installed.View, effects);
                break;
            case ChangeSettled settled when settled.Number > Settled.Number:
                Settled = settled;
                break;
            case ClusterEntriesChanged changed:
                for (var i = 0; i < changed.Entries.Count; i++)
                    if (changed.Entries[i] is (var key, { } value, _))
                        Learn(NumberOf(key), value, effects);
                break;
            case PeerDiffers { LowLevel: > 0 and < Level } differs when _mayTalk:
                Offer(input.Now, differs.Node, effects);
                break;
            case PeerDiffers { Release: "" } differs
                when _mayTalk && (differs.IsKeptOut || differs.IsPassing || !_members.Contains(differs.Node)):
                effects.Send(differs.Node, new ChangeWanted(_newest.Number));
                break;
            case Reconfigured reconfigured:
                configuration = reconfigured.Next;
                break;
            case ChangeWanted wanted when _mayTalk:
                GiveBoth(input.From, wanted.After, effects);
                break;
            case ChangeGiven given:
                Learn(given.Number, given.Text, effects);
                break;
        }
    }

    public void Describe(StateText state) =>
        state.Add("newest change", _newest.Number.ToString(CultureInfo.InvariantCulture));

    private static void Give(NodeId to, AgreedText change, ulong after, Effects effects)
    {
        if (change.Text != "" && change.Number > after) effects.Send(to, new ChangeGiven(change.Number, change.Text));
    }

    /// <summary>The change that this node runs, too: a later one may be one that no node can run.</summary>
    private void GiveBoth(NodeId to, ulong after, Effects effects)
    {
        Invariant.That(_mayTalk);
        Give(to, configuration.Agreed, after, effects);
        Give(to, _newest, Math.Max(after, configuration.Agreed.Number), effects);
        if (Settled.Number > 0) effects.Send(to, Settled);
    }

    /// <summary>All members of a view know its votes, so they have taken up each removal that these show.</summary>
    private void Settle(View view, Effects effects)
    {
        var number = configuration.Agreed.Number;
        if (isRemote || number <= _written || view.Votes != VoteChange.HashOf(configuration)) return;
        if (!new Votes(configuration.Nodes).AreMostlyWith(view.Nodes)) return;
        Invariant.That(_mayTalk); // Level 1 names no votes.
        effects.Write(new SettledRecord(_written = number, configuration.AllNodes));
        if (number > Settled.Number) Settled = new ChangeSettled(number, configuration.AllNodes);
    }

    private void Offer(Instant now, NodeId to, Effects effects)
    {
        Invariant.That(_mayTalk);
        _cannotAsk += to;
        if (now < _nextOffer) return;
        foreach (var node in _cannotAsk) GiveBoth(node, 0, effects);
        (_cannotAsk, _nextOffer) = (NodeSet.Empty, now + BetweenOffers);
    }

    private void Learn(ulong number, string text, Effects effects)
    {
        if (number <= _newest.Number) return;
        _newest = new AgreedText(number, text);
        foreach (var remote in _remotes) Give(remote, _newest, 0, effects);
        effects.Raise(new ConfigurationAgreed(number, text));
    }
}
