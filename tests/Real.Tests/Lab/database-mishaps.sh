# Beginnings and steps for database-procedures.sh that the seeded DBA does not take. It builds on database-years.sh.

# The configuration is in /etc, as Patroni leaves it on Debian, and the primary stops before its standbys do.
begin_by_hand() {
    initdb=--wal-segsize=1 data=$home/15/main
    make_storage
    make_machines
    for each in $numbers; do
        own=$folder/n$each$config
        mv "$own/postgresql.conf" "$own/postgresql.base.conf"
        printf '%s\n' "include 'postgresql.base.conf'" "listen_addresses = '*'" "temp_buffers = '9MB'" > "$own/postgresql.conf"
        echo 'host replication postgres 10.78.0.0/24 trust' >> "$own/pg_hba.conf"
    done
    on 3 pg_ctlcluster 15 main start
    sql 3 'create table adopted ()'
    for each in 1 2; do
        rm -r "$folder/n$each$data"
        as_postgres "$each" "$bin/pg_basebackup" -h 10.78.0.3 -c fast -R -D "$data"
        on "$each" pg_ctlcluster 15 main start
    done
    expect 3 "select count(*) from pg_stat_replication where state = 'streaming'" 2
    on 3 pg_ctlcluster 15 main stop
    write_cluster "pgdata: $data, "
    until_done 300 all_stream
    [ "$primary" = 3 ] || fail "the primary has moved to n$primary"
    all_show temp_buffers 9MB
    start_load
}

pause_load() {
    touch "$folder/quiet"
    kill -STOP "$clients"
    expect "$primary" "select count(*) from pg_stat_activity where application_name = 'pgbench'" 0
    sleep 1
}

# No commit follows the target, and the node that restores cannot write one.
restore_while_idle() {
    pause_load
    ocf 1 database restore db "$(now)" "n$standby" --dry-run
    ocf 1 database restore db "$(now)" "n$standby"
    kill -CONT "$clients"
    await_health
    check_rows_so_far
}

timeline() { sql "$primary" 'select left(pg_walfile_name(pg_current_wal_lsn()), 8)'; }

has_left_timeline() {
    find_primary && [ "$(timeline)" != "$1" ] && answers "$primary" 'select count(*) from pg_stat_replication' 1
}

# A standby misses two promotions within one segment of a quiet database, and catches up without a new copy. The
# primaries crash, because a clean stop would complete the segment.
miss_two_failovers() {
    choose_standby
    pause_load
    copies=$(count_copies) absent=$standby
    sql "$primary" 'select pg_switch_wal()' > /dev/null
    ocf "$primary" node standby "n$absent"
    for _ in 1 2; do
        former=$(timeline)
        as_postgres "$primary" "$bin/pg_ctl" stop -s -m immediate -D "$data"
        until_done 600 has_left_timeline "$former"
        ocf "$primary" resource cleanup db
    done
    ocf "$primary" node unstandby "n$absent"
    until_done 900 all_stream
    kill -CONT "$clients"
    has_logged "$absent" 'was still writing' || fail 'the standby has not needed the open segment'
    [ "$(count_copies)" = "$copies" ] || fail 'the standby was copied'
    await_health
}

# The second restore goes to a moment after the first was ordered, when the database still took commits.
restore_twice() {
    sql "$primary" 'alter table numbers set tablespace pg_default'
    sql "$primary" 'drop tablespace space'
    rm -r "$storage/base"
    as_postgres "$primary" "$bin/pg_basebackup" -h /run/postgresql -c fast -X none -F tar -D "$storage/base"
    update "restore_backup_command=sleep 3 && tar -xf $storage/base/base.tar -C %d"
    first=$(now)
    ocf 1 database restore db "$first" --no-wait
    sql "$primary" 'create table late ()'
    since=$(date +%s.%N) && sleep 0.5 && second=$(now)
    ocf 1 database restore db "$first"
    await_health
    answers "$primary" "select to_regclass('late') is null" t || fail 'the first restore has kept a later table'
    ocf 1 database restore db "$second"
    give_up_since "$since"
    await_health
    sql "$primary" 'table late'
    check_rows_so_far
}

end_segment() {
    sql "$primary" "select pg_walfile_name(pg_switch_wal()) where pg_logical_emit_message(false, '', '') is not null"
}

# The archive fails, and the node that restores lacks a segment that waits for it on the primary.
restore_with_wal_of_another_node() {
    chmod 555 "$storage/wal"
    end_segment > /dev/null
    segment=$(end_segment)
    end=$(sql "$primary" 'select pg_current_wal_lsn()')
    expect "$standby" "select pg_last_wal_replay_lsn() > '$end'" t
    sql "$primary" checkpoint
    await_writes
    sql "$standby" checkpoint
    rm "$folder/n$standby$data/pg_wal/$segment"
    ocf 1 database restore db latest "n$standby"
    has_logged "$standby" "fetched $segment from another node" || fail "$segment has come from elsewhere"
    chmod 755 "$storage/wal"
    until_done 600 test -e "$storage/wal/$segment"
    await_health
    check_rows_so_far
}

# Since the backup the database has had a tablespace and prepared transactions, and it has neither now.
restore_through_changes() {
    sql "$primary" "alter system set max_prepared_transactions = 2"
    ocf 1 database restart db "n$primary"
    await_health
    sql "$primary" "begin; create table prepared (); prepare transaction 'once'"
    sql "$primary" "commit prepared 'once'"
    sql "$primary" 'alter system reset max_prepared_transactions'
    ocf 1 database restart db "n$primary"
    await_health
    for each in $numbers; do as_postgres "$each" mkdir $home/scratch; done
    sql "$primary" "create tablespace scratch location '$home/scratch'"
    sql "$primary" 'drop tablespace scratch'
    as_postgres "$primary" rmdir $home/scratch
    refused "creates a tablespace in $home/scratch" database restore db latest --dry-run
    as_postgres "$primary" mkdir $home/scratch
    ocf 1 database restore db latest
    await_health
    sql "$primary" 'table prepared'
    check_rows_so_far
}

# Like pgBackRest with a full queue, the command fails at first, and then reports success for what it drops.
archive_drops_wal() {
    sql "$primary" "alter system set archive_command = 'test -e $storage/drop'"
    sql "$primary" 'select pg_reload_conf()' > /dev/null
    end_segment > /dev/null
    expect "$primary" "select last_failed_time > greatest(last_archived_time, now() - interval '2 s')
        from pg_stat_archiver" t
    segment=$(sql "$primary" 'select last_failed_wal from pg_stat_archiver')
    cp "$folder/n$primary$data/pg_wal/$segment" "$folder/dropped"
    touch "$storage/drop"
    end_segment > /dev/null
    await_status 1 "the archive lacks $segment"
    sql "$primary" 'alter system reset archive_command'
    sql "$primary" 'select pg_reload_conf()' > /dev/null
    install -o postgres "$folder/dropped" "$storage/wal/$segment"
    until_done 900 lacks 1 'the archive lacks'
}

# All machines are installed anew. Their empty database must leave the archive alone, also across a switchover.
restore_into_new_cluster() {
    pause_load
    last=$(end_segment)
    until_done 300 test -e "$storage/wal/$last"
    ocf 1 config show > "$folder/next.yaml"
    for each in $numbers; do lose_power "$each"; done
    mv "$folder/next.yaml" "$folder/cluster.yaml"
    for each in $numbers; do
        rm -r "$folder/n$each/data" "$folder/n$each$home"/15/* "$folder/n$each$home"/space/*
        sed -i /_wal_size/d "$folder/n$each$config/postgresql.base.conf"
    done
    cksum "$storage"/wal/* > "$folder/archived"
    until_done 600 all_stream
    await_status 1 'the archive has .* of another database'
    switch_over
    until_done 300 all_stream
    await_status 1 'the archive has .* of another database'
    cksum "$storage"/wal/* | cmp - "$folder/archived" || fail 'the empty database has written to the archive'

    chmod 0 "$storage/wal/$last"
    refused "$last cannot be fetched" database restore db latest
    chmod 600 "$storage/wal/$last"
    history=$(printf %.8s "$last").history
    mv "$storage/wal/$history" "$storage"
    refused "lacks $history" database restore db latest
    mv "$storage/$history" "$storage/wal"
    refused 'no copy shows whether commits are missing' database restore db "$(now)"
    ocf 1 database restore db latest
    kill -CONT "$clients"
    await_health
    cksum "$storage"/wal/* | grep -cxFf "$folder/archived" | grep -qx "$(wc -l < "$folder/archived")" ||
        fail 'a file of the archive has changed'
}

# The tablespace of each node is on a disk of its own.
begin_on_small_disks() {
    initdb=--wal-segsize=1 data=$home/15/main
    make_storage
    for each in $numbers; do
        mkdir -p "$folder/n$each$home/small"
        mount -t tmpfs -o "size=64m,mode=700,uid=$(id -u postgres)" tmpfs "$folder/n$each$home/small"
    done
    make_machines
    write_cluster ''
    until_done 300 all_stream
    start_load
    sql "$primary" "create tablespace small location '$home/small'"
}

refuse_settings() {
    refused 'mistyped.pem' resource update db "settings=$(printf "ssl = on\nssl_cert_file = 'mistyped.pem'")"
    refused 'MB of shared memory' resource update db 'settings=shared_buffers = 7TB'
    refused 'archive_library.*no_such' resource update db "settings=archive_library = 'no_such'"
    refused 'a standby cannot stream' resource update db 'settings=max_wal_senders = 0'
    refused 'each standby needs a slot' resource update db 'settings=max_replication_slots = 1'
    refused 'hba_file' resource update db "settings=hba_file = '/no/such/rules'"
    refused 'log_filename' resource update db "settings=$(printf "logging_collector = on\nlog_filename = '%%Y/log'")"
    refused 'TCP/IP' resource update db "settings=listen_addresses = '10.78.0.77'"
    refused 'log_directory' resource update db "settings=$(printf "logging_collector = on\nlog_directory = '/no/log'")"
}

fill() { on "$1" sh -c "cat /dev/zero > $home/small/filler" || :; }

# The primary stays while no standby has room, and moves once one has.
fill_the_disk() {
    full=$primary
    for each in $numbers; do fill "$each"; done
    await_status 1 "primary's disk full"
    code=0 && is_ok || code=$?
    [ $code = 2 ] || fail "a full disk is not critical: $(cat "$folder/health")"
    answers "$full" 'select pg_is_in_recovery()' f || fail 'the primary has moved to a full disk'
    on "$standby" rm $home/small/filler
    expect "$standby" 'select pg_is_in_recovery()' f
    for each in $numbers; do on "$each" rm -f $home/small/filler; done
}

# With asynchronous replication only the node that made the upgrade is sure to have all the old data.
undo_without_the_upgrader() {
    next=$("$newest/postgres" --version | major)
    update replication=async
    sleep 2
    ocf 1 database upgrade db "$next" "bindir=$newest" "pgdata=$home/$next/main"
    upgrader=$primary bin=$newest data=$home/$next/main
    await_writes
    ocf 1 node standby "n$upgrader"
    await_writes
    until_done 300 find_primary
    refused "on n$upgrader is sure to have all" database undo-upgrade db
    await_writes
    ocf 1 node unstandby "n$upgrader"
    update replication=sync
    await_health
    check_rows_so_far
}

# The old data goes back to a snapshot while the upgrading machine is off. The files are overwritten in place, so the
# copy keeps its id, and only its missing WAL shows the rollback.
upgrade_of_a_snapshot() {
    next=$("$newest/postgres" --version | major)
    victim=$primary old_data=$data
    on "$victim" pkill -STOP -x postgres
    cp -a "$folder/n$victim$old_data" "$folder/snapshot"
    on "$victim" pkill -CONT -x postgres
    await_writes
    pause_load
    sleep 3

    data=$home/$next/main
    ocf "$standby" database upgrade db "$next" "bindir=$newest" "pgdata=$data" > "$folder/upgrade" 2>&1 &
    command=$!
    until_done 900 has_logged "$victim" 'ocf: begin the upgrade' 2> /dev/null
    lose_power "$victim"
    data=$old_data
    find "$folder/n$victim$data/pg_wal" -type f -delete
    cp -a "$folder/snapshot/." "$folder/n$victim$data"
    await_status "$standby" "OFFLINE.*n$victim"
    switch_on "$victim"
    until_done 900 has_logged "$victim" 'counts as another copy'

    # If the primary was the last copy to stop, nothing proves that the standbys have every write.
    until_done 300 shows "$standby" 'primary, running\|force-promote'
    find_primary || ocf "$standby" resource force-promote db "n$standby"
    ! wait "$command" || fail "the upgrade has not failed: $(cat "$folder/upgrade")"
    grep 'gone back in time' "$folder/upgrade" || fail "the rollback is not named: $(cat "$folder/upgrade")"
    kill -CONT "$clients"
    await_health
    check_rows_so_far
}
