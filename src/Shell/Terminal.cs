namespace Ocf.Cli;

/// <summary>
/// A command's standard streams: data goes to <see cref="Output"/>, and progress and warnings go to
/// <see cref="Error"/>. Tests substitute strings for them.
/// </summary>
internal sealed class Terminal(TextWriter output, TextWriter error)
{
    // ANSI codes for text attributes.
    private const int GreenCode = 32, RedCode = 31, DimCode = 2;

    public TextWriter Output { get; set; } = output;

    public TextWriter Error { get; private set; } = error;

    /// <summary>Standard input. It is opened only when a command reads it, because opening it costs a thread.</summary>
    public TextReader Input { get => field ??= Console.In; init; }

    /// <summary>Whether <see cref="Output"/> is an interactive terminal.</summary>
    public bool IsOutputInteractive { get; init; }

    /// <summary>Whether <see cref="Error"/> is an interactive terminal.</summary>
    public bool IsErrorInteractive { get; init; }

    /// <summary>Returns the width of the screen. It is called only for a stream that is a terminal.</summary>
    public Func<int> Columns { get; init; } = () => LineWrapping.DefaultColumns;

    /// <summary>
    /// Whether the command may ask for confirmation: the session is interactive, and <c>--yes</c> was not given.
    /// </summary>
    public bool MayPrompt { get; set; }

    /// <summary>Collects the report of a command that runs with <c>--dry-run</c>.</summary>
    public DryRunReport DryRun { get; set; } = new();

    /// <summary>How often a progress line is written if <see cref="Error"/> is a file. Null means never.</summary>
    public TimeSpan? ProgressLogInterval { get; init; }

    /// <summary>
    /// Whether output may be coloured. Colour is never the only signal: every verdict is also written as a word.
    /// </summary>
    public bool UseColor { get; set; }

    /// <summary>The extra commands of <c>ocf-testbed</c>; null in the program <c>ocf</c>.</summary>
    public ITestbed? Testbed { get; init; }

    /// <summary>The command line that the user typed, in the form for the audit trail.</summary>
    public string Command { get; set; } = "";

    public string ColorSuccess(string text) => Colorize(text, GreenCode);

    public string ColorFailure(string text) => Colorize(text, RedCode);

    public string Dim(string text) => Colorize(text, DimCode);

    /// <summary>
    /// Turns on word wrapping for the streams that are terminals. Lines written to a pipe stay whole.
    /// </summary>
    /// <param name="isOutputProse">False if the output is data, which a user may want to copy.</param>
    public void WrapLines(bool isOutputProse)
    {
        if (IsErrorInteractive && Error is not WrappingWriter) Error = new WrappingWriter(Error, Columns);
        if (IsOutputInteractive && isOutputProse && Output is not WrappingWriter)
            Output = new WrappingWriter(Output, Columns);
    }

    /// <summary>Prints the UTF-8 text that a callback writes to a stream, such as JSON or XML, unwrapped.</summary>
    public void WriteBytes(Action<Stream> write)
    {
        using var stream = new MemoryStream();
        write(stream);
        Output.WriteUnwrapped(System.Text.Encoding.UTF8.GetString(stream.ToArray()));
    }

    /// <summary>Creates a terminal for this process's own standard streams.</summary>
    public static Terminal FromConsole(ITestbed? testbed = null)
    {
        var supportsEscapes = Environment.GetEnvironmentVariable("TERM") is not (null or "" or "dumb");
        var isOutputInteractive = supportsEscapes && !Console.IsOutputRedirected;
        return new Terminal(Console.Out, Console.Error)
        {
            Testbed = testbed,
            IsOutputInteractive = isOutputInteractive,
            Columns = () => Console.WindowWidth is > 0 and var width ? width : LineWrapping.DefaultColumns,
            MayPrompt = !Console.IsInputRedirected && !Console.IsOutputRedirected && !Console.IsErrorRedirected,
            IsErrorInteractive = supportsEscapes && !Console.IsErrorRedirected,
            ProgressLogInterval = TimeSpan.FromSeconds(30),
            UseColor = isOutputInteractive && string.IsNullOrEmpty(Environment.GetEnvironmentVariable("NO_COLOR")),
        };
    }

    private string Colorize(string text, int code) => UseColor ? $"\e[{code}m{text}\e[0m" : text;
}
