namespace Ocf.Cli;

/// <summary>
/// The command line is one for <c>ocf-testbed</c>, which starts it from the beginning. So a command throws this before
/// it has printed, changed or consumed anything.
/// </summary>
internal sealed class TestbedNeeded() : Exception("this command needs the program ocf-testbed");
