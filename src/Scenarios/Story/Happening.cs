using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// The base type of the events in the timeline of a run. Explanations and plots rely on the type and fields of an
/// event, and never on its sentence, which is only for people.
/// </summary>
/// <param name="Kind">A short stable name, used in result files.</param>
public abstract record Happening(string Kind)
{
    /// <summary>
    /// Returns the sentence for the timeline. If the event belongs to a node, the sentence omits that node's name as
    /// its subject.
    /// </summary>
    internal abstract string Describe(ClusterConfiguration cluster);
}

/// <summary>
/// A plain text entry that only people read, such as what a scenario step did or a component reported.
/// </summary>
public sealed record Told(string Kind, string Sentence) : Happening(Kind)
{
    internal override string Describe(ClusterConfiguration cluster) => Sentence;
}

/// <summary>A network fault has ended, and the links work as they did before it.</summary>
public sealed record Healed(string Sentence) : Happening("heal")
{
    internal override string Describe(ClusterConfiguration cluster) => Sentence;
}

/// <summary>An invariant has been violated. <paramref name="Offence"/> describes the violation.</summary>
public sealed record PromiseBroken(string Offence) : Happening("violation")
{
    internal override string Describe(ClusterConfiguration cluster) => Offence;
}
