using System.Runtime.ExceptionServices;
using Microsoft.Coyote.Logging;
using Microsoft.Coyote.Random;
using Microsoft.Coyote.SystematicTesting;

namespace Ocf.Sim.Coyote;

/// <summary>
/// Uses Microsoft Coyote as a source of choices: its engine runs a test repeatedly, and the test asks it for numbers.
/// None of our code is rewritten or run as a controlled task, nothing is written to the console, and Coyote's telemetry
/// is off.
/// </summary>
public static class CoyoteEngine
{
    /// <summary>
    /// The number of steps after which Coyote ends a schedule. It is high because our schedules end by themselves.
    /// </summary>
    private const uint MaxSteps = 1_000_000_000;

    /// <summary>Runs the test repeatedly, and afterwards rethrows the first exception that it threw.</summary>
    /// <param name="seed">Fixes Coyote's random choices.</param>
    /// <param name="schedules">How many times the test runs.</param>
    /// <param name="test">The test. It receives a function that, given n, chooses a number from 0 to n - 1.</param>
    public static void Run(uint seed, uint schedules, Action<Func<int, int>> test)
    {
        ExceptionDispatchInfo? failure = null;
        var configuration = Microsoft.Coyote.Configuration.Create()
            .WithTelemetryEnabled(false)
            .WithVerbosityEnabled(VerbosityLevel.None)
            .WithRandomGeneratorSeed(seed)
            .WithTestingIterations(schedules)
            .WithMaxSchedulingSteps(MaxSteps, MaxSteps)
            .WithPartiallyControlledConcurrencyAllowed();
        using var engine = TestingEngine.Create(configuration, (Action)RunIteration);
        engine.SetLogger(new TextWriterLogger(TextWriter.Null, VerbosityLevel.None));
        engine.Run();
        failure?.Throw();
        if (engine.TestReport.InternalErrors.Count > 0)
            throw new InvalidOperationException($"Coyote: {engine.TestReport.InternalErrors.First()}");

        void RunIteration()
        {
            try
            {
                var generator = Generator.Create();
                test(generator.NextInteger);
            }
            catch (Exception fault)
            {
                // Rethrow later, because Coyote would treat the exception as a bug in the program under test and
                // continue.
                failure ??= ExceptionDispatchInfo.Capture(fault);
            }
        }
    }
}
