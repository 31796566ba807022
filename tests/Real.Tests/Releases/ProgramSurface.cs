using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Ocf.Tests;

/// <summary>What scripts can rely on in the program of some tree, as sorted lines.</summary>
internal sealed partial class ProgramSurface
{
    /// <summary>Golden files of other tests, which show keys that only trouble brings out.</summary>
    private static readonly (string Output, string File)[] Goldens =
    [
        ("status in trouble", "Status/StatusTests.Json_of_a_cluster_in_trouble"),
        ("results.json", "Reports/ReportTests.Json_has_everything"),
        ("sarif", "Reports/ReportTests.Sarif_has_a_rule_for_each_claim_and_the_chain_of_each_failure"),
    ];

    private static readonly (string Command, string Arguments)[] Commands =
    [
        ("status", "--socket a/socket"),
        ("config show", "--socket a/socket"),
        ("agent list", "--agents a/agents"),
        ("agent info", "ocf:heartbeat:Dummy"),
        ("simulate", "a/cluster.yaml"),
        ("doctor", "unfenced.xml"),
        ("rehearse", "unfenced.yaml --seeds 1..1"),
        ("sim run", "scenario.yaml excused.yaml --seed 1"),
        ("sim explore", "scenario.yaml excused.yaml --seeds 1..2"),
    ];

    private readonly SortedSet<string> _keys = new(StringComparer.Ordinal);

    /// <summary>Commands, flags and arguments, from the golden file with the help of that tree.</summary>
    public static SortedSet<string> CommandsOf(string tree)
    {
        var (lines, command) = (new SortedSet<string>(StringComparer.Ordinal), "");
        foreach (var line in File.ReadLines(GoldenOf(tree, "CommandLineTests.Every_command_explains_itself")))
        {
            if (line.StartsWith("$ ")) lines.Add(command = line[2..^" --help".Length]);
            else if (line.StartsWith($"  {command} "))
                lines.UnionWith(ArgumentCounts(line).Select(count => $"{command} with {count} arguments"));
            else if (Flags().Match(line) is { Success: true } flags && (command == "ocf" || !Global().IsMatch(line)))
                foreach (var flag in flags.Groups[1].Value.Split(", "))
                    lines.Add($"{command} {flag}{(flags.Groups[2].Success ? " VALUE" : "")}");
        }

        return lines;
    }

    /// <summary>The path and type of each value in the JSON that the program prints.</summary>
    public static async Task<SortedSet<string>> KeysOfAsync(string tree, string program)
    {
        var (surface, known) = (new ProgramSurface(), CommandsOf(tree));
        foreach (var (output, file) in Goldens) surface.Add(output, File.ReadAllText(GoldenOf(tree, file)));
        using var cluster = new ReleaseCluster("a") { Program = program };
        foreach (var input in (string[])["scenario.yaml", "excused.yaml", "unfenced.yaml", "unfenced.xml"])
            File.Copy(Beside.Me(input), cluster.At(input));
        await cluster.StartAsync("a");
        await cluster.UntilAsync("a", "web runs", status => cluster.Runs("httpd", "a") && (bool)status["stable"]!);
        surface.Add("log", cluster["a"].Error.Split('\n').First(line => line.Contains("data in")));
        foreach (var (command, arguments) in Commands.Where(each => known.Contains($"ocf {each.Command}")))
        {
            using var run = new OcfProgram(
                program, new DirectoryInfo(cluster.At("")), $"{command} {arguments} -o json".Split(' '));
            await run.EndAsync(120);
            Assert.True(run.Output != "", $"{command}: {run}");
            surface.Add(command, run.Output);
        }

        return surface._keys;
    }

    public static SortedSet<string> KeysOf(params (string Output, string Json)[] outputs)
    {
        var surface = new ProgramSurface();
        foreach (var (output, json) in outputs) surface.Add(output, json);
        return surface._keys;
    }

    public static async Task<SortedSet<string>> PythonApiOfAsync(string tree)
    {
        using var list = new OcfProgram("/usr/bin/python3", new DirectoryInfo(tree), Beside.Me("python-api.py"), tree);
        Assert.True(await list.EndAsync(120) == 0, $"{list}");
        return new(list.Output.TrimEnd().Split('\n'), StringComparer.Ordinal);
    }

    /// <summary>The defaults of the Ansible role, and the variables of the manual that a task or play reads.</summary>
    public static SortedSet<string> RoleVariablesOf(string tree)
    {
        var defaults = $"{tree}/packaging/ansible/roles/ocf/defaults/main.yaml";
        var code = Directory.GetFiles($"{tree}/packaging/ansible", "*.yaml", SearchOption.AllDirectories)
            .Where(file => file != defaults).SelectMany(File.ReadLines).Select(line => line.Split('#')[0]).ToList();
        var read =
            from row in File.ReadLines($"{tree}/docs/start/ansible.md")
            where row.StartsWith("| `ocf_")
            let name = row.Split('`')[1]
            where code.Any(line => Regex.IsMatch(line, $@"\b{name}\b"))
            select $"{name} is read";
        var values = File.ReadLines(defaults).Where(line => line.StartsWith("ocf_"));
        return new([.. read, .. values], StringComparer.Ordinal);
    }

    /// <summary>Which project has it depends on the release.</summary>
    private static string GoldenOf(string tree, string name) => Directory.GetDirectories($"{tree}/tests")
        .Select(project => $"{project}/{name}.verified.txt").Single(File.Exists);

    /// <summary>One more than it names stands for any number.</summary>
    private static IEnumerable<int> ArgumentCounts(string usage)
    {
        var least = usage.Split('[')[0].Count('<');
        return Enumerable.Range(least, usage.Count('<') - least + (usage.Contains("...") ? 2 : 1));
    }

    private void Add(string output, string json)
    {
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(json), new() { AllowMultipleValues = true });
        while (reader.Read()) Add($"{output}: ", JsonElement.ParseValue(ref reader));
    }

    private void Add(string path, JsonElement value)
    {
        var kind = value.ValueKind;
        _keys.Add($"{path} {(kind is JsonValueKind.True or JsonValueKind.False ? "Boolean" : kind)}");
        if (kind == JsonValueKind.Array)
            foreach (var item in value.EnumerateArray()) Add($"{path}[]", item);
        // Below the kinds of coverage the keys are data: the messages and states of the present protocol.
        if (kind == JsonValueKind.Object && !path.Contains(".coverage."))
            foreach (var property in value.EnumerateObject()) Add($"{path}.{property.Name}", property.Value);
    }

    [GeneratedRegex(@"^  (-[^ ,]+(?:, -[^ ,]+)*)( <)?")]
    private static partial Regex Flags();

    [GeneratedRegex(@"^  (-\?,|--debug |--no-color )")]
    private static partial Regex Global();
}
