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
/// administrator gives it the present file. A remote node has no state, so it asks at every difference.
/// </remarks>
public sealed class ConfigurationChanges(ClusterConfiguration configuration, bool isRemote = false)
    : IComponent, IDescribed
{
    /// <summary>What the keys of the changes begin with; their numbers follow.</summary>
    public const string Prefix = ClusterEntry.Prefix + "configuration/";

    /// <summary>The protocol level of the messages.</summary>
    private const int Level = 2;

    private ulong _newest = configuration.Agreed.Number;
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
                break;
            case ClusterEntriesChanged changed:
                foreach (var (key, value, _) in changed.Entries)
                    if (value is not null)
                        Learn(NumberOf(key), value, effects);
                break;
            case PeerDiffers { Release: "" } differs when _canAsk && (differs.IsKeptOut || isRemote):
                effects.Send(differs.Node, new ChangeWanted(_newest));
                break;
            case ChangeWanted wanted when configuration.Agreed is { Text: not "" } own && own.Number > wanted.After:
                effects.Send(input.From, new ChangeGiven(own.Number, own.Text));
                break;
            case ChangeGiven given:
                Learn(given.Number, given.Text, effects);
                break;
        }
    }

    public void Describe(StateText state) => state.Add("newest change", _newest.ToString(CultureInfo.InvariantCulture));

    private void Learn(ulong number, string text, Effects effects)
    {
        if (number <= _newest) return;
        _newest = number;
        effects.Raise(new ConfigurationAgreed(number, text));
    }
}
