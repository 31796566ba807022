namespace Ocf.Tests;

[Needs(Need.Grpc)]
[ReleaseOnly]
public sealed class GatewayTests
{
    private const string Clients = GatewaySite.Clients, Tls = GatewaySite.Tls;
    private const string Read = "ReadState key: 'limit'";
    private const string Write = "ChangeState patience: 3000000000 writes { key: 'limit' value: '7' }";
    private const string Lock = "TakeLock name: 'invoices' mode: LOCK_MODE_EXCLUSIVE";
    private const string Wait = $"{Lock} patience: -1", Persist = $"{Wait} flags: 256", Adopt = $"{Lock} flags: 512";
    private const string Ok = "StatusCode.OK", Denied = "PERMISSION_DENIED", Unavailable = "StatusCode.UNAVAILABLE";

    [Fact]
    public void Each_certificate_has_its_right_and_its_name()
    {
        using var site = new GatewaySite();
        site.Issue("viewer", "read");
        site.Issue("operator", "administer");
        site.Start();
        Assert.Contains(Ok, site.Ask("billing", Write));
        Assert.Contains("value: \"7\"", site.Ask("viewer", Read));
        Assert.Contains($"{Denied} this needs the right 'use'", site.Ask("viewer", Write));
        Assert.Contains(Denied, site.Ask("billing", "ReadState key: 'cluster/' is_prefix: true"));
        Assert.Contains(Denied, site.Ask("billing", "GetConfiguration"));
        Assert.Contains(Ok, site.Ask("operator", "GetConfiguration"));
        // Anybody may ask this, and the answer depends on the right.
        site.Call("viewer", "DeliverAlerts").AwaitLine("administrators may read the alerts");
        site.Server.Start("ocf event read cluster/audit --after 0 --long").AwaitLine("for=billing");
        site.Call("billing", "JoinGroup group: 'g' is_member: true wants_views: true").AwaitLine("process { }");
    }

    [Fact]
    public void No_certificate_has_more_than_the_gateway()
    {
        using var site = new GatewaySite(right: "read");
        site.Issue("operator", "administer");
        site.Start();
        Assert.Contains(Ok, site.Ask("operator", Read));
        Assert.Contains($"{Denied} this user may not", site.Ask("operator", Write));
    }

    [Fact]
    public void Only_a_listed_and_valid_certificate_is_admitted()
    {
        using var site = new GatewaySite();
        site.Issue("stranger", right: null);
        site.Issue("expired", "use", fromDay: -2, untilDay: -1);
        site.Issue("early", "use", fromDay: 1, untilDay: 2);
        var gateway = site.Start();
        Assert.Contains(Unavailable, site.Ask("plaintext", Read));
        (string, string)[] refusals =
        [
            ("anonymous", "no certificate"), ("stranger", "grants nothing"), ("expired", "expired at"),
            ("early", "not valid before"),
        ];
        foreach (var (name, reason) in refusals)
        {
            Assert.Contains(Unavailable, site.Ask(name, Read));
            gateway.AwaitLine(reason);
        }

        var holder = site.Call("billing", Wait);
        holder.AwaitLine("GRANTED");
        site.Server.Run($"install -m 644 stranger.crt {Clients}/use; cd {Clients}/use; mkfifo a.crt; rm billing.crt");
        holder.AwaitLine(Unavailable);
        gateway.AwaitLine("revoked billing (use)");
        Assert.Contains(Unavailable, site.Ask("billing", Read));
        site.Call("stranger", Wait).AwaitLine("GRANTED");
    }

    [Fact]
    public void Both_sides_notice_a_partition_from_the_client_of_the_manual()
    {
        using var site = new GatewaySite(right: "use");
        site.Start(timeoutSeconds: 10);
        site.Server.WriteFile("manual.py", GatewaySite.Blocks("python").Single());
        var holder = site.Cluster[2].Start("nice -n -10 python3 manual.py");
        holder.AwaitLine("holding the lock with");
        var next = site.Call("billing", Wait, machine: 1);
        site.Cluster.Cut(2);
        holder.AwaitLine("not holding the lock");
        next.AwaitLine("GRANTED");
    }

    [Theory]
    [InlineData("KILL")]
    [InlineData("STOP")]
    public void A_dead_client_leaves_an_orphan_and_a_cancelled_call_does_not(string signal)
    {
        using var site = new GatewaySite();
        var gateway = site.Start(timeoutSeconds: 10);
        var holder = site.Call("billing", Persist);
        holder.AwaitLine("GRANTED");
        holder.WriteLine($"cancel\n{Persist}");
        holder.AwaitLine("GRANTED");
        holder.Signal(signal);
        gateway.AwaitLine("closed billing");
        site.Server.Await("ocf lock explain invoices", "orphan");
        site.Call("billing", Adopt).AwaitLine("GRANTED");
    }

    [Fact]
    public void Calls_fail_when_the_node_or_the_gateway_ends()
    {
        using var site = new GatewaySite();
        var gateway = site.Start();
        var holder = site.Call("billing", Wait);
        holder.AwaitLine("GRANTED");
        site.Cluster.KillNode(1);
        holder.AwaitLine(Unavailable);
        Assert.Contains(Unavailable, site.Ask("billing", Read));
        site.Cluster.StartNode(1);
        site.Cluster.AwaitQuorum(1);
        holder.WriteLine(Wait);
        holder.AwaitLine("GRANTED");
        gateway.Signal("TERM");
        holder.AwaitLine(Unavailable);
        Assert.DoesNotContain("Exception", gateway.Finish());
    }

    [Fact]
    public void Connections_are_limited_and_silent_ones_lock_nobody_out()
    {
        using var site = new GatewaySite();
        foreach (var name in "abcd") site.Issue($"{name}", "read");
        site.Start();
        var served = site.Cluster[2].Run($"python3 '{Installed.Beside("crowd.py")}' 200 a b c d billing");
        Assert.Equal("32\n32\n32\n0\n32", served);
    }

    [Fact]
    public void Wrong_options_and_files_are_refused()
    {
        using var site = new GatewaySite();
        const string tcp = "ocf-grpc --listen 10.78.0.1:5417", right = $"{tcp} {Tls} --clients {Clients}";
        (string Command, string Error)[] cases =
        [
            (tcp, "TCP always has mutual TLS"),
            ($"{tcp} {Tls}", "TCP always has mutual TLS"),
            ("ocf-grpc --listen 5417", "needs an IP address and a port"),
            ($"ocf-grpc --listen socket {Tls}", "--tls-cert needs --listen ADDRESS:PORT"),
            ($"{right} --client-timeout 0", "from 5 to 3600"),
            ($"{tcp} {Tls} --clients absent", "absent: "),
            ($"cp billing.crt {Clients}/read; {right}", "billing (read) has the same certificate"),
            ($"cp billing.crt {Clients}; {right}", "belong in the folders read, use and administer"),
            ($"cp billing.key {Clients}/read/key.crt; {right}", "key.crt: it must hold one PEM certificate"),
            ($"chmod o+w {Clients}/use; {right}", "every user can change it"),
        ];
        Assert.All(cases, each => Assert.Contains(each.Error, site.Server.Run(each.Command, exitCode: 64)));
        Assert.Contains("cannot listen", site.Server.Run("ocf-grpc --listen billing.key", exitCode: 69));
    }
}
