using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;

namespace Ocf.Tests;

/// <summary>The program <c>ocf</c> as a process of its own, and what it said. Killed with its test.</summary>
internal sealed class OcfProgram : IDisposable
{
    private readonly Process _process;
    private readonly StringBuilder _output = new();
    private readonly StringBuilder _error = new();

    public OcfProgram(params string[] arguments)
        : this(new DirectoryInfo(Environment.CurrentDirectory), arguments)
    {
    }

    /// <param name="folder">Where it is called, which is what relative paths are relative to.</param>
    public OcfProgram(DirectoryInfo folder, params string[] arguments)
        : this(Tested, folder, arguments)
    {
    }

    /// <param name="program">The program's file: that of an earlier release, say.</param>
    public OcfProgram(string program, DirectoryInfo folder, params string[] arguments)
    {
        // Signals as a terminal's child has them: a shell that runs the tests in the background makes them deaf to
        // Ctrl-C.
        var start = new ProcessStartInfo("/usr/bin/env")
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = folder.FullName,
        };
        start.ArgumentList.Add("--default-signal=INT");
        start.ArgumentList.Add(program);
        foreach (var argument in arguments) start.ArgumentList.Add(argument);
        start.Environment["DOTNET_ROOT"] =
            Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", ".."));
        // As ./ocf does. The default follows the caches of the processor, and so would the memory of a node.
        if (arguments is ["node", "run", ..] or ["netns", "exec", _, _, "node", "run", ..])
            start.Environment["DOTNET_GCgen0size"] = "1000000";
        _process = Process.Start(start) ?? throw new InvalidOperationException("ocf does not start");
        _process.OutputDataReceived += (_, line) => Keep(_output, line.Data);
        _process.ErrorDataReceived += (_, line) => Keep(_error, line.Data);
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    /// <summary>The program of this build, which also loads components from assemblies.</summary>
    public static string Managed { get; } = Path.Combine(AppContext.BaseDirectory, "ocf");

    public int Id => _process.Id;

    public bool HasExited => _process.HasExited;

    public string Output => Kept(_output);

    public string Error => Kept(_error);

    /// <summary>Runs it to its end.</summary>
    public static async Task<OcfProgram> RunAsync(int seconds, params string[] arguments)
    {
        var program = new OcfProgram(arguments);
        try
        {
            await program.EndAsync(seconds);
            return program;
        }
        catch
        {
            // Its children hold the pipes, for whose end Dispose waits.
            program._process.Kill(entireProcessTree: true);
            program.Dispose();
            throw;
        }
    }

    /// <summary>Waits for its end; gives back its exit code.</summary>
    public async Task<int> EndAsync(int seconds)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(seconds));
        try
        {
            await _process.WaitForExitAsync(timeout.Token);
        }
        catch (OperationCanceledException)
        {
            throw new Xunit.Sdk.XunitException($"no end after {seconds} s: {this}");
        }

        return _process.ExitCode;
    }

    public void Kill() => _process.Kill();

    public void Interrupt() => Signals.Send("INT", $"{Id}");

    /// <summary>A line of the log passes a queue and a pipe, so it may come after the effect that it names.</summary>
    public Task UntilLoggedAsync(string text) => Polling.UntilAsync(() => Error.Contains(text), $"'{text}' is logged");

    public void Dispose()
    {
        if (!_process.HasExited) _process.Kill();
        // This waits for the pipes too, which a child that lives on keeps open.
        _process.WaitForExitAsync().Wait(Polling.Limit);
        _process.Dispose();
    }

    public override string ToString() =>
        $"exit {(HasExited ? _process.ExitCode : "none")}\n--- stdout\n{Output}--- stderr\n{Error}";

    /// <summary>What <c>./ocf</c> would run: with <c>OCF_NATIVE=1</c> the program as nodes have it.</summary>
    public static string Tested { get; } = Environment.GetEnvironmentVariable("OCF_NATIVE") == "1"
        ? Path.Combine(Root(), "artifacts", "native", "current", "ocf")
        : Managed;

    private static string Root([CallerFilePath] string file = "") =>
        Path.GetFullPath(Path.Combine(Path.GetDirectoryName(file) ?? ".", "..", ".."));

    private static void Keep(StringBuilder text, string? line)
    {
        if (line is null) return;
        lock (text) text.Append(line).Append('\n');
    }

    private static string Kept(StringBuilder text)
    {
        lock (text) return text.ToString();
    }
}
