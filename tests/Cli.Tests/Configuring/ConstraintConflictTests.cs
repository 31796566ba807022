using System.Text;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.Tests;

public sealed class ConstraintConflictTests
{
    private const string Certain = "OCF055";
    private const string Possible = "OCF056";

    private const string File = """
        name: web
        key-file: key
        nodes: {n1: {address: 10.0.0.1}, n2: {address: 10.0.0.2}, n3: {address: 10.0.0.3}}
        fencing: [{id: pdu, agent: fence_apc}]
        resources:
          - {id: g, group: [{id: a, agent: "ocf:t:A"}, {id: b, agent: "ocf:t:A"}]}
          - {id: x, agent: "ocf:t:A"}
          - {id: y, agent: "ocf:t:A"}
          - {id: db, agent: "ocf:t:A", clone: {promotable: true}}
        constraints:

        """;

    [Theory]
    [InlineData(Certain, "b then a")]
    [InlineData(Certain, "g then a")]
    [InlineData(Certain, "b then g")]
    [InlineData(Certain, "b then x; x then g")]
    [InlineData(Certain, "stop a then stop b, symmetrical: false")]
    [InlineData(Certain, "x then y; stop x then stop y")]
    [InlineData(Certain, "stop db then stop x; stop x then demote db")]
    [InlineData(Possible, "b then a, kind: Optional")]
    [InlineData(Possible, "start a then stop b, symmetrical: false")]
    [InlineData(null, "a then b; a then x; x then b; promote db then g")]
    [InlineData(null, "x then y; stop y then stop x")]
    [InlineData(null, "stop x then start y")]
    [InlineData(null, "start x then stop y, kind: Optional, symmetrical: false")]
    [InlineData(Certain, "b with a!")]
    [InlineData(Certain, "x with y; y with x!")]
    [InlineData(Certain, "x with a; x with b!")]
    [InlineData(Certain, "x with y; y with g; x with g!")]
    [InlineData(Certain, "x with y; x with db; y with db!")]
    [InlineData(Certain, "x with promoted db; x with db!")]
    [InlineData(Certain, "x with promoted db; x with unpromoted db")]
    [InlineData(Certain, "x with y; y with x!, node-attribute: rack")]
    [InlineData(Possible, "x with g; y with g; x with y!")]
    [InlineData(Possible, "x with promoted db; y with promoted db; x with y!")]
    [InlineData(null, "x with db; y with db; x with y!")]
    [InlineData(null, "x with db; x with promoted db!")]
    [InlineData(null, "x with promoted db; y with unpromoted db; x with y!")]
    [InlineData(null, "x with y, node-attribute: rack; y with x!")]
    [InlineData(null, "x with y, score: 100; y with x!")]
    [InlineData(null, "x with y; y with x")]
    public void A_file_with_a_conflict_loads_with_a_warning(string? code, string constraints)
    {
        var read = Read(constraints);
        Assert.NotNull(read.Value);
        Assert.Equal(code, read.Diagnostics.Select(each => each.Code).Distinct().SingleOrDefault());
        var check = FileCheck.ReportAndSummarize(read, _ => "good", new Terminal(TextWriter.Null, TextWriter.Null));
        Assert.Equal(code == Certain ? null : "good", check);
    }

    [Fact]
    public void The_warning_has_the_place_the_other_side_and_the_remedy() => Assert.Matches(
        "^f:12:13: .*'b then a' forms a cycle with the order of the group 'g'.*; remove or reverse",
        $"{Assert.Single(Read("x then y; b then a").Diagnostics)}");

    /// <summary>An exclamation mark keeps resources apart.</summary>
    private static ReadResult<ClusterFile> Read(string constraints)
    {
        var lines = constraints.Replace("!", ", score: -INFINITY").Split("; ")
            .Select(each => $"  - {{{(each.Contains("then") ? "order" : "colocation")}: {each}}}\n");
        return ClusterFileReader.Read(Encoding.UTF8.GetBytes(File + string.Concat(lines)), "f");
    }
}
