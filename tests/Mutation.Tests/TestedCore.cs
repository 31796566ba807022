namespace Ocf.Tests;

/// <summary>Core with the mutants of quorum and the hand-made ones. All tests share one compilation.</summary>
internal static class TestedCore
{
    private static readonly Lazy<(byte[] Image, IReadOnlyList<Mutant> Mutants)> Compiled = new(() =>
    {
        var core = new MutatedCore(hasHandMade: true);
        return (core.Compile(Program.Root, "Nodes/Quorum"), core.Mutants);
    });

    public static byte[] Image => Compiled.Value.Image;

    public static IReadOnlyList<Mutant> Mutants => Compiled.Value.Mutants;
}
