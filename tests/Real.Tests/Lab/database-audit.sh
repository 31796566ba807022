# The checks with which a series on the database of database-site.sh ends.

stop_jobs() {
    for job in $job_names; do until_done 600 grep -sqx "$job" "$folder/jobs-done"; done
    kill -TERM "-$jobs"
    expect "$primary" "select count(*) from pg_stat_activity where application_name = 'job'" 0
    for name in $(sql "$primary" 'select gid from pg_prepared_xacts'); do sql "$primary" "commit prepared '$name'"; done
}

check_transactions() {
    answers "$primary" 'select sum(delta) = all (array[(select sum(abalance) from pgbench_accounts),
        (select sum(tbalance) from pgbench_tellers), (select sum(bbalance) from pgbench_branches)])
        from pgbench_history' t || fail 'the balances differ from the history'
    answers "$primary" 'select count(*) from (select from batches group by batch having count(*) <> 100) torn' 0 ||
        fail 'a batch is committed in part'
}

# Roles, schemas and rows. Each dump has a random key in its line "\restrict".
dump() {
    as_postgres "$1" "$bin/pg_dumpall" -h /run/postgresql > "$folder/storage/dump" || fail "n$1 cannot be dumped"
    grep -v '^\\\(un\)\?restrict' "$folder/storage/dump" | LC_ALL=C sort | cksum
}

check_copy() {
    as_postgres "$1" "$bin/pg_amcheck" -h /run/postgresql --heapallindexed postgres || fail "n$1 is corrupt"
    [ "$(dump "$1")" = "$contents" ] || fail "n$1 differs from the primary"
}

# A spare machine gets the first backup and the operator's configuration, and replays the archive through all timelines.
restore_from_archive() {
    last=$(switch_wal 1)
    await_archive "$last"
    make_disk "$folder/n9$home"
    install -d -o postgres "$folder/n9/var/log/postgresql"
    cp -a "$folder/storage/first/etc" "$folder/n9"
    touch "$folder/n9/spare"
    switch_on 9
    restore_backup first 9
    as_postgres 9 touch "$data/recovery.signal"
    add_settings 9 'archive_mode = off' "restore_command = 'cp $archive/%f %p'" \
        "recovery_target_timeline = $((0x${last%????????????????}))"
    as_postgres 9 "$bin/pg_ctl" start --timeout 300 -D "$config" >> "$folder/nodes/n9" ||
        fail 'the backup does not start'
    until_done 1500 answers 9 'select pg_is_in_recovery()' f
}

audit() {
    await_health
    stop_jobs
    check_rows
    check_transactions
    answers "$primary" 'select bool_and(ssl) from pg_stat_replication join pg_stat_ssl using (pid)' t ||
        fail 'a stream is not encrypted'
    contents=$(dump "$primary") end=$(sql "$primary" 'select pg_current_wal_flush_lsn()')
    for each in $numbers; do
        [ "$(readlink "$folder/n$each$data/pg_wal")" = $home/wal/pg ] || fail "the WAL of n$each has left its disk"
        [ "$each" = "$primary" ] || expect "$each" "select pg_last_wal_replay_lsn() >= '$end'" t
        check_copy "$each"
    done
    restore_from_archive
    check_copy 9
    say "the copies and a restore from the archive are intact and equal, after" \
        "$(sql 9 'select count(*) from pgbench_history') transactions of pgbench"
}
