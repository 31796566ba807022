using Xunit.v3;

namespace Ocf.Tests;

/// <summary><c>./test --quick</c> leaves it out.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class SlowAttribute : Attribute, ITraitAttribute
{
    /// <summary>It takes a minute or more. In Real.Tests it begins first, so that nothing waits for it alone.</summary>
    public bool BeginsFirst { get; set; }

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("speed", "slow")];
}
