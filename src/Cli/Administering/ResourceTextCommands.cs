using System.CommandLine;
using System.Text;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf resource show</c> and <c>edit</c>: print or edit the part of the cluster file that defines a resource.
/// </summary>
internal static class ResourceTextCommands
{
    public static Command CreateShow(Terminal terminal)
    {
        var id = new Argument<string?>("RESOURCE")
        {
            Description = "Its id or group (default: all)", Arity = ArgumentArity.ZeroOrOne,
        };
        id.CompleteResources();
        var format = FormatOption.Create("yaml", "json");
        var command = new Command("show", "Print the settings and constraints of a resource")
        {
            id, LocalNode.SocketOption(), format,
        };
        command.Aliases.Add("config");
        command.SetAction(async (parsed, cancellation) =>
        {
            var text = await ReadTextAsync(parsed, parsed.GetValue(id), cancellation);
            terminal.Output.Write(parsed.GetValue(format) == "json" ? ClusterList.AsJson(text) + "\n" : text);
        });
        return command;
    }

    public static Command CreateEdit(Terminal terminal)
    {
        var id = new Argument<string>("RESOURCE") { Description = "Its id, or that of its group" };
        id.CompleteResources();
        // The command runs in two parts. The outer action (WrapAction) runs the editor and sets these three variables.
        // It then calls apply, which runs the inner command, and that builds its ReplaceResource from the variables.
        var original = "";
        var edited = "";
        var path = "";
        var command = EditCommand.Create(
            "edit", "Change a resource in $VISUAL, $EDITOR or vi", [id], terminal, parsed =>
                new((new ReplaceResource(parsed.GetRequiredValue(id), original, edited, path), parsed.GetValue(id))));
        return command.WrapAction(async (parsed, apply, cancellation) =>
        {
            original =
                await ReadTextAsync(parsed, parsed.GetValue(id), cancellation) + "# Comments here are not saved.\n";
            edited = original;
            var editor = FindEditor();
            // Use a folder that only its owner can enter, because parameters may be passwords.
            var folder = Directory.CreateTempSubdirectory("ocf-");
            var isApplied = false;
            path = Path.Combine(folder.FullName, "resource.yaml");
            try
            {
                await File.WriteAllTextAsync(path, original, cancellation);
                // The shell runs the editor, because its setting may contain arguments.
                var code = ChildProcess.Run("/bin/sh", "-c", $"{editor} \"$1\"", "sh", path);
                if (code != 0)
                    throw new CommandFailure(ExitCode.Usage, $"nothing was changed: '{editor}' has exited with {code}");
                edited = Encoding.UTF8.GetString(InputFiles.ReadBytes(path));
                var result = await apply();
                isApplied = result == ExitCode.Success;
                return result;
            }
            finally
            {
                if (isApplied || edited == original) folder.Delete(recursive: true);
                else terminal.Error.WriteLine($"ocf: your text is kept in {path}");
            }
        });
    }

    private static string FindEditor()
    {
        var editor = new[] { "VISUAL", "EDITOR" }.Select(Environment.GetEnvironmentVariable)
            .FirstOrDefault(each => !string.IsNullOrWhiteSpace(each));
        if (editor is not null) return editor;
        if (Console.IsInputRedirected)
            throw new CommandFailure(ExitCode.Usage, "there is no terminal; set EDITOR, or use 'ocf resource update'");
        return "vi";
    }

    private static async Task<string> ReadTextAsync(ParseResult parsed, string? id, CancellationToken cancellation)
    {
        var cluster = new RunningCluster(parsed.GetValue<string?>("--socket"), LocalNode.Timeout, cancellation);
        var file = Encoding.UTF8.GetString((await cluster.ReadAsync()).File);
        return ResourceText.Format(file, id, out var fault)
            ?? throw new CommandFailure(ExitCode.NoSuchObject, $"{fault?.Text}");
    }
}
