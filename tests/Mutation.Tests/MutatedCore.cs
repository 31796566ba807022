using Microsoft.CodeAnalysis;

namespace Ocf.Tests;

/// <summary>Core with all mutants in it, each behind its switch. It is compiled once, in memory.</summary>
internal static class MutatedCore
{
    private static readonly Lazy<byte[]> Compiled = new(() =>
    {
        foreach (var mutant in SwarmHunt.Mutants) mutant.CheckPatch(Program.Root);
        using var image = new MemoryStream();
        var result = CoreSource.Compile(Program.Root, SwarmHunt.PutMutantsInto).Emit(image);
        return result.Success
            ? image.ToArray()
            : throw new InvalidOperationException(
                string.Join('\n', result.Diagnostics.Where(each => each.Severity == DiagnosticSeverity.Error)));
    });

    public static byte[] Image => Compiled.Value;
}
