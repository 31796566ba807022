using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>One wrong change of Core, made by hand.</summary>
/// <param name="Id">What is wrong, in a few words.</param>
/// <param name="Part">The component that it is in.</param>
/// <param name="File">Below <c>src/Core</c>.</param>
/// <param name="Before">A text that stands in the file once.</param>
/// <param name="After">
/// What takes its place; <c>ON</c> is true while the mutant is active. As the last part of a condition it saves runs.
/// </param>
/// <param name="Story">How the mistake could be made, or what it does.</param>
internal sealed record SwarmMutant(
    string Id, string Part, string File, string Before, string After, string Story)
{
    /// <summary>The invariants that fit the fault; empty if any failure does.</summary>
    public IReadOnlyList<string> Breaks { get; init; } = [];

    /// <summary>The generated scenarios that are worth a run. This saves time, and cannot cause a find.</summary>
    public Func<Scenario, bool> Needs { get; init; } = _ => true;

    /// <summary>Its swarm is not known to find it, so only its patch is tested.</summary>
    public bool Escapes { get; init; }

    public bool IsShownBy(string said) => Breaks.Count == 0 ? said != Trial.Held : said.Split(' ').Any(Breaks.Contains);

    public override string ToString() => Id;

    /// <summary>Throws unless the patch applies. That of a file which is gone would silently be left out.</summary>
    public void CheckPatch(string root)
    {
        var path = Path.Combine(root, "src/Core", File);
        if (!System.IO.File.Exists(path))
            throw new InvalidOperationException($"{File} is gone, so mutant '{Id}' must be written anew");
        PutInto(System.IO.File.ReadAllText(path), number: 0);
    }

    /// <summary>The text of the file with the mutant in it, behind the switch with this number.</summary>
    public string PutInto(string text, int number)
    {
        if (text.Split(Before).Length != 2)
            throw new InvalidOperationException(
                $"{File} has changed: '{Before}' does not stand there once, so mutant '{Id}' must be written anew");
        return text.Replace(Before, After.Replace("ON", $"Ocf.Kernel.Mutation.Is({number})"));
    }
}
