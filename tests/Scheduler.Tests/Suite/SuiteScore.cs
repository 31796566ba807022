using System.Globalization;
using System.Text;
using System.Xml.Linq;

namespace Ocf.Tests;

/// <summary>Counts the cases in which places and actions are equal, and says how the others differ.</summary>
internal static class SuiteScore
{
    public static int Write(string folder, string root)
    {
        var groups = Groups(folder).ToList();
        var cases = groups
            .Select(each => (each.Group, Case: SuiteCase.Read(folder, each.Name, each.Arguments))).ToList();
        var time = $"In a new process {TimeOf([.. cases.Select(each => each.Case)])}, most of it for compiling.\n"
            + $"A second time {TimeOf(groups.ConvertAll(each => SuiteCase.Read(folder, each.Name, each.Arguments)))}.";
        var table = new StringBuilder("case,group,places,actions,difference\n");
        foreach (var (group, each) in cases)
            table.AppendLine(CultureInfo.InvariantCulture,
                $"{each.Name},{group},{Digit(each.HasEqualPlaces)},{Digit(each.HasEqualActions)},{Difference(each)}");
        File.WriteAllText(ReportFiles.Output("scheduler.csv"), table.ToString());
        var numbered = cases.Select(each => (int.Parse(each.Group, CultureInfo.InvariantCulture), each.Case)).ToList();
        File.WriteAllText(ReportFiles.Output("scheduler.md"),
            SuiteReport.Write(numbered, Path.Combine(root, "tests/Scheduler.Tests/Suite/explained.csv"), time));
        Console.WriteLine(time);
        Console.WriteLine($"places {SuiteReport.Share(numbered, each => each.HasEqualPlaces)}, actions {
            SuiteReport.Share(numbered, each => each.HasEqualActions)}");
        var doubled = cases.SelectMany(each => each.Case.Doubled.Select(id => $"{each.Case.Name}: {id}")).ToList();
        foreach (var each in doubled) Console.WriteLine($"active twice: {each}");
        return doubled.Count == 0 ? 0 : 1;
    }

    /// <summary>The suite records no graphs, so those come from the installed <c>crm_simulate</c>.</summary>
    public static int CompareOrder(string folder)
    {
        var results = new List<(string Preset, Agreement Agreement)>();
        foreach (var (name, _, arguments) in Groups(folder))
        {
            var (path, date) = (Path.Combine(folder, "cases", name), SuiteCase.DateIn(arguments));
            var (cluster, summary) = (File.ReadAllText(path + ".xml"), File.ReadAllText(path + ".summary"));
            var dated = XElement.Parse(cluster);
            dated.SetAttributeValue("execution-date", date > 0 ? date : new EditedCib(cluster).Now);
            if (CrmSimulate.Transition(dated.ToString()) is not var (_, graph)) continue;
            foreach (var (preset, hasQuirks) in new[] { ("all quirks", true), ("no quirks", false) })
            {
                var agreement = new Agreement(new SuiteCase(name, cluster, summary, date, hasQuirks), graph);
                results.Add((preset, agreement));
                foreach (var edge in agreement.MissingEdges) Console.WriteLine($"{name}, {preset}: {edge}");
            }
        }

        Console.WriteLine(Agreement.Header);
        foreach (var rows in results.GroupBy(each => each.Preset, each => each.Agreement))
            Console.WriteLine(Agreement.Row(rows.Key, rows));
        return 0;
    }

    /// <summary>A name may be followed by @ and the beginning of resources whose scores are shown too.</summary>
    public static void Show(string folder, string argument)
    {
        var name = argument.Split('@')[0];
        var arguments = Groups(folder).FirstOrDefault(each => each.Name == name).Arguments ?? "";
        var one = SuiteCase.Read(folder, name, arguments);
        Show(one, argument.Contains('@') ? argument.Split('@')[1] : null);
    }

    public static void Show(SuiteCase one, string? scored = null)
    {
        Console.WriteLine($"== {one.Name}: places {one.HasEqualPlaces}, actions {one.HasEqualActions}");
        if (one.Fault is not null) Console.WriteLine(string.Join('\n', one.Fault.ToString().Split('\n').Take(4)));
        if (scored is not null)
            foreach (var score in one.Schedule?.Scores ?? [])
                if (score.Resource.StartsWith(scored))
                    Console.WriteLine($"  score  {score.Resource} {score.Node} {score.Score}");
        foreach (var line in one.ExpectedPlaces.Except(one.Places)) Console.WriteLine($"  place  - {line}");
        foreach (var line in one.Places.Except(one.ExpectedPlaces)) Console.WriteLine($"  place  + {line}");
        foreach (var line in one.ExpectedActions.Except(one.Actions)) Console.WriteLine($"  action - {line}");
        foreach (var action in one.Actions.Except(one.ExpectedActions)) {
            var reason = one.Schedule?.Actions.FirstOrDefault(each => SuiteCase.Text(each) == action)?.Reason;
            Console.WriteLine($"  action + {action}   ({reason})");
        }
    }

    private static string TimeOf(List<SuiteCase> cases)
    {
        var plans = cases.Sum(each => each.PlanningTime.TotalSeconds);
        var whole = plans + cases.Sum(each => each.ReadingTime.TotalSeconds);
        return string.Create(
            CultureInfo.InvariantCulture, $"all cases are read and planned in {whole:0.00} s (plans: {plans:0.00} s)");
    }

    private static int Digit(bool isEqual) => isEqual ? 1 : 0;

    public static IEnumerable<(string Name, string Group, string Arguments)> Groups(string folder) =>
        File.ReadLines(Path.Combine(folder, "index.tsv")).Skip(1).Select(line => line.Split('\t'))
            .Select(cells => (cells[0], cells[1], cells.Length > 3 ? cells[3] : ""));

    private static string Difference(SuiteCase one)
    {
        if (one.Fault is { } fault) return $"{fault.GetType().Name} {fault.Message.Split('\n')[0].Replace(',', ';')}";
        var missing = one.ExpectedActions.Except(one.Actions).Count();
        var extra = one.Actions.Except(one.ExpectedActions).Count();
        return missing + extra == 0 ? "" : $"{missing} actions missing; {extra} too many";
    }
}
