using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Ocf.Tests;

/// <summary>
/// Ocf makes each <see cref="PacemakerClaim"/> of the true cluster and not of the near one, and <c>crm_simulate</c>
/// agrees with both.
/// </summary>
[Slow, Needs(Need.Pacemaker)]
public sealed class PacemakerClaimTests
{
    public static TheoryData<int> OfDoctor => [.. Enumerable.Range(0, PacemakerClaim.OfDoctor.Count)];

    public static TheoryData<int> OfRehearsal => [.. Enumerable.Range(0, PacemakerClaim.OfRehearsal.Count)];

    public static TheoryData<int> OfImport => [.. Enumerable.Range(0, PacemakerClaim.OfImport.Count)];

    [Theory, MemberData(nameof(OfDoctor))]
    public Task A_finding_of_the_doctor_is_true(int place) => CheckAsync(PacemakerClaim.OfDoctor[place]);

    [Theory, ReleaseOnly, MemberData(nameof(OfRehearsal))]
    public Task A_reason_in_a_rehearsal_is_true(int place) => CheckAsync(PacemakerClaim.OfRehearsal[place]);

    /// <summary>
    /// The other half of a mistake that only Pacemaker has: the import of a cluster that has it is simulated. The
    /// checks of fence devices have no condition, and are judged by <c>DeviceWatchTests</c>.
    /// </summary>
    [Theory, MemberData(nameof(OfImport))]
    public async Task The_import_ends_a_mistake(int place)
    {
        var (says, text, step, expected) = PacemakerClaim.OfImport[place];
        await AssertSaidAsync(says, true, text);
        var cluster = (await ProgramRun.Of(new StringReader(text), "import", "-")).Output;
        using var tools = new PacemakerTools("");
        var scenario = tools.Save("imported.yaml", $"""
            ocf: 1
            name: imported
            summary: {says}
            seeds: 1..3
            cluster:
              {cluster[cluster.IndexOf("nodes:")..].Replace("\n", "\n  ")}
            steps: [{step}]
            expect: {expected}
            """);
        var run = await ProgramRun.Of("sim", "run", scenario);
        Assert.True(run.ExitCode == 0, $"{run}");
    }

    [Fact]
    public void Each_claim_in_the_source_has_a_test()
    {
        var checks = Directory.GetFiles(Path.Combine(ProgramRun.Root, "src/Pacemaker/Checks"), "*.cs",
            SearchOption.AllDirectories);
        var claims = checks.Append(Path.Combine(ProgramRun.Root, "src/Testbed/Rehearsals/FindingAttributor.cs"))
            .SelectMany(path => Regex.Matches(
                File.ReadAllText(path),
                @"(?:Check \{ get; \} = new\(|(?:Both|OnlyOcf|BothUnlessChanged)\(\s*\$?"
                + @"|(?:SameResponse|Ignore)Reason = )""([^""]+)"))
            .Select(found => found.Groups[1].Value).ToList();
        var tested = PacemakerClaim.OfDoctor.Concat(PacemakerClaim.OfRehearsal).Select(each => each.Says)
            .Concat(LiveClaim.All.SelectMany(each => each.Says)).ToList();

        // These say what a SCSI reservation, a database and an agent do, and nothing about Pacemaker or Corosync.
        claims.RemoveAll(claim => claim is "survives-fencing" or "asynchronous-replication" or "address-of-node");
        Assert.DoesNotContain(claims, claim => !tested.Exists(claim.StartsWith));
        Assert.DoesNotContain(tested, says => !claims.Exists(claim => claim.StartsWith(says)));
    }

    internal static string Variant(string text, bool isTrue) =>
        Regex.Replace(text, @"\[([^|\]]*)\|([^\]]*)\]", isTrue ? "$1" : "$2");

    /// <param name="says">See <see cref="PacemakerClaim.Says"/>. Only a reason has blanks.</param>
    internal static async Task AssertSaidAsync(string says, bool isTrue, string text, params string[] files)
    {
        var (key, command) = says.Contains(' ') ? ("whoseReason", "rehearse --seeds 1") : ("kind", "doctor");
        var run = await ProgramRun.Of(new StringReader(text), [.. command.Split(' '), "-", .. files, "-o", "json"]);
        Assert.True(run.Output != "", run.Error);
        var said = ValuesOf(JsonNode.Parse(run.Output), key).Distinct().ToList();
        Assert.True(
            isTrue == said.Exists(each => each == says || each.Contains($": {says}")),
            $"'{says}' should be {isTrue} for Ocf, which says:\n{string.Join('\n', said)}");
    }

    private static async Task CheckAsync(PacemakerClaim claim)
    {
        foreach (var isTrue in (bool[])[true, false])
        {
            var text = Variant(claim.Cluster, isTrue);
            var printed = Simulate(text, claim.Events);
            Assert.True(!printed.StartsWith("the CIB is refused") || claim.Shows == "is refused", printed);
            Assert.True(
                isTrue == Regex.IsMatch(printed, claim.Shows, RegexOptions.Singleline),
                $"'{claim.Says}' should be {isTrue} for Pacemaker:\n{printed.Split("<cib")[0]}");
            await AssertSaidAsync(claim.Says, isTrue, text);
        }
    }

    /// <returns>The actions of the last run, and then the CIB.</returns>
    private static string Simulate(string text, string events)
    {
        using var tools = new PacemakerTools(ProgramRun.CibOf(text));
        var nodes = Regex.Matches(text, @"(?m)^node \d: (\w+)").Select(each => $"-u {each.Groups[1]}");
        var printed = "";
        foreach (var options in (events == "" ? [] : events.Split('|')).Prepend($"-q true {string.Join(' ', nodes)}"))
        {
            var isAttribute = options.Split('=') is [not ['-', ..], _];
            if (isAttribute) tools.Run($"crm_attribute -N ash -n '{options.Replace("=", "' -v ")}");
            // The option -q of crm_simulate does not take a quorum away.
            if (options == "no-quorum") tools.Run("sed -i 's/have-quorum=.true./have-quorum=\"0\"/' cib.xml");
            (_, printed, var error) = tools.TryRun(
                $"crm_simulate -S -x cib.xml -O next.xml {(options is ['-', ..] ? options : "")}");
            if (tools.TryRun("mv next.xml cib.xml").Code != 0) return $"the CIB is refused: {error}";
        }

        return string.Concat(Regex.Matches(printed, @"((Resource|Pseudo) action: |Fencing ).*\n")) + tools.Cib;
    }

    private static IEnumerable<string> ValuesOf(JsonNode? node, string key) => node switch
    {
        JsonArray items => items.SelectMany(each => ValuesOf(each, key)),
        JsonObject fields => fields.SelectMany(each => each.Key == key ? [$"{each.Value}"] : ValuesOf(each.Value, key)),
        _ => [],
    };
}
