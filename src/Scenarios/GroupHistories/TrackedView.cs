using System.Globalization;

namespace Ocf.Scenarios;

/// <summary>
/// What <c>GroupJudge</c>, which checks the recorded history of a process group, knows about one view of that group:
/// which processes installed it, and which messages were delivered in it.
/// </summary>
internal sealed class TrackedView(string name, IReadOnlyList<string> members)
{
    public string Name => name;

    /// <summary>The view's number, which is the part of its name before the first dot.</summary>
    public ulong Number { get; } = ulong.Parse(name.Split('.')[0], CultureInfo.InvariantCulture);

    public IReadOnlyList<string> Members => members;

    /// <summary>
    /// The processes that installed this view. <c>Last</c> is the view that the process had before. <c>Together</c> is
    /// the transitional set that it was given: the members that came with it directly from that previous view.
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
    /// The messages of this view that all members must receive in one order ("agreed" messages). They are listed in
    /// the delivery order of the process that has received the most.
    /// </summary>
    public List<TrackedMessage> AgreedOrder { get; } = [];

    /// <summary>The messages that some process got as "safe", which promises that every member has them.</summary>
    public List<TrackedMessage> SafeMessages { get; } = [];

    public override string ToString() => $"view {name}";
}
