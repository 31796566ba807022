using System.Diagnostics;
using LockMonitor = System.Threading.Monitor; // In Real.Tests, Monitor is the namespace Ocf.Monitor.

namespace Ocf.Tests;

/// <summary>A command line of bash that runs. Its two output streams are read as one.</summary>
public sealed class TestProcess
{
    private const int ShownLines = 80;

    private readonly string[] _launcher;
    private readonly Process _process;
    private readonly string _title;
    private readonly List<string> _lines = [];
    private int _consumed;
    private bool _hasEnded;

    /// <param name="launcher">A command that runs its further arguments at <paramref name="place"/>.</param>
    internal TestProcess(string place, string[] launcher, string command)
    {
        (_launcher, _title) = (launcher, $"{place}$ {command}");
        // .NET ignores SIGPIPE, which a child would inherit.
        string[] arguments =
            ["--default-signal", .. launcher, "sh", "-c", "echo $$; exec bash --norc -ec \"$0\" 2>&1", command];
        var start = new ProcessStartInfo("env", arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        _process = Process.Start(start) ?? throw new InvalidOperationException(_title);
        Id = int.TryParse(_process.StandardOutput.ReadLine(), out var id)
            ? id
            : throw new InvalidOperationException($"{_title}\n{_process.StandardError.ReadToEnd()}");
        new Thread(Read) { IsBackground = true }.Start();
    }

    /// <summary>On its own machine. It is the program's if the command is a simple one, or uses <c>exec</c>.</summary>
    public int Id { get; }

    public bool HasExited => _process.HasExited;

    /// <summary>All lines so far, whether awaited or not.</summary>
    public string[] Lines
    {
        get
        {
            lock (_lines) return [.. _lines];
        }
    }

    public string Output => string.Join('\n', Lines);

    public void WriteLine(string line) => _process.StandardInput.WriteLine(line);

    public void CloseInput() => _process.StandardInput.Close();

    /// <summary>Consumes lines up to the first that contains the text, and returns that one.</summary>
    public string AwaitLine(string part = "") =>
        AwaitLine(line => line.Contains(part, StringComparison.Ordinal), $"a line with '{part}'");

    public string AwaitLine(Func<string, bool> matches, string what = "a matching line")
    {
        lock (_lines)
        {
            Await(what, () =>
            {
                while (_consumed < _lines.Count)
                {
                    if (matches(_lines[_consumed++])) return true;
                }
                return false;
            });
            return _lines[_consumed - 1];
        }
    }

    /// <summary>Also waits for the end of the output. A signal gives the exit code 128 plus its number.</summary>
    public int AwaitExit()
    {
        lock (_lines) Await("the end", () => _hasEnded);
        return _process.ExitCode;
    }

    /// <summary>Closes the input, asserts the exit code, and returns the output.</summary>
    public string Finish(int exitCode = 0)
    {
        CloseInput();
        Assert.True(AwaitExit() == exitCode, $"exit code {_process.ExitCode} instead of {exitCode}: {this}");
        return Output;
    }

    /// <summary>Waits for a stop, because other threads answer requests until the one with the signal runs.</summary>
    /// <param name="name">Such as <c>TERM</c>.</param>
    public void Signal(string name)
    {
        var wait = name == "STOP" ? $"while grep -qs '^State:.[RS]' /proc/{Id}/task/*/status; do sleep 0.01; done" : "";
        new TestProcess("", _launcher, $"kill -{name} {Id}; {wait}").Finish();
    }

    public override string ToString() => string.Join('\n', [_title, .. Lines.TakeLast(ShownLines)]);

    internal TimeSpan Limit { get; init; } = BlockingWait.Limit;

    private void Await(string what, Func<bool> condition)
    {
        for (var clock = Stopwatch.StartNew(); !condition(); LockMonitor.Wait(_lines, TimeSpan.FromSeconds(1)))
        {
            if (_hasEnded) Assert.Fail($"exit code {_process.ExitCode} before {what}: {this}");
            if (clock.Elapsed > Limit) Assert.Fail($"timed out waiting for {what}: {this}");
        }
    }

    private void Read()
    {
        while (_process.StandardOutput.ReadLine() is { } line) Announce(() => _lines.Add(line));
        _process.WaitForExit();
        _process.StandardOutput.Dispose();
        _process.StandardError.Dispose();
        Announce(() => _hasEnded = true);
    }

    private void Announce(Action change)
    {
        lock (_lines)
        {
            change();
            LockMonitor.PulseAll(_lines);
        }
    }
}
