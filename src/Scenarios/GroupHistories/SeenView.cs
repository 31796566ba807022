using System.Globalization;

namespace Ocf.Scenarios;

/// <summary>What a history has told of a view so far.</summary>
internal sealed class SeenView(string name, IReadOnlyList<string> members)
{
    public string Name => name;

    public ulong Number { get; } = ulong.Parse(name.Split('.')[0], CultureInfo.InvariantCulture);

    public IReadOnlyList<string> Members => members;

    /// <summary>The processes that were told of it, each with what it was told, and with its view before.</summary>
    public List<(SeenProcess Process, SeenView? Last, IReadOnlyList<string>? Together)> Arrivals { get; } = [];

    /// <summary>The members that have a later view now.</summary>
    public List<SeenProcess> Passed { get; } = [];

    /// <summary>What was delivered in it to any process.</summary>
    public List<SeenMessage> Messages { get; } = [];

    /// <summary>The processes that were told one of these messages.</summary>
    public HashSet<SeenProcess> Hearers { get; } = [];

    /// <summary>The agreed messages among them, in the order of the process that has had the most.</summary>
    public List<SeenMessage> Order { get; } = [];

    /// <summary>What a process was told as safe.</summary>
    public List<SeenMessage> Safe { get; } = [];

    public override string ToString() => $"view {name}";
}
