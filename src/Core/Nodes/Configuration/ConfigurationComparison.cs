using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Finds the first setting in which another node's configuration differs (paper 4.7), so that the administrator can fix
/// it. The hash in a heartbeat shows only that there is a difference. Nodes that differ in a vital setting, on which
/// all nodes must agree, exclude each other. So the comparison also works between nodes that are not in contact.
/// </summary>
/// <remarks>
/// A node fetches the other's settings page by page until it finds the first difference. It asks again with each of the
/// other's heartbeats, so a lost page costs only a moment and no timer is needed.
/// <para>
/// This folder explains why the configurations of two nodes differ. <c>ConfigurationComparison</c> exchanges the
/// messages that find the setting, and the status reads the result through <c>IConfigurationComparison</c>.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ConfigurationComparison(ClusterConfiguration configuration) : IConfigurationComparison, IDescribed
{
    public static ComponentKind Kind { get; } = new("configuration", "comparison", Family: 8)
    {
        Interface = typeof(IConfigurationComparison),
        RunsOnRemoteNodes = true,
        Create = node => new ConfigurationComparison(node.Configuration),
        Messages = [SettingsWanted.Wire, SettingsTold.Wire],
        Hears = [typeof(PeerDiffers), typeof(ContactsChanged), typeof(PeerReconfigured), typeof(Reconfigured)],
        Raises = [typeof(ConfigurationDiffers)],
        HearsLate = true,
    };

    // By node index: the comparison with that peer; null if the peer is not known to differ.
    private Comparison?[] _comparisons = new Comparison?[configuration.AllNodes.IndexLimit];

    public IEnumerable<ConfigurationDiffers> Differences =>
        from comparison in _comparisons
        where comparison is not null
        select comparison.Result;

    private IReadOnlyList<Setting> Settings => SettingList.Of(configuration).All;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            // A passing difference is one that ends when both nodes have applied a change, so it is not compared.
            // Liveness gets a new configuration only once that is on disk, so it may still report a removed node.
            case PeerDiffers { IsPassing: false } differs when configuration.AllNodes.Contains(differs.Node):
                OnPeerDiffers(differs, effects);
                break;
            case PeerReconfigured peer:
                _comparisons[peer.Node.Index] = null;
                break;
            case Reconfigured changed:
                OnReconfigured(changed);
                break;
            case SettingsWanted request:
                OnSettingsWanted(input.From, request, effects);
                break;
            case SettingsTold response:
                OnSettingsReceived(input.From, response, effects);
                break;
            case ContactsChanged changed:
                OnContactsChanged(changed);
                break;
            case PeerDiffers:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    public void Describe(StateText state)
    {
        foreach (var differs in Differences) state.Add(state.NameOf(differs.Node), differs.Difference);
    }

    private void OnReconfigured(Reconfigured changed)
    {
        configuration = changed.Next;
        Array.Clear(_comparisons);
        configuration.AllNodes.MakeRoomIn(ref _comparisons);
    }

    /// <summary>
    /// Handles a heartbeat that shows a difference. The first one from an incarnation starts a comparison, and each one
    /// asks for the next page until the difference is known.
    /// </summary>
    private void OnPeerDiffers(PeerDiffers differs, Effects effects)
    {
        Invariant.That(differs.Node.Index < _comparisons.Length);
        Invariant.That(differs.Release == "" || differs.IsKeptOut);
        ref var comparison = ref _comparisons[differs.Node.Index];
        if (comparison?.Incarnation != differs.Incarnation)
        {
            // Release is empty unless the peer runs an incompatible release, and then describes that as the difference.
            // An empty Difference means "not known yet".
            var result = new ConfigurationDiffers(
                differs.Node, differs.IsKeptOut, Difference: differs.Release, IsRelease: differs.Release != "");
            comparison = new Comparison(differs.Incarnation, ComparedCount: 0, result);
            effects.Raise(result);
        }

        var isDifferenceKnown = comparison.Result.Difference != "";
        if (!isDifferenceKnown) effects.Send(differs.Node, new SettingsWanted(comparison.ComparedCount));
    }

    private void OnSettingsWanted(NodeId from, SettingsWanted request, Effects effects)
    {
        var page = Settings.Skip(request.First).Take(SettingsTold.MaxSettings);
        effects.Send(from, new SettingsTold(configuration.Revision, request.First, Settings.Count, [.. page]));
    }

    private void OnSettingsReceived(NodeId from, SettingsTold response, Effects effects)
    {
        // Go on only if there is a comparison with the sender whose difference is not known yet.
        if (_comparisons[from.Index] is not { Result.Difference: "" } comparison) return;
        Invariant.That(comparison.Result.Node == from);
        Invariant.That(!comparison.Result.IsRelease); // A differing release is known as the difference from the start.
        if (response.First != comparison.ComparedCount) return; // An answer that came twice.

        var equalCount = CountEqualSettings(response);
        var comparedCount = response.First + equalCount;
        Invariant.That(comparedCount <= Settings.Count);

        // The next setting on each side; null at the end of this node's list, or at the end of the page.
        Setting? localSetting = comparedCount < Settings.Count ? Settings[comparedCount] : null;
        Setting? remoteSetting = equalCount < response.Settings.Count ? response.Settings[equalCount] : null;
        var needsNextPage = remoteSetting is null && comparedCount < response.Total;
        var haveBothListsEnded = localSetting is null && remoteSetting is null;
        if (needsNextPage || haveBothListsEnded)
        {
            _comparisons[from.Index] = comparison with { ComparedCount = comparedCount };
            // Ask for the next page at once. At one page per heartbeat, 5,000 resources would take minutes.
            if (equalCount > 0 && comparedCount < response.Total) effects.Send(from, new SettingsWanted(comparedCount));
            return;
        }

        var difference = Describe(localSetting, remoteSetting, configuration.NameOf(from));
        // An empty difference means "not known yet", so the other node would be asked for ever.
        Invariant.That(difference != "");
        if (response.Revision != configuration.Revision)
            difference += $" (revision {configuration.Revision} here, {response.Revision} there)";
        var result = comparison.Result with { Difference = difference };
        _comparisons[from.Index] = comparison with { Result = result };
        effects.Raise(result);
    }

    /// <summary>Counts the settings at the start of a page that equal this node's at the same positions.</summary>
    private int CountEqualSettings(SettingsTold page)
    {
        var count = 0;
        while (count < page.Settings.Count && page.First + count < Settings.Count)
        {
            if (page.Settings[count] != Settings[page.First + count]) break;
            count++;
        }

        return count;
    }

    /// <summary>
    /// Describes the first difference. Both lists are sorted, so if the paths differ, the one that sorts first is
    /// missing from the other list.
    /// </summary>
    private static string Describe(Setting? localSetting, Setting? remoteSetting, string peerName)
    {
        Invariant.That(localSetting is not null || remoteSetting is not null);

        // Positive if only the other node has the setting, negative if only this node has it, and zero if both do.
        var order = (localSetting, remoteSetting) switch
        {
            ({ } local, { } remote) => local.CompareTo(remote),
            (null, _) => 1,
            _ => -1,
        };
        var path = (order > 0 ? remoteSetting : localSetting)?.Path;
        var valueHere = order > 0 ? "not set" : localSetting?.ValueForStatus;
        var valueThere = order < 0 ? "not set" : remoteSetting?.ValueForStatus;
        return $"{path}: {valueHere} here, {valueThere} at {peerName}";
    }

    /// <summary>
    /// Discards the comparison with a peer that has restarted. Its new incarnation may have another configuration, and
    /// its heartbeat shows if that differs too.
    /// </summary>
    private void OnContactsChanged(ContactsChanged changed)
    {
        Invariant.That(changed.Reachable.IndexLimit <= _comparisons.Length);
        foreach (var node in changed.Reachable)
            if (_comparisons[node.Index] is { } comparison && changed.LifeOf(node) > comparison.Incarnation)
                _comparisons[node.Index] = null;
    }

    /// <summary>The progress of the comparison with one incarnation of a peer.</summary>
    /// <param name="ComparedCount">The number of leading settings that are known to be equal on both nodes.</param>
    private sealed record Comparison(ulong Incarnation, int ComparedCount, ConfigurationDiffers Result);
}
