using System.Globalization;
using Ocf.Kernel;
using Ocf.Lab;

namespace Ocf.Tests;

/// <summary>
/// <c>ocf:ocf:postgresql</c> on real nodes under writing clients. Each script ends by checking that all copies stream
/// and have every acknowledged row.
/// </summary>
[Slow(BeginsFirst = true)]
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents, Need.Databases, Need.Python)]
public sealed class PostgreSqlAgentTests(ITestOutputHelper output)
{
    public static TheoryData<string> Versions => ["debian", "newest"];

    private static string Debians => Directory.GetDirectories("/usr/lib/postgresql").Max() + "/bin";

    private static string Seed =>
        $"{ushort.Parse(Environment.GetEnvironmentVariable("OCF_FAULT_SEED") ?? "1", CultureInfo.InvariantCulture)}";

    [Fact]
    public Task A_database_is_adopted_and_its_former_primary_rewound() =>
        RunAsync("database-cases.sh", 2, "adoption", Debians);

    [Fact, ReleaseOnly]
    public Task The_copies_recover_from_the_mishaps_of_operation() =>
        RunAsync("database-cases.sh", 3, "mishaps", ProgramsOf("newest"));

    [Fact, Needs(Need.Services, Need.LoopDevices)]
    public Task A_blackout_during_a_batch_job_and_an_unmounted_tablespace_lose_no_row() => RunAsync(
        "database-incidents.sh", 2, "3", Debians, "check_rows", "blackout_during_batch", "tablespace_is_not_mounted");

    [Theory, ReleaseOnly, MemberData(nameof(Versions)), Needs(Need.Services, Need.LoopDevices)]
    public Task Progress_needs_no_session_reload_or_replay(string version) => RunIncidentsAsync(
        3, ProgramsOf(version), "blackout_during_batch", "restart_during_batch", "catalog_is_locked",
        "setting_has_typo", "replay_is_stuck");

    [Theory, ReleaseOnly, MemberData(nameof(Versions)), Needs(Need.Services, Need.LoopDevices)]
    public Task A_copy_counts_only_while_it_is_whole(string version) => RunIncidentsAsync(
        3, ProgramsOf(version), "tablespace_is_not_mounted", "backup_is_restored_in_place", "recovery_target_is_left");

    [Theory, ReleaseOnly, MemberData(nameof(Versions)), Needs(Need.Services, Need.LoopDevices)]
    public Task A_repair_succeeds_and_destroys_nothing(string version) => RunIncidentsAsync(
        2, ProgramsOf(version), "key_is_read_only", "strict_pair_is_crowded", "archiver_fails",
        "operator_leaves_files", "tablespace_has_lost_and_found", "tablespace_exceeds_data_disk");

    [Theory, ReleaseOnly, MemberData(nameof(Versions)), Needs(Need.Services, Need.LoopDevices)]
    public Task Health_is_what_a_client_would_see(string version) => RunIncidentsAsync(
        3, ProgramsOf(version), "commits_are_weak", "listen_address_is_wrong", "archiver_outlasts_demotion",
        "wal_disk_hangs", "parameters_are_mistyped");

    [Theory, ReleaseOnly, Needs(Need.History)]
    [InlineData(4, "restarts"), InlineData(4, "maintenance"), InlineData(5, "restarts"), InlineData(5, "maintenance")]
    public async Task A_database_of_an_earlier_release_is_upgraded_without_a_new_copy(int level, string way)
    {
        var release = EarlierRelease.Of(level);
        Assert.Null(await release.BuildAsync());
        using var folder = new TemporaryFolder();
        output.WriteLine(await ScriptedLab.RunAsync(
            Beside.Me("database-upgrade.sh"), release.Program, folder.Path, 3, way, ProgramsOf("debian"),
            OcfProgram.Tested, $"{ProtocolLevel.Newest}"));
    }

    [Fact]
    public Task A_restart_begins_an_archive_from_which_a_dropped_table_is_restored() =>
        RunProceduresAsync("", "begin_empty", "archive_by_commands", "restore_after_drop");

    [Fact, ReleaseOnly, Needs(Need.Patroni)]
    public Task A_database_from_patroni_goes_through_its_years_and_loses_no_row() => RunProceduresAsync(
        ProgramsOf("newest"), "begin_with_patroni", "change_settings", "lower_a_limit", "fail_over",
        "harden_replication", "begin_archive", "copy_from_backup", "catch_up_from_archive", "restore_after_drop",
        "restore_in_vain", "restore_behind_a_backup", "upgrade",
        "archiving_fails", "archive_by_commands", "copy_from_backup", "restore_after_drop", "fail_over_under_consumer");

    [Fact, ReleaseOnly]
    public Task Servers_that_ran_by_hand_are_adopted_and_a_lost_database_returns_from_its_archive() =>
        RunProceduresAsync(
            "", "begin_by_hand", "archive_by_commands", "restore_while_idle", "restore_with_wal_of_another_node",
            "restore_into_new_cluster", "restore_twice", "restore_with_wal_of_another_node", "restore_through_changes",
            "miss_two_failovers", "archive_drops_wal");

    [Fact, ReleaseOnly]
    public Task A_full_disk_and_a_lost_node_leave_the_database_in_service() => RunProceduresAsync(
        ProgramsOf("newest"), "begin_on_small_disks", "refuse_settings", "fill_the_disk", "undo_without_the_upgrader");

    [Fact, ReleaseOnly]
    public Task Data_that_goes_back_to_a_snapshot_during_an_upgrade_loses_no_row() =>
        RunProceduresAsync(ProgramsOf("newest"), "begin_by_hand", "upgrade_of_a_snapshot");

    /// <summary><c>OCF_FAILOVERS</c> sets the number of steps, and <c>OCF_FAULT_SEED</c> their order.</summary>
    [Theory, ReleaseOnly]
    [InlineData(3, "pgbackrest"), InlineData(3, "commands"), InlineData(2, "pgbackrest"), InlineData(2, "commands")]
    public Task A_seeded_dba_finds_exactly_the_acknowledged_rows_after_each_step(int nodes, string tool) => RunAsync(
        "database-dba.sh", ScriptedLab.Failovers(40), $"{nodes}", Debians, ProgramsOf("newest"), tool, Seed);

    /// <summary><c>OCF_FAILOVERS</c> sets the number of faults, and <c>OCF_FAULT_SEED</c> their order.</summary>
    [Theory, ReleaseOnly, Needs(Need.Services, Need.LoopDevices)]
    [InlineData(3, "debian")]
    [InlineData(2, "newest")]
    public Task Faults_in_a_row_need_no_operator_and_lose_no_row(int nodes, string version) => RunAsync(
        "database-faults.sh", ScriptedLab.Failovers(50), $"{nodes}", ProgramsOf(version), Seed);

    /// <summary><c>OCF_POSTGRESQL</c> is debian, newest, or a folder of programs.</summary>
    private static string ProgramsOf(string usual)
    {
        var version = Environment.GetEnvironmentVariable("OCF_POSTGRESQL") ?? usual;
        if (version != "newest") return version == "debian" ? Debians : version;
        TestMachine.Require(Need.NewestPostgreSql);
        return TestMachine.NewestPostgreSql;
    }

    private Task RunProceduresAsync(string newest, params string[] steps) =>
        RunAsync("database-procedures.sh", steps.Length, [Debians, newest, .. steps]);

    private Task RunIncidentsAsync(int nodes, string programs, params string[] incidents) =>
        RunAsync("database-incidents.sh", incidents.Length, [$"{nodes}", programs, "audit", .. incidents]);

    private async Task RunAsync(string script, int count, params string[] more)
    {
        using var folder = new TemporaryFolder();
        output.WriteLine(await ScriptedLab.RunAsync(Beside.Me(script), OcfProgram.Tested, folder.Path, count, more));
    }
}
