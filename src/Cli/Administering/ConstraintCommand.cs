using System.CommandLine;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf constraint</c>: manages the rules for where resources run, together or apart, and in which order.
/// </summary>
internal static class ConstraintCommand
{
    public static Command Create(Terminal terminal)
    {
        var words = new Argument<string[]>("CONSTRAINT")
        {
            Description = "Such as: colocation vip with promoted db | order promote db then start vip | "
                + "location vip prefers alice=100",
            Arity = ArgumentArity.OneOrMore,
        };
        words.CompleteResources();
        words.CompleteNodes();
        return new Command("constraint", "Manage location, colocation, order and ticket constraints")
        {
            ListCommand.Create("list", "List the constraints, each as 'add' and 'remove' take it", terminal, file =>
            {
                foreach (var constraint in ClusterList.ConstraintsOf(file)) terminal.Output.WriteLine(constraint);
            }),
            EditCommand.Create("add", "Add a constraint", [words], terminal, parsed =>
                WithoutSubject(new AddConstraint(SplitWords(parsed.GetValue(words))))).With(new MayExistOption()),
            EditCommand.Create("remove", "Remove a constraint", [words], terminal, parsed =>
                WithoutSubject(new RemoveConstraint(SplitWords(parsed.GetValue(words))))),
            CreatePcsCommand("colocation", "add vip with Promoted db INFINITY | remove vip db", terminal),
            CreatePcsCommand("order", "promote db then start vip | set fs vip web | remove db vip", terminal),
            CreatePcsCommand("location", "vip prefers alice=100 | vip avoids bob | remove vip avoids bob", terminal),
        };
    }

    private static Command CreatePcsCommand(string kind, string examples, Terminal terminal)
    {
        var words = new Argument<string[]>("WORD")
        {
            Description = $"Such as: {examples}",
            Arity = ArgumentArity.OneOrMore,
        };
        words.CompleteResources();
        return EditCommand.Create(kind, $"Add or remove {kind} constraints, as with pcs", [words], terminal, parsed =>
        {
            var edit = new PcsConstraintEdit(kind, SplitWords(parsed.GetValue(words)), MayExistOption.IsGiven(parsed));
            return WithoutSubject(edit);
        }).With(new MayExistOption());
    }

    /// <summary>
    /// Wraps an edit for <see cref="EditCommand"/>. The subject is the resource that the command waits for, and a
    /// change to a constraint has none.
    /// </summary>
    private static ValueTask<(FileEdit Edit, string? Subject)> WithoutSubject(FileEdit edit) => new((edit, null));

    /// <summary>Splits the arguments at spaces, because a constraint may also be one argument in quotes.</summary>
    private static string[] SplitWords(string[]? arguments) =>
        string.Join(' ', arguments ?? []).Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
