using System.CommandLine;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Defines <c>ocf resource create</c>, <c>update</c>, <c>meta</c>, <c>rename</c> and <c>delete</c>, with the syntax of
/// <c>pcs</c>.
/// </summary>
internal static class ResourceEditCommands
{
    public static IEnumerable<Command> CreateCommands(Terminal terminal)
    {
        var settings = new Argument<string[]>("SETTING")
        {
            Description = "NAME=VALUE of the agent; then: op ACTION NAME=VALUE | meta NAME=VALUE | "
                + "clone [NAME=VALUE] | promotable [NAME=VALUE] | group ID",
            Arity = ArgumentArity.ZeroOrMore,
        };
        yield return new CreateResourceCommand(settings, terminal).Create();

        var id = new Argument<string>("RESOURCE") { Description = "Its id" };
        id.CompleteResources();
        yield return EditCommand.Create(
            "update", "Change settings of a resource; an empty value resets one", [id, settings], terminal,
            parsed => PairWithSubject(
                BuildUpdate(parsed.GetRequiredValue(id), parsed.GetValue(settings) ?? []), parsed.GetValue(id)));
        yield return CreateMetaCommand(id, terminal);
        var newId = new Argument<string>("NEW-ID") { Description = "Its new id" };
        yield return EditCommand.Create(
            "rename", "Give a resource or group another id; it restarts only if its agent knows it by the id",
            [id, newId], terminal,
            parsed => PairWithSubject(
                new RenameResource(parsed.GetRequiredValue(id), parsed.GetRequiredValue(newId)),
                parsed.GetValue(newId)));
        yield return EditCommand.Create(
            "delete", "Stop a resource or group, and take it out of the cluster with its constraints", [id],
            terminal, parsed => PairWithSubject(new DeleteResource(parsed.GetRequiredValue(id)), subject: null));
    }

    /// <summary>
    /// Builds the edit for an update. Unlike in pcs, an update also accepts 'clone' and 'promotable'.
    /// </summary>
    internal static FileEdit BuildUpdate(string id, string[] settings) =>
        settings.Any(setting => setting is "clone" or "promotable")
            ? new UpdateResource(id, settings)
            : new PcsResourceEdit(["update", id, .. settings]);

    /// <summary>Pairs an edit with the resource that <see cref="EditCommand"/> then waits for, if any.</summary>
    private static ValueTask<(FileEdit Edit, string? Subject)> PairWithSubject(FileEdit edit, string? subject) =>
        new((edit, subject));

    private static Command CreateMetaCommand(Argument<string> id, Terminal terminal)
    {
        var words = new Argument<string[]>("NAME=VALUE")
        {
            Description = "Such as migration-threshold=3; or as for crm: set NAME VALUE | delete NAME",
            Arity = ArgumentArity.OneOrMore,
        };
        return EditCommand.Create("meta", "Set meta attributes of a resource", [id, words], terminal, parsed =>
        {
            string[] settings = parsed.GetRequiredValue(words) switch
            {
                ["set", var name, var value] => [$"{name}={value}"],
                ["delete", var name] => [$"{name}="],
                var assignments => assignments,
            };
            return PairWithSubject(
                BuildUpdate(parsed.GetRequiredValue(id), ["meta", .. settings]), parsed.GetValue(id));
        });
    }
}
