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

    /// <summary>Further places, where a fix has several and each makes up for the loss of another.</summary>
    public IReadOnlyList<Patch> Also { get; init; } = [];

    private IEnumerable<Patch> Patches => Also.Prepend(new Patch(File, Before, After));

    public bool IsShownBy(string said) =>
        Breaks.Count == 0 ? said != Trial.Held : said.Split(' ').Append(said).Any(Breaks.Contains);

    public override string ToString() => Id;

    /// <summary>Throws unless its patches apply. That of a file which is gone would silently be left out.</summary>
    public void CheckPatch(string root)
    {
        foreach (var file in Patches.Select(patch => patch.File))
        {
            var path = Path.Combine(root, "src/Core", file);
            if (!System.IO.File.Exists(path))
                throw new InvalidOperationException($"{file} is gone, so mutant '{Id}' must be written anew");
            PutInto(file, System.IO.File.ReadAllText(path), number: 0);
        }
    }

    /// <summary>The text of a file with the mutant's part in it, behind the switch with this number.</summary>
    public string PutInto(string file, string text, int number)
    {
        foreach (var (_, before, after) in Patches.Where(patch => patch.File == file))
        {
            if (text.Split(before).Length != 2)
                throw new InvalidOperationException(
                    $"{file} has changed: '{before}' does not stand there once, so mutant '{Id}' must be written anew");
            text = text.Replace(before, after.Replace("ON", $"Ocf.Kernel.Mutation.Is({number})"));
        }

        return text;
    }

    /// <summary>The parts mean what they do in <see cref="SwarmMutant"/>.</summary>
    internal sealed record Patch(string File, string Before, string After);
}
