using Xunit.v3;

namespace Ocf.Tests;

/// <summary>Only <c>./test --release</c> runs it.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class ReleaseOnlyAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("tier", "release")];
}
