using System.Text.Json.Nodes;

namespace Ocf.Tests;

/// <summary>A finding names its cause, and says which of the two clusters has it.</summary>
[Slow]
public sealed class OwnershipTests
{
    private const string Pair = "node 1: ash\nnode 2: elm\n";
    private const string Fenced = Pair + "primitive api stonith:fence_vmware_rest params pcmk_delay_max=15\n";
    private const string Address = "primitive vip IPaddr2 op monitor interval=10\n";

    [Fact]
    public async Task Only_a_service_that_can_run_twice_is_unsafe()
    {
        var report = await Rehearse(Pair + Address + """
            primitive probe Dummy op monitor interval=10
            primitive web Dummy op monitor interval=10
            clone webs web
            location vip-home vip 100: ash
            location here-only probe resource-discovery=never -inf: elm
            property stonith-enabled=false
            """);
        var broken = All(report, "faults").Where(row => row["broken"] is not null).ToList();
        Assert.Equal(["vip both"], broken.Select(row => $"{row["service"]} {row["whose"]}").Distinct());
        Assert.All(broken, row => Assert.Contains("property stonith-enabled=true", $"{row["commands"]}"));
        Assert.Equal("Its constraints allow it only on ash.", $"{Row(report, "probe", "power")["why"]}");
        Assert.Contains("crm configure delete here-only", $"{Row(report, "probe", "power")["commands"]}");
    }

    [Fact]
    public async Task A_leftover_move_is_cleared_and_a_ban_with_a_purpose_stays()
    {
        var report = await Rehearse(Fenced + Address + """
            node 3: oak
            location cli-ban-vip-on-ash vip role=Started -inf: ash
            location only-votes vip -inf: oak
            """);
        var found = All(report, "doctor").Single(each => $"{each["kind"]}" == "leftover-move");
        foreach (var each in new[] { Row(report, "vip", "power"), found })
            Assert.Equal("both crm resource clear vip", $"{each["whose"]} {All(each, "commands").Single()}");
    }

    [Theory, InlineData("SAPHanaController", 150), InlineData("other", 70)]
    public async Task An_address_follows_the_promotion_score(string agent, int score)
    {
        var report = await Rehearse(Fenced + Address + $"""
            primitive db ocf:suse:{agent} op monitor interval=10 role=Promoted
            clone dbs db meta promotable=true
            location at-primary vip rule -inf: master-db ne {score}
            """);
        Assert.DoesNotContain("Nothing known", $"{report["assumptions"]}");
        Assert.True(Worst("vip") > Worst("db"));

        double? Worst(string service) => (double?)Row(report, service, "power")["worstSeconds"];
    }

    [Theory]
    [InlineData(Fenced + "primitive vip Dummy op monitor interval=10 op stop on-fail=block", "stop", "both")]
    [InlineData(Fenced + "primitive vip Dummy op monitor interval=10 op stop on-fail=ignore", "stop", "ocf")]
    [InlineData(Fenced + Address + "primitive a Dummy\ncolocation apart -inf: vip a", "standby", "both")]
    [InlineData(Fenced + Address + "node 3: oak\nnode 4: yew", "split", "undecided")]
    [InlineData(Pair + Address + "node 3: oak\nproperty stonith-watchdog-timeout=10", "power", "ocf")]
    [InlineData(Pair + Address + "primitive b stonith:fence_ipmilan\nproperty stonith-watchdog-timeout=10", "power",
        "undecided")]
    [InlineData(Pair + Address + "primitive b stonith:fence_ipmilan params pcmk_host_list=ash\n"
        + "primitive pdu stonith:fence_apc params pcmk_host_list=ash,elm\nlocation l vip 9: ash", "power", "undecided")]
    public async Task The_owner_follows_from_the_files(string text, string fault, string owner)
    {
        var row = Row(await Rehearse(text), "vip", fault);
        Assert.Equal(owner, $"{row["whose"]}");
        if (owner == "ocf") Assert.Empty(All(row, "commands"));
    }

    private static IEnumerable<JsonNode> All(JsonNode? parent, string key) =>
        parent?[key]?.AsArray().OfType<JsonNode>() ?? [];

    private static JsonNode Row(JsonNode report, string service, string fault) =>
        All(report, "faults").Single(row => $"{row["service"]} {row["fault"]}" == $"{service} {fault}");

    private static async Task<JsonNode> Rehearse(string text)
    {
        var run = await ProgramRun.Of(new StringReader(text), "rehearse", "-", "--seeds", "1", "-o", "json");
        Assert.True(run.Output != "", run.Error);
        return Assert.IsType<JsonObject>(JsonNode.Parse(run.Output));
    }
}
