using Ocf.Hosting;
using Ocf.Plugins;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Testing;

/// <summary>
/// One simulated run of an application. It owns the application's process on each machine and the shared store, and
/// checks the application's assertions.
/// </summary>
internal sealed class ApplicationRun
{
    private readonly ISimulatedApplication _application;
    private readonly ApplicationProcess?[] _processes;
    private readonly StoreServer _store;
    private readonly Random _seeds;

    public ApplicationRun(
        ISimulatedApplication application, SerialPool pool, World world, ActionScheduler script, ulong seed)
    {
        _application = application;
        _processes = new ApplicationProcess?[world.Nodes.Length];
        _seeds = new Random((int)(seed ^ (seed >> 32)));
        _store = new StoreServer(world, script, application.Store, NewRandom(), OnStoreWritten);
        Pool = pool;
        World = world;
        Script = script;
        Codec = Composition.CodecOf(world.Configuration);
    }

    public SerialPool Pool { get; }

    public World World { get; }

    public ActionScheduler Script { get; }

    public Codec Codec { get; }

    /// <summary>Describes the first exception or failed assertion; null if there was none.</summary>
    public string? FailureMessage { get; private set; }

    /// <summary>The exception that <see cref="FailureMessage"/> describes.</summary>
    public Exception? Fault { get; private set; }

    /// <summary>
    /// Starts or drops processes as machines boot and crash, and lets each application handle its inputs. Called after
    /// each event.
    /// </summary>
    public void Advance()
    {
        for (var i = 0; i < _processes.Length; i++)
        {
            var node = World.Nodes[i];
            if (_processes[i] is null or { HasEnded: true }) _processes[i] = node.HasBooted ? StartProcess(node) : null;
            _processes[i]?.Advance();
        }
    }

    /// <summary>Records the first failure of the run, and ignores later ones.</summary>
    /// <param name="messagePrefix">The text that precedes the exception's description in the failure message.</param>
    /// <param name="fault">What the application or its assertions have thrown.</param>
    public void Fail(string messagePrefix, Exception fault)
    {
        if (FailureMessage is not null) return;
        FailureMessage = messagePrefix + Describe(fault);
        Fault = fault;
        // Make the simulator's checkers look at the scenario again, so that they see the failure.
        World.Truth.ChangedAspects |= Aspect.Scenario;
    }

    /// <summary>Describes the eventual assertion that does not hold yet. Returns null if all hold.</summary>
    public string? DescribeUnmetAssertion() =>
        RunAssertions(_application.CheckEventually) is { } fault ? Describe(fault) : null;

    /// <summary>
    /// Describes an exception without its stack trace, because that depends on the JIT and this text is part of the
    /// run's hash.
    /// </summary>
    private static string Describe(Exception fault) =>
        $"{fault.GetType().Name}: {fault.Message.ReplaceLineEndings(" ")}";

    private ApplicationProcess StartProcess(SimNode node)
    {
        var process = new ApplicationProcess(this, node, NewRandom());
        process.Start(_application.RunAsync, _store, NewRandom());
        return process;
    }

    private void OnStoreWritten()
    {
        if (FailureMessage is null && RunAssertions(_application.CheckAlways) is { } fault)
            Fail(messagePrefix: "", fault);
    }

    /// <summary>Runs assertions on the store's history. Returns what they throw, or null if they hold.</summary>
    private Exception? RunAssertions(Action<StoreHistory> assertions)
    {
        try
        {
            assertions(_store.History);
            return null;
        }
        catch (Exception fault)
        {
            return fault;
        }
    }

    private Random NewRandom() => new(_seeds.Next());
}
