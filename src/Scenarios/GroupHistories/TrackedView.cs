using System.Globalization;

namespace Ocf.Scenarios;

/// <summary>The state that <c>GroupJudge</c> tracks for one view.</summary>
internal sealed class TrackedView(string name, IReadOnlyList<string> members)
{
    public string Name => name;

    public ulong Number { get; } = ulong.Parse(name.Split('.')[0], CultureInfo.InvariantCulture);

    public IReadOnlyList<string> Members => members;

    /// <summary>
    /// The processes that installed this view, each with its previous view and the transitional set that it was given.
    /// </summary>
    public List<(TrackedProcess Process, TrackedView? Last, IReadOnlyList<string>? Together)> Installations { get; } =
        [];

    /// <summary>The members that have since installed a later view.</summary>
    public List<TrackedProcess> DepartedMembers { get; } = [];

    /// <summary>The messages delivered to any process in this view.</summary>
    public List<TrackedMessage> Messages { get; } = [];

    /// <summary>The processes that received at least one message of this view.</summary>
    public HashSet<TrackedProcess> Receivers { get; } = [];

    /// <summary>
    /// The agreed messages of this view, in the delivery order of the process that has received the most.
    /// </summary>
    public List<TrackedMessage> AgreedOrder { get; } = [];

    /// <summary>The messages that were delivered to some process as safe.</summary>
    public List<TrackedMessage> SafeMessages { get; } = [];

    public override string ToString() => $"view {name}";
}
