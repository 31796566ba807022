# What applications and operators do to the database of database-site.sh, mostly followed by a failover. The functions
# of the list are called as those of database-failures.sh are.

slips='blackout_during_batch restart_during_batch catalog_is_locked connections_are_full setting_has_typo
    replay_is_stuck tablespace_is_not_mounted backup_is_restored_in_place recovery_target_is_left archiver_fails
    archiver_hangs wal_disk_hangs listen_address_is_wrong commits_are_weak parameters_are_mistyped
    operator_leaves_files tablespace_has_lost_and_found'

# A status costs more than a query, hence the pauses.
names() { shows "$primary" "$1" || ! sleep 2; }

is_silent_on() { ocf "$primary" status > "$folder/status" && ! grep -q "$1" "$folder/status" || ! sleep 2; }

await_warning() {
    until_done 40 names "$1"
    ! ocf "$primary" status -o oneline > /dev/null || fail "the verdict is OK in spite of: $1"
}

await_all_clear() { await_health; until_done 40 is_silent_on "$1"; }

# Runs a command while that copy is stopped.
restart_standby() {
    ocf "$standby" node standby "n$standby"
    "$@"
    ocf "$standby" node unstandby "n$standby" --no-wait
}

# Leaves a transaction open on the primary after these statements.
hold_open() {
    as_postgres "$primary" "$bin/psql" -h /run/postgresql -Xq -c "begin; $1" -c 'set application_name = held' \
        -c "\\! touch $folder/storage/held" -c 'select pg_sleep(600)' > /dev/null &
    until_done 600 rm "$folder/storage/held" 2> /dev/null
}

end_sessions() {
    expect "$primary" "select count(pg_terminate_backend(pid)) from pg_stat_activity where application_name = '$1'" 0
}

# Each copy would start from a checkpoint with over 64 open subtransactions, and as a standby then admits no session.
begin_batch() {
    hold_open 'call batch(); checkpoint'
    await_replay
    for each in $numbers; do sql "$each" checkpoint; done
}

await_replay() {
    end=$(sql "$primary" 'select pg_current_wal_flush_lsn()')
    expect "$primary" "select bool_and(replay_lsn >= '$end') from pg_stat_replication" t
}

blackout_during_batch() { begin_batch; blackout; }

restart_during_batch() {
    begin_batch
    before=$(sql "$primary" 'select now()')
    restart_standby
    expect "$primary" "select state from pg_stat_replication
        where client_addr = '10.78.0.$standby' and backend_start > '$before'" streaming
    end_sessions held
    sql "$primary" checkpoint
}

login_hangs() { as_postgres "$standby" timeout 2 "$bin/psql" -h /run/postgresql -Xc ''; [ $? = 124 ]; }

# The standbys keep the lock until one is promoted, and no login succeeds meanwhile.
catalog_is_locked() {
    hold_open 'lock pg_authid; reindex table pg_authid; select pg_switch_wal()'
    until_done 300 login_hangs
    primary_loses_power
}

# Clients with this statement take each connection that is or becomes free, until the former primary streams again.
rewind_among_crowd() {
    for client in $(seq 600); do
        PGPASSWORD=secret "$bin/psql" -Xc "$1" \
            "host=10.78.0.$primary user=writer dbname=postgres sslmode=disable application_name=crowd" &
        [ "$client" -lt 22 ] || sleep 0.5
    done > /dev/null 2>&1 &
    crowd=$!
    await_warning 'connections'
    until_done 300 all_stream
    kill "$crowd"
    end_sessions crowd
}

connections_are_full() {
    diverge
    await_writes
    find_primary
    rewind_among_crowd 'select pg_sleep(600)'
}

# The server ignores each reload from now on, and would not start.
setting_has_typo() {
    add_settings "$standby" 'work_men = 8MB'
    sql "$standby" 'select pg_reload_conf()' > /dev/null
    await_warning "n$standby.*work_men"
    primary_loses_power
    remove_setting "$standby" work_men
    await_all_clear work_men
}

is_unstuck_or_named() { ! on "$standby" pgrep --runstates T -x postgres > /dev/null || names "n$standby.*replay"; }

# The standby goes on acknowledging WAL, which the next primary needs.
replay_is_stuck() {
    on "$standby" pkill -STOP -f '^postgres: .*startup'
    await_writes
    primary_loses_power
    find_primary
    until_done 40 is_unstuck_or_named
    on "$standby" pkill -CONT -x postgres || :
}

# Loses the primary where no copy may be fit to serve, so that no write can be awaited.
allow_election() {
    lose_power "$primary"
    until_done 300 shows "$standby" "OFFLINE.*n$primary"
    sleep 4
}

# PostgreSQL would make the folder anew, replay into empty files, and acknowledge. A pair needs its primary back.
tablespace_is_not_mounted() {
    restart_standby on "$standby" umount $home/space
    await_warning "n$standby.*$home/space.*mount"
    expect "$primary" "select current_setting('synchronous_standby_names') !~ 'ocf_$((standby - 1))_'" t
    await_writes
    allow_election
    ! answers "$standby" 'select pg_is_in_recovery()' f || fail "n$standby is promoted"
    [ "$nodes" != 2 ] || switch_on "$primary"
    await_writes
    on "$standby" mount --bind "$folder/n$standby$home/space" $home/space
}

# The standby still streams, and in a pair it has to be promoted. It then serves nobody until the slip is undone.
listen_address_is_wrong() {
    restart_standby add_settings "$standby" "listen_addresses = '127.0.0.1'"
    await_warning "n$standby.*listen_addresses"
    expect "$standby" 'select status from pg_stat_wal_receiver' streaming
    expect "$primary" "select bool_or(sync_state = 'quorum') from pg_stat_replication" t
    await_writes
    sleep 1
    allow_election
    until_done 300 shows "$standby" "n$standby.*listen_addresses"
    restart_standby remove_setting "$standby" listen_addresses
    await_writes
}

each_standby() { for each in $numbers; do [ "$each" = "$primary" ] || ocf "$primary" node "$1" "n$each"; done; }

# The restored copy is the only one that runs, and must not pass for the last primary.
backup_is_restored_in_place() {
    # Otherwise the primary may commit alone while the standbys stop, and the restore would erase the only copy of that.
    ocf "$primary" resource update db replication=strict
    take_backup recent
    await_writes
    ocf "$primary" resource disable db
    each_standby standby
    # The restore deletes this WAL, and no agent could close that hole in the archive.
    as_postgres "$primary" find $home/wal/pg/archive_status -name '*.ready' -printf '%f\n' | while read -r mark; do
        as_postgres "$primary" "$folder/archiver" "$home/wal/pg/${mark%.ready}" "${mark%.ready}"
    done
    restore_backup recent "$primary"
    ocf "$primary" resource enable db --no-wait
    await_warning "force-promote db n$primary"
    ! answers "$primary" 'select pg_is_in_recovery()' f || fail 'the backup is promoted'
    each_standby unstandby
    await_health
    ocf "$primary" resource update db replication=sync
}

# A primary ignores it, but a standby would stop short of what it has acknowledged. Nobody removes the line.
recovery_target_is_left() {
    for each in $numbers; do add_settings "$each" "recovery_target_time = '2020-01-01 00:00:00+00'"; done
    blackout
    choose_standby
    switch_wal 3 > /dev/null
    await_writes
    primary_loses_power
}

# Only the former primary knows that these segments wait for the archive, and a rewind would delete them.
archiver_fails() {
    touch "$folder/archive-fails"
    due=$(switch_wal 3)
    await_replay
    diverge
    rm "$folder/archive-fails"
    await_writes
    await_health
    # shellcheck disable=SC2086
    await_archive $due
}

# A server that shuts down waits for its archiver, though the standbys have all WAL by then.
archiver_hangs() {
    touch "$folder/archive-hangs"
    due=$(switch_wal 1)
    until_done 50 ocf "$primary" resource switchover db "n$standby" --no-wait
    expect "$standby" 'select pg_is_in_recovery()' f
    await_writes
    rm "$folder/archive-hangs"
    await_archive "$due"
}

thaw() { fsfreeze --unfreeze "$folder/n$primary$home/wal" 2> /dev/null || :; }

# A process that waits for a frozen disk survives even SIGKILL, so the disk of a fenced machine is thawed.
is_replaced() {
    is_alive "$power" || thaw
    for each in $numbers; do
        [ "$each" = "$primary" ] || ! answers "$each" 'select pg_is_in_recovery()' f || return 0
    done
    ! sleep 1
}

# The server answers queries, but no commit returns.
wal_disk_hangs() (
    read -r power _ < "$folder/n$primary/power"
    trap thaw EXIT
    trap 'exit 1' HUP INT TERM
    fsfreeze --freeze "$folder/n$primary$home/wal"
    until_done 150 is_replaced
    await_writes
)

# No client writes to this database, because its commits may be lost.
commits_are_weak() {
    sql "$primary" 'alter database template1 set synchronous_commit = local'
    await_warning 'synchronous_commit.*template1'
    primary_loses_power
    find_primary
    await_warning 'synchronous_commit.*template1'
    sql "$primary" 'alter database template1 reset synchronous_commit'
    await_all_clear synchronous_commit
}

# Either change would stop all copies, and start none.
parameters_are_mistyped() {
    before=$(sql "$primary" 'select pg_postmaster_start_time()')
    for change in user=postgress "pgdata=$home/$version/mian"; do
        ! ocf "$primary" resource update db "$change" > "$folder/refusal" 2>&1 || fail "$change is accepted"
        grep -qF "${change#*=}" "$folder/refusal" || fail "$change is not named in: $(cat "$folder/refusal")"
    done
    await_writes
    answers "$primary" 'select pg_postmaster_start_time()' "$before" || fail 'the primary was restarted'
    primary_loses_power
}

# The standby is off, misses more than slot_size, and is copied anew.
outrun_standby() {
    copies=$(count_copies)
    await_writes
    await_archive "$(switch_wal 70 | tail -n 1)"
    sql "$primary" checkpoint
    await_health
    [ "$(count_copies)" -gt "$copies" ] || fail "n$standby was not copied"
}

# Some of the folders look like PostgreSQL's own. The files may be set aside.
operator_leaves_files() {
    mine=mine-$(date +%s)
    set -- $home/wal/pg/archive $home/space/dumps "$data/pg_log" "$data/pg_dumps" "$data/log"
    for place; do as_postgres "$standby" install -D -m 600 /dev/null "$place/$mine-${place##*/}"; done
    lose_power "$standby"
    outrun_standby
    until_done 300 test ! -e "$folder/n$standby$data.ocf/outdated"
    for place; do
        find "$folder/n$standby$home" -name "$mine-${place##*/}" | grep -q . || fail "the file in $place is deleted"
    done
}

# As the root of an ext4 disk has. It rules out pg_rewind, so it is removed again for the faults that need a rewind.
tablespace_has_lost_and_found() {
    for each in $numbers; do mkdir -m 700 "$folder/n$each$home/space/lost+found"; done
    diverge
    await_writes
    await_health
    for each in $numbers; do rmdir "$folder/n$each$home/space/lost+found"; done
}
