using Ocf.PostgreSql;

namespace Ocf.Tests;

public sealed class ReplicationLoginTests
{
    [Fact]
    public void The_operators_rules_stay_and_those_of_a_removed_node_go()
    {
        var before = ReplicationLogin.AddHbaRules("# mine\nhost all eve all reject", new(["OCF_NODES=1,b,10.0.0.2"]));
        var now = new CopyContext(["OCF_NODES=0,a,10.0.0.1,fd00::1", "OCF_RESKEY_clients=10.1.0.0/16"]);
        var after = ReplicationLogin.AddHbaRules(before, now);
        Assert.Equal("""
            local postgres "postgres" peer # by Ocf
            host replication,postgres ocf_replicator 10.0.0.1/32 scram-sha-256 # by Ocf
            host replication,postgres ocf_replicator fd00::1/128 scram-sha-256 # by Ocf
            host replication,all ocf_replicator all reject # by Ocf
            # mine
            host all eve all reject
            host all all 10.1.0.0/16 scram-sha-256 # by Ocf

            """, after);
        Assert.Equal(after, ReplicationLogin.AddHbaRules(after, now));
    }
}
