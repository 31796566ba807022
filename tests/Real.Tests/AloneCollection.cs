[assembly: Xunit.v3.Parallelization(MaxThreads = 6)]

namespace Ocf.Tests;

/// <summary>
/// Tests that keep a processor busy, one after the other: beside them the nodes of other tests would starve. Tests that
/// mostly wait, such as those of a lab, run six at a time.
/// </summary>
[CollectionDefinition(DisableParallelization = true)]
public sealed class AloneCollection;
