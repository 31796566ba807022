using System.ComponentModel;
using System.Reflection;
using System.Text.RegularExpressions;
using Ocf.Plugins;

namespace Ocf.Tests;

/// <summary>
/// An editor completes only the public types of Core that <c>docs/reference/api.md</c> offers to users. The others are
/// released, and so stay public.
/// </summary>
public sealed class CompletionTests
{
    private static readonly string[] LibrariesForUsers =
        ["Client", "Client.Hosting", "Client.DistributedLock", "Testing"];

    [Fact]
    public void Only_the_documented_types_of_Core_are_completed()
    {
        var types = typeof(Composition).Assembly.GetExportedTypes().Where(type => !type.IsNested).ToList();
        var documented = FindDocumented(types);
        SourceTree.AssertNone(
            from type in types
            where IsHidden(type) == documented.Contains(type)
            select $"{(IsHidden(type) ? "show" : "hide")} {type.FullName}",
            "Add or remove [EditorBrowsable(EditorBrowsableState.Never)]:");
    }

    private static bool IsHidden(Type type) =>
        type.GetCustomAttribute<EditorBrowsableAttribute>(inherit: false)?.State == EditorBrowsableState.Never;

    private static HashSet<Type> FindDocumented(List<Type> types)
    {
        var named = Matches(SourceTree.Read("docs/reference/api.md"), @"(?<=`)\w+(?=`)");
        var signatures = string.Concat(
            from library in LibrariesForUsers
            from list in new[] { "Shipped", "Unshipped" }
            select SourceTree.Read($"src/{library}/PublicAPI.{list}.txt"));
        var inSignatures = Matches(signatures, @"Ocf\.\w+\.\w+");
        var forComponents = Composition.Kinds.SelectMany(kind => kind.Raises.Append(kind.Interface)).OfType<Type>();
        return
        [
            .. types.Where(type => type.Namespace == "Ocf.Kernel" || named.Contains(type.Name)),
            .. types.Where(type => inSignatures.Contains($"{type.Namespace}.{type.Name.Split('`')[0]}")),
            .. forComponents,
        ];
    }

    private static HashSet<string> Matches(string text, string pattern) =>
        [.. Regex.Matches(text, pattern).Select(match => match.Value)];
}
