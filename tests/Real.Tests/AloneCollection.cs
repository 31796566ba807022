[assembly: Xunit.v3.Parallelization(MaxThreads = 4)]

namespace Ocf.Tests;

/// <summary>
/// Tests that keep a processor busy, one after the other: beside them the nodes of other tests would starve. Tests that
/// mostly wait, such as those of a lab, run four at a time.
/// </summary>
[CollectionDefinition(DisableParallelization = true)]
public sealed class AloneCollection;
