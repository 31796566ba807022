using System.Text;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Cluster files with anchors, merge keys, other booleans and upper case: read, edited and limited.</summary>
public sealed class SpellingTests
{
    private const string File = """
        # Ours.
        name: grove
        key-file: key
        x-login: &login {username: admin, password: 12345}
        nodes:
          ASH: &node {address: 10.0.0.1, port: 7000}
          Elm: {<<: *node, address: 10.0.0.2}
        quorum: {auto-tie-breaker: Yes, auto-tie-breaker-node: elm}
        fencing:
          - {id: pdu, agent: fence_apc, targets: [ash, ELM], params: {<<: [{username: me}, *login]}}
        resources:
          - &base
            id: first
            agent: ocf:heartbeat:Dummy
            monitor: &often 2min
            params: &shared
              fake: x
          # The heir.
          - <<: *base
            id: two
            prefer: {ash: 5}
          - {id: three, <<: *base}
          - id: four
            agent: ocf:heartbeat:Dummy
            monitor: *often
            params: *shared
            clone: {globally-unique: on}
        constraints:
          - {location: three on elm, score: 7}

        """;

    private const string Plain = """
        name: grove
        key-file: key
        nodes: {ASH: {address: 10.0.0.1, port: 7000}, Elm: {address: 10.0.0.2, port: 7000}}
        quorum: {auto-tie-breaker: true, auto-tie-breaker-node: Elm}
        fencing: [{id: pdu, agent: fence_apc, targets: [ASH, Elm], params: {username: me, password: 12345}}]
        resources:
          - {id: first, agent: "ocf:heartbeat:Dummy", monitor: 120s, params: {fake: x}}
          - {id: two, agent: "ocf:heartbeat:Dummy", monitor: 120s, params: {fake: x}, prefer: {ASH: 5}}
          - {id: three, agent: "ocf:heartbeat:Dummy", monitor: 120s, params: {fake: x}}
          - {id: four, agent: "ocf:heartbeat:Dummy", monitor: 120s, params: {fake: x}, clone: {globally-unique: true}}
        constraints: [{location: three on Elm, score: 7}]
        """;

    private static readonly FileEdit[] Edits =
    [
        .. from id in (string[])["first", "two", "three", "four"]
           from words in (string[])["fake=y", "fake=", "state=/s", "op monitor interval=5s", "meta priority=3"]
           select new UpdateResource(id, words.Split(' ')),
        new DeleteResource("first"), new DeleteResource("three"), new CreateResource("five", "lsb:five", []),
        new SetVotes(["ash"], "2"), new UpdateDevice("pdu", ["password="]),
        new AddConstraint(["location", "two", "prefers", "Ash=9"]),
    ];

    [Fact]
    public void A_file_means_what_its_plain_form_means() => Assert.Equal(Meaning(Plain), Meaning(File));

    [Fact]
    public void Any_two_edits_do_what_they_do_to_the_plain_form_and_keep_the_comments() => Assert.All(
        from first in Edits from second in Edits select (first, second),
        pair =>
        {
            var edited = Edit(Edit(File, pair.first), pair.second);
            Assert.Equal(Meaning(Edit(Edit(Plain, pair.first), pair.second)), Meaning(edited));
            Assert.Contains("# The heir.", edited);
        });

    [Fact]
    public void An_edit_of_a_merged_key_adds_an_override() => Assert.Equal(
        File.Replace("{ash: 5}\n", "{ash: 5}\n    params: {fake: z}\n"),
        Edit(File, new UpdateResource("two", ["fake=z"])));

    [Fact]
    public void A_secret_is_hidden_at_its_anchor_too() => Assert.DoesNotContain(
        "12345",
        ClusterList.WithParameters(
            "x-pin: &pin 12345\nfencing: [{params: {password: *pin}}]",
            (name, value) => name == "password" ? "" : value));

    [Theory]
    [InlineData("a: &a [*a]", "'*a' needs a value with the anchor '&a' before it")]
    [InlineData("a: {<<: [b]}", "'<<' takes a mapping or a list of mappings")]
    [InlineData("nodes: [ash, ASH]", "node 'ASH' is listed twice")]
    [InlineData("nodes: [All]", "'All' has a meaning of its own")]
    [InlineData("name:\u00a0a\nkey-file: k", "this is a no-break space")]
    [InlineData("```yaml\nname: a\n```", "this is a code fence")]
    public void A_mistake_is_named(string text, string message) => Assert.Contains(message, Errors(text));

    [Theory]
    [InlineData(1, 9, 9, "more than 1,000,000 keys and values")]
    [InlineData(100_000, 9, 3, "expand to more than 16 MiB")]
    [InlineData(1, 1, 50, "nested deeper than 40 levels")]
    public void Aliases_expand_within_limits(int length, int width, int levels, string message)
    {
        var lines = Enumerable.Range(1, levels)
            .Select(level => $"x-{level}: &a{level} [{string.Join(", ", Enumerable.Repeat($"*a{level - 1}", width))}]");
        Assert.Contains(message, Errors($"x-0: &a0 {new string('x', length)}\n{string.Join('\n', lines)}"));
    }

    [Fact]
    public void A_rule_has_a_limited_depth() => Assert.Contains(
        "more than 64 levels of parentheses",
        Errors(File.Replace("on elm", $"if {new string('(', 20_000)}x eq 1{new string(')', 20_000)}")));

    private static string Edit(string text, FileEdit edit) => edit.Change(text, out _) ?? text;

    private static ReadResult<ClusterFile> Read(string text) =>
        ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), "cluster.yaml");

    private static string Errors(string text) => string.Join('\n', Read(text).Diagnostics);

    private static string Meaning(string text) =>
        ClusterFileWriter.Write(Read(text).Value?.Cluster ?? throw new InvalidDataException(Errors(text)), "key");
}
