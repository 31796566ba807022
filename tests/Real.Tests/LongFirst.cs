using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(Ocf.Tests.LongFirst))]

namespace Ocf.Tests;

public sealed class LongFirst : ITestCollectionOrderer
{
    private static readonly string[] Long =
    [
        .. from type in typeof(LongFirst).Assembly.GetTypes()
           where type.GetCustomAttribute<SlowAttribute>() is { BeginsFirst: true }
           select $" {type.FullName} ",
    ];

    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(
        IReadOnlyCollection<TTestCollection> testCollections)
        where TTestCollection : ITestCollection =>
        [.. testCollections.OrderByDescending(each => Long.Any(each.TestCollectionDisplayName.Contains))];
}
