namespace Ocf.Tests;

/// <summary>Each example of the developers' manual, as it stands there, beside the packaged node.</summary>
[ReleaseOnly, Needs(Need.Compiler, Need.PkgConfig)]
public sealed class ExampleTests
{
    /// <summary>
    /// What an example prints, by a text in it; the first row that fits counts. One without a row must end with
    /// success, so each endless one has a row.
    /// </summary>
    private static readonly (string Has, string Prints)[] Outputs =
    [
        ("at work", "1 at work"),
        ("SendAsync(\"ready\")", "ready"),
        ("\"leading\"", "leading"),
        ("limits/connections", "limits/connections = 100"),
        ("version 12 is live", "version 12 is live"),
        ("WatchMembershipAsync", "n1"),
        ("\"working\"", "working"),
        ("edited.yaml", "Committed"),
        ("WatchLeaveAsync", "Staying"),
        ("EventInbox", "/var is full"),
        ("GroupState", "5"),
        ("changing order 17", "changing order 17"),
        ("KeepAsync([orders]", "recovering"),
        ("JoinVotingAsync", "schema 12"),
        ("ocf_membership_watch", "1 members, with quorum"),
        ("ocf_state_compare_and_set", "changed"),
        ("ocf_vote_propose", "approved"),
        ("oc_ev_subscribe", "disk full"),
    ];

    public static TheoryData<string> Names => [.. Example.All.Select(example => example.Name)];

    [Theory, MemberData(nameof(Names))]
    public void It_runs_from_the_packages(string name)
    {
        var example = Example.All.Single(each => each.Name == name);
        var command = example.Build();
        using var cluster = new Cluster(1);
        Prepare(cluster[1], example.Code, command);
        var program = cluster[1].Start(command);
        if (Array.Find(Outputs, row => example.Code.Contains(row.Has)).Prints is { } line)
            program.AwaitLine(each => each.StartsWith(line), $"'{line}'");
        else program.Finish();
    }

    /// <summary>Supplies what the example takes for granted.</summary>
    private static void Prepare(Machine machine, string code, string command)
    {
        if (code.Contains("edited.yaml")) machine.Run("sed 's/token: 4s/token: 5s/' cluster.yaml > edited.yaml");
        if (code.Contains(".parties = 3")) machine.Start($"{command} & {command}; wait");
        if (code.Contains("oc_ev_subscribe"))
            machine.Start("while sleep 1; do ocf event publish alerts 'disk full'; done");
        if (!code.Contains("Host=db1")) return;
        TestMachine.Require(Need.Databases);
        machine.Run($"sh '{Installed.Beside("databases.sh")}'");
    }
}
