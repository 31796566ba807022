using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Something that happened in a run and is worth telling. Explanations, bands and plots ask for its type and fields;
/// the sentence is for people.
/// </summary>
/// <param name="Kind">A short stable name, as files of results have it.</param>
public abstract record Happening(string Kind)
{
    /// <summary>A sentence whose subject is the node, without that.</summary>
    internal abstract string Describe(ClusterConfiguration cluster);
}

/// <summary>What nothing but people reads: what a verb does, or a component tells.</summary>
public sealed record Told(string Kind, string Sentence) : Happening(Kind)
{
    internal override string Describe(ClusterConfiguration cluster) => Sentence;
}

/// <summary>Links are as they were before a fault.</summary>
public sealed record Healed(string Sentence) : Happening("heal")
{
    internal override string Describe(ClusterConfiguration cluster) => Sentence;
}

/// <summary>A standing invariant is broken.</summary>
public sealed record PromiseBroken(string Offence) : Happening("violation")
{
    internal override string Describe(ClusterConfiguration cluster) => Offence;
}
