using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Asks a node with a different configuration for a page of its settings, starting at the given index.
/// </summary>
[Wire(8, 0)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SettingsWanted([Max(int.MaxValue)] int First) : Message;

/// <summary>The answer to <see cref="SettingsWanted"/>: a page of the sender's <see cref="SettingList"/>.</summary>
/// <param name="Revision">See <see cref="ClusterConfiguration.Revision"/>.</param>
/// <param name="First">The index of the page's first setting.</param>
/// <param name="Total">How many settings the sender has.</param>
[Wire(8, 1)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SettingsTold(
    [Max(int.MaxValue)] int Revision,
    [Max(int.MaxValue)] int First,
    [Max(int.MaxValue)] int Total,
    [Max(SettingsTold.MaxSettings)] IReadOnlyList<Setting> Settings) : Message
{
    /// <summary>The number of settings of maximum length that fit in a datagram.</summary>
    public const int MaxSettings = 32;
}

/// <summary>
/// Another node runs a different configuration, or an incompatible release of the program. The event is raised when
/// that is noticed, and again when the difference is known.
/// </summary>
/// <param name="IsKeptOut">
/// Whether the difference is in settings that all nodes must agree on, so that the two nodes do not work together.
/// </param>
/// <param name="Difference">The first difference, in words; empty while it is not known.</param>
/// <param name="IsRelease">Whether the release differs, rather than the configuration.</param>
public sealed record ConfigurationDiffers(NodeId Node, bool IsKeptOut, string Difference, bool IsRelease = false)
    : Event
{
    /// <summary>Returns a description of the difference for the log and the status.</summary>
    public string Describe(ClusterConfiguration cluster)
    {
        var text = $"{cluster.NameOf(Node)} runs another {(IsRelease ? "release of this program" : "configuration")}";
        if (IsKeptOut) text += ", so the two do not work together";
        return Difference == "" ? text : $"{text}: {Difference}";
    }
}

/// <summary>This node has learnt of a committed revision, and has yet to apply it.</summary>
public sealed record ConfigurationAgreed(ulong Number, string Text) : Event;

/// <summary>
/// All nodes will restart after one token timeout, for a change that they cannot apply while running.
/// </summary>
public sealed record RestartAnnounced : Event;
