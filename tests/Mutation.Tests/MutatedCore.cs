using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Ocf.Tests;

/// <summary>Core with all mutants of one folder in it, compiled in memory. What does not compile is left out.</summary>
/// <param name="hasHandMade">Whether the mutants of <see cref="SwarmHunt"/> are in it too.</param>
internal sealed partial class MutatedCore(bool hasHandMade = false)
{
    private readonly HashSet<int> _refused = [];

    public IReadOnlyList<Mutant> Mutants { get; private set; } = [];

    /// <param name="folder">Null for none.</param>
    public byte[] Compile(string root, string? folder)
    {
        for (var attempt = 0; attempt < 30; attempt++)
        {
            var compilation = Build(root, folder);
            // The files with mutants are asked first, which takes a fraction of the time of a whole compilation.
            var errors = ErrorsAmong(compilation.SyntaxTrees
                .Where(tree => SwitchCall().IsMatch(tree.ToString()))
                .SelectMany(tree => compilation.GetSemanticModel(tree).GetDiagnostics()));
            using var image = new MemoryStream();
            if (errors.Count == 0) errors = ErrorsAmong(compilation.Emit(image).Diagnostics);
            if (errors.Count == 0)
            {
                Mutants = [.. Mutants.Where(mutant => !_refused.Contains(mutant.Id))];
                return image.ToArray();
            }

            var before = _refused.Count;
            foreach (var error in errors) _refused.UnionWith(Around(error));
            if (_refused.Count == before) throw new InvalidOperationException(string.Join('\n', errors));
        }

        throw new InvalidOperationException("too much does not compile");
    }

    private static List<Diagnostic> ErrorsAmong(IEnumerable<Diagnostic> diagnostics) =>
        [.. diagnostics.Where(found => found.Severity == DiagnosticSeverity.Error)];

    private CSharpCompilation Build(string root, string? folder)
    {
        var found = new List<Mutant>();
        var compilation = CoreSource.Compile(root, (name, text) =>
        {
            if (hasHandMade) text = SwarmHunt.PutMutantsInto(name, text);
            return folder is not null && name.StartsWith($"src/Core/{folder}/", StringComparison.Ordinal)
                ? new Mutator(name, found, _refused).Visit(CoreSource.Parse(text).GetRoot()).ToFullString()
                : text;
        });
        Mutants = found;
        return compilation;
    }

    /// <summary>The mutants in the smallest piece of source around an error that holds any.</summary>
    private static IEnumerable<int> Around(Diagnostic error)
    {
        var node = error.Location.SourceTree?.GetRoot().FindNode(error.Location.SourceSpan);
        for (; node is not null; node = node.Parent)
            if (SwitchCall().Matches(node.ToString()) is { Count: > 0 } calls)
                return calls.Select(call => int.Parse(call.Groups[1].ValueSpan));
        return [];
    }

    [GeneratedRegex(@"Mutation\.Is\((\d+)\)")]
    private static partial Regex SwitchCall();
}
