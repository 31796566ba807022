namespace Ocf.Tests.Operator;

/// <summary>A line of the agents' journal, or a step of a dry run.</summary>
/// <param name="Service">The name of its file; "-" if the act is about the whole node.</param>
internal readonly record struct Act(string Action, string Service, string Node)
{
    public bool CutsPower => Action is "off" or "fence";

    public bool EndsDaemon => CutsPower || Action is "stop node" or "detach node";

    public bool IsOfAgent => Action is "start" or "stop" or "promote" or "demote";

    public static Act Parse(string line) => line.Split(' ') is [var action, var service, var node]
        ? new(action, service, node)
        : throw new FormatException($"no line of the journal: {line}");

    public override string ToString() => Service == "-" ? $"{Action} {Node}" : $"{Action} {Service} on {Node}";
}
