using System.CommandLine;
using System.Globalization;
using System.Text;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>Generates a manual page in man(7) format from the same command declarations as the built-in help.</summary>
/// <remarks>
/// The roff markup in this class: <c>.TH</c> is the title line, <c>.SH</c> a section, <c>.SS</c> a subsection,
/// <c>.PP</c> a paragraph, <c>.TP</c> an item with a term, and <c>.br</c> a line break. <c>\fB</c> begins bold text,
/// and <c>\fR</c> ends it.
/// </remarks>
internal sealed class ManPage
{
    private static readonly (int Code, string Meaning)[] ExitCodes =
    [
        (ExitCode.Success, "Success."),
        (ExitCode.ClaimFailed, "A claim failed, or a condition does not hold."),
        (ExitCode.Undecided, "A run did not get far enough for a verdict."),
        (ExitCode.Nondeterministic, "The same scenario and seed gave two different runs."),
        (ExitCode.NotReached, "The command or change is in force, and its state is not reached."),
        (ExitCode.Usage, "Wrong arguments, or a scenario with errors."),
        (ExitCode.Unavailable, "Something that must be installed or running is not."),
        (ExitCode.InternalError, "A bug in Ocf."),
        (ExitCode.CannotCreate, "A file could not be written."),
        (Real.NodeExitCode.Store, "The node cannot read or write its data directory."),
        (Real.NodeExitCode.NotLeft, "The node stopped without leaving the cluster, and will be fenced."),
        (ExitCode.Forbidden, "The node refuses this user."),
        (ExitCode.BadConfiguration, "The configuration has errors."),
        (ExitCode.NotConnected, "No node answers."),
        (ExitCode.NoSuchObject, "The named object does not exist."),
        (ExitCode.Exists, "The object exists already."),
        (ExitCode.Expired, "The requested data has expired."),
        (ExitCode.Indeterminate, "It is unknown whether the command has taken effect."),
        (ExitCode.Unsatisfied, "The cluster refused the command, and nothing has changed."),
        (ExitCode.Timeout, "A timeout expired."),
    ];

    private readonly StringBuilder _text = new();

    private ManPage(string name, Command command, string date)
    {
        _text.Append($".TH {name.ToUpperInvariant()} 1 {date} \"Ocf {VersionAction.Version}\" \"Ocf Manual\"\n");
        // .nh turns hyphenation off, and .ad l aligns the text to the left.
        _text.Append($".nh\n.ad l\n.SH NAME\n{name} \\- {Escape(command.Description)}\n");
    }

    /// <summary>
    /// Generates a page for the program, and a page for each top-level command that includes its subcommands.
    /// </summary>
    public static IEnumerable<(string Name, string Text)> GenerateAll(Command program, string date)
    {
        yield return ("ocf", new ManPage("ocf", program, date).RenderProgramPage(program));
        foreach (var command in ExcludeHidden(program.Subcommands))
            yield return ($"ocf-{command.Name}",
                new ManPage($"ocf-{command.Name}", command, date).RenderCommandPage(command));
    }

    private string RenderProgramPage(Command program)
    {
        AppendSection("SYNOPSIS");
        AppendSynopsis("ocf", program);
        AppendSection("DESCRIPTION");
        AppendParagraph(
            "Ocf keeps services running on a cluster of machines: it detects failures, fences lost nodes and "
                + "moves their resources. The same code runs in a deterministic simulator. "
                + "Commands that simulate or benchmark need the package ocf-testbed.");
        AppendSection("COMMANDS");
        foreach (var command in ExcludeHidden(program.Subcommands))
            AppendItem($"ocf-{command.Name}(1)", command.Description);
        AppendSection("OPTIONS");
        AppendParameters(program);
        AppendSection("EXIT STATUS");
        foreach (var (code, meaning) in ExitCodes) AppendItem($"{code}", meaning);
        AppendSection("FILES");
        AppendItem("/etc/ocf/cluster.yaml", "The cluster file of ocf.service.");
        AppendItem("/var/lib/ocf/CLUSTER/NODE", "The data directory of a node.");
        AppendItem("/run/ocf/NODE.sock", "The socket for clients. OCF_SOCKET names another.");
        AppendSection("SEE ALSO");
        AppendParagraph("The manual is in /usr/share/doc/ocf, or in share/doc/ocf of the tarball.");
        return _text.ToString();
    }

    private string RenderCommandPage(Command command)
    {
        AppendSection("SYNOPSIS");
        AppendSynopsis($"ocf {command.Name}", command);
        AppendSection("DESCRIPTION");
        AppendDescription(command);
        if (ExcludeHidden(command.Subcommands).Any()) AppendSection("COMMANDS");
        AppendSubcommands($"ocf {command.Name}", command);
        AppendSection("SEE ALSO");
        AppendParagraph("ocf(1) has the common options and the exit codes.");
        return _text.ToString();
    }

    private void AppendSubcommands(string path, Command parent)
    {
        foreach (var command in ExcludeHidden(parent.Subcommands))
        {
            var name = $"{path} {command.Name}";
            _text.Append($".SS {Escape(name)}\n");
            AppendSynopsis(name, command);
            AppendDescription(command);
            AppendSubcommands(name, command);
        }
    }

    private void AppendSynopsis(string path, Command command)
    {
        // A command without an action only groups its subcommands, and cannot be run by itself.
        if (command.Action is not null)
        {
            var required = ExcludeHidden(command.Options).Where(option => option.Required)
                .Select(option => option.Name + FormatValuePlaceholder(option));
            string[] words = [.. ExcludeHidden(command.Arguments).Select(FormatUsage), .. required, "[OPTIONS]"];
            _text.Append($"\\fB{Escape(path)}\\fR {Escape(string.Join(' ', words))}\n.br\n");
        }

        if (ExcludeHidden(command.Subcommands).Any()) _text.Append($"\\fB{Escape(path)}\\fR COMMAND ...\n");
    }

    private void AppendDescription(Command command)
    {
        AppendParagraph($"{command.Description?.TrimEnd('.')}.");
        if (command.Aliases.Count > 0) AppendParagraph($"Alias: {string.Join(", ", command.Aliases.Order())}.");
        AppendParameters(command);
    }

    private void AppendParameters(Command command)
    {
        foreach (var argument in ExcludeHidden(command.Arguments))
        {
            var value = argument.HasDefaultValue ? argument.GetDefaultValue() : null;
            AppendItem(argument.HelpName ?? argument.Name, argument.Description + FormatDefault(value));
        }

        foreach (var option in ExcludeHidden(command.Options))
        {
            var names = option.Aliases.Where(alias => alias.StartsWith('-')).Order().Append(option.Name);
            var value = option.HasDefaultValue ? option.GetDefaultValue() : null;
            AppendItem(
                string.Join(", ", names) + FormatValuePlaceholder(option), option.Description + FormatDefault(value));
        }
    }

    private static string FormatUsage(Argument argument)
    {
        var name = (argument.HelpName ?? argument.Name) + (argument.Arity.MaximumNumberOfValues > 1 ? "..." : "");
        return argument.Arity.MinimumNumberOfValues == 0 ? $"[{name}]" : name;
    }

    /// <summary>Returns the placeholder for an option's value, with a leading space; empty for a flag.</summary>
    private static string FormatValuePlaceholder(Option option) =>
        option.ValueType == typeof(bool) || option.Arity.MaximumNumberOfValues == 0
            ? ""
            : $" {option.HelpName ?? option.Name.TrimStart('-').ToUpperInvariant()}";

    private static string FormatDefault(object? value) => value switch
    {
        null or false or "" or Array { Length: 0 } => "",
        Array values => FormatDefault(string.Join(' ', values.Cast<object>())),
        Enum choice => FormatDefault(choice.ToString().ToLowerInvariant()),
        _ => string.Create(CultureInfo.InvariantCulture, $" (default: {value})"),
    };

    private void AppendSection(string title) => _text.Append($".SH {title}\n");

    // \& keeps a leading dot from being read as a request.
    private void AppendParagraph(string text) => _text.Append($".PP\n\\&{Escape(text)}\n");

    private void AppendItem(string term, string? text) =>
        _text.Append($".TP\n\\fB{Escape(term)}\\fR\n\\&{Escape(text)}\n");

    /// <summary>
    /// Escapes text for roff. Hyphens and quotes stay ASCII, so that they can be pasted into a shell.
    /// </summary>
    private static string Escape(string? text) => (text ?? "")
        .Replace("\\", "\\e").Replace("-", "\\-").Replace("'", "\\(aq").Replace("\n", "\n.br\n\\&");

    private static IEnumerable<T> ExcludeHidden<T>(IEnumerable<T> symbols) where T : Symbol =>
        symbols.Where(symbol => !symbol.Hidden);
}
