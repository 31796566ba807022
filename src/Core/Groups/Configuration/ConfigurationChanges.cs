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
/// A node that was away cannot read the state: members with other votes keep it out. Such a node asks each member that
/// it hears for the change. A new node cannot ask, for it has yet to learn what its cluster understands: the
/// administrator gives it the present file. A remote node has no state, so it asks at every difference and in every
/// view, and the members tell it each change: new keys make no difference that it could see.
/// </remarks>
public sealed class ConfigurationChanges(ClusterConfiguration configuration, bool isRemote = false)
    : IComponent, IDescribed
{
    /// <summary>What the keys of the changes begin with; their numbers follow.</summary>
    public const string Prefix = ClusterEntry.Prefix + "configuration/";

    /// <summary>The protocol level of the messages.</summary>
    private const int Level = 2;

    private AgreedText _newest = configuration.Agreed;
    private NodeSet _remotes;
    private bool _canAsk;

    public static ComponentKind Kind { get; } = new("configuration-changes", "replicated", 12)
    {
        RunsOnRemoteNodes = true,
        Create = node => new ConfigurationChanges(node.Configuration, node.IsRemote),
        Messages = [ChangeWanted.Wire, ChangeGiven.Wire],
        Hears = [typeof(ClusterEntriesChanged), typeof(PeerDiffers), typeof(ViewInstalled)],
        Raises = [typeof(ConfigurationAgreed)],
    };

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
                _canAsk = started.Level >= Level;
                break;
            case ViewInstalled installed:
                _canAsk = installed.View.Level >= Level;
                if (isRemote) effects.Send(installed.View.Coordinator, new ChangeWanted(_newest.Number));
                else _remotes = installed.View.Remotes;
                break;
            case ClusterEntriesChanged changed:
                foreach (var (key, value, _) in changed.Entries)
                    if (value is not null)
                        Learn(NumberOf(key), value, effects);
                break;
            case PeerDiffers { Release: "" } differs when _canAsk && (differs.IsKeptOut || isRemote):
                effects.Send(differs.Node, new ChangeWanted(_newest.Number));
                break;
            case ChangeWanted wanted:
                // The change with which this life began, too: a later one may be one that no node can run.
                Give(input.From, configuration.Agreed, wanted.After, effects);
                Give(input.From, _newest, Math.Max(wanted.After, configuration.Agreed.Number), effects);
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

    private void Learn(ulong number, string text, Effects effects)
    {
        if (number <= _newest.Number) return;
        _newest = new AgreedText(number, text);
        foreach (var remote in _remotes) Give(remote, _newest, 0, effects);
        effects.Raise(new ConfigurationAgreed(number, text));
    }
}
