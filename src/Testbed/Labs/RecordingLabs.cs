using Ocf.Cli;
using Ocf.Lab;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Runs the labs that compare Ocf with Pacemaker, at most <c>jobs</c> at a time, and collects their recordings. Each
/// lab plays one scenario on one of the two stacks.
/// </summary>
/// <param name="outputFolder">The folder for recordings and logs; null to keep none.</param>
internal sealed class RecordingLabs(string? outputFolder, int jobs) : IAsyncDisposable
{
    private readonly string _folder =
        outputFolder is null ? Directory.CreateTempSubdirectory("ocf-compare-").FullName : CreateFolder(outputFolder);

    private readonly SemaphoreSlim _slots = new(jobs);
    private readonly List<Task> _runs = [];

    /// <summary>Set by an interruption or by disposal. Labs that still wait for a slot are then not started.</summary>
    private volatile bool _isEnding;

    /// <summary>Creates a folder, and fails the command if that is not possible.</summary>
    /// <returns>The full path.</returns>
    public static string CreateFolder(string path)
    {
        try
        {
            return Directory.CreateDirectory(path).FullName;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new CommandFailure(ExitCode.CannotCreate, $"cannot create the folder '{path}': {fault.Message}");
        }
    }

    /// <summary>Queues a lab that runs the scenario on one stack. The task completes with its recording.</summary>
    /// <param name="mayReuse">
    /// Use a finished recording of the same scenario and seed, if one exists, instead of running the lab.
    /// </param>
    public Task<Recording> StartRecording(Scenario scenario, ulong seed, LabStack stack, bool mayReuse)
    {
        var run = RecordAsync(scenario, seed, stack, mayReuse);
        _runs.Add(run);
        return run;
    }

    public async ValueTask DisposeAsync()
    {
        _isEnding = true;
        await Task.WhenAll(_runs).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _slots.Dispose();
        if (outputFolder is null) Directory.Delete(_folder, recursive: true);
    }

    private async Task<Recording> RecordAsync(Scenario scenario, ulong seed, LabStack stack, bool mayReuse)
    {
        var folder = CreateFolder(Path.Combine(_folder, scenario.Name, stack.ToArgument()));
        var file = Path.Combine(folder, "recording.json");
        if (mayReuse && RecordingFile.Read(file) is { Unfinished: null } earlier
            && (earlier.Scenario, earlier.Seed) == (scenario.Text, seed))
            return earlier;
        await _slots.WaitAsync();
        try
        {
            // A lab that is no longer started counts as interrupted.
            var code = ExitCode.Interrupted;
            if (!_isEnding)
            {
                code = await LabLauncher.RunAsync(
                    ["real", "record", "--stack", stack.ToArgument(), Path.GetFullPath(scenario.FileName), $"{seed}",
                        file],
                    outputFolder is null ? null : folder);
            }

            if (code == ExitCode.Success && RecordingFile.Read(file) is { } recording) return recording;
            // A lab that broke down yields an empty, unfinished recording, so that the other comparisons continue.
            if (code != ExitCode.Interrupted)
                return new Recording(
                    scenario.Text,
                    seed,
                    Calls: [],
                    Fencings: [],
                    Refusals: [],
                    Outages: [],
                    Rests: [],
                    $"the lab ended with exit code {code}");
            _isEnding = true;
            throw new CommandFailure(code, "interrupted");
        }
        finally
        {
            _slots.Release();
        }
    }
}
