using System.Security.Cryptography;
using System.Text;
using Microsoft.CodeAnalysis;
using Ocf.Generator;

namespace Ocf.Tests;

/// <summary>
/// Core with all mutants in it, each behind its switch. The image is kept beside this program under a hash of all that
/// it is made from, because to compile it takes longer than most searches.
/// </summary>
internal static class MutatedCore
{
    private const string Extension = ".mutated";

    private static readonly Lazy<byte[]> Compiled = new(() =>
    {
        foreach (var mutant in SwarmHunt.Mutants) mutant.CheckPatch(Program.Root);
        var sources = CoreSource.Read(Program.Root, SwarmHunt.PutMutantsInto);
        var path = Path.Combine(AppContext.BaseDirectory, HashOf(sources) + Extension);
        if (File.Exists(path)) return File.ReadAllBytes(path);
        var image = Compile(sources);
        foreach (var old in Directory.GetFiles(AppContext.BaseDirectory, $"*{Extension}")) File.Delete(old);
        var partial = $"{path}.{Environment.ProcessId}";
        File.WriteAllBytes(partial, image);
        File.Move(partial, path, overwrite: true);
        return image;
    });

    public static byte[] Image => Compiled.Value;

    private static string HashOf(IEnumerable<string> sources)
    {
        var here = Path.Combine(Program.Root, "tests/Mutation.Tests");
        string[] tools =
        [
            $"{typeof(WireGenerator).Module.ModuleVersionId} {Environment.Version}",
            File.ReadAllText(Path.Combine(here, $"{nameof(CoreSource)}.cs")),
            File.ReadAllText(Path.Combine(here, $"{nameof(StepCounter)}.cs")),
        ];
        return Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', tools.Concat(sources)))));
    }

    private static byte[] Compile(IEnumerable<string> sources)
    {
        using var image = new MemoryStream();
        var result = CoreSource.Compile(sources).Emit(image);
        return result.Success
            ? image.ToArray()
            : throw new InvalidOperationException(
                string.Join('\n', result.Diagnostics.Where(each => each.Severity == DiagnosticSeverity.Error)));
    }
}
