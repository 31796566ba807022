using System.Reflection;
using Xunit.v3;

namespace Ocf.Tests;

/// <summary>
/// Skips a test on a machine that lacks one of its needs, and names the first of them. With <c>OCF_SKIPS=fail</c> the
/// test fails instead. Fixtures and the constructor run before this check.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class NeedsAttribute(params Need[] needs) : BeforeAfterTestAttribute
{
    public override void Before(MethodInfo methodUnderTest, IXunitTest test) => TestMachine.Require(needs);
}
