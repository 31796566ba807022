# What happens to a database over the years, as docs/operate describes it. It builds on database-machines.sh. Each
# procedure loses the power of a machine in its middle.

storage=$folder/storage
app='host=10.78.0.1,10.78.0.2,10.78.0.3 user=writer password=secret dbname=postgres target_session_attrs=read-write'
app="$app connect_timeout=2 gssencmode=disable tcp_user_timeout=3000 keepalives_idle=1 keepalives_interval=1"

update() { ocf "$primary" resource update db "$@" > /dev/null; }

# refused WORDS ARGUMENT...: of ocf.
refused() {
    words=$1
    shift
    ! ocf "$primary" "$@" > "$folder/refusal" 2>&1 && grep -- "$words" "$folder/refusal" ||
        fail "$* is not refused with '$words': $(cat "$folder/refusal")"
}

await_status() { until_done 900 shows "$1" "$2"; }

lacks() { ! shows "$@"; }

major() { sed 's/[^)]*) \([0-9]*\).*/\1/'; }

is_ok() { ocf "$primary" status -o oneline > "$folder/health"; }

times_logged() { log_of "$1" | grep -c "$2" || :; }

has_logged_more() { [ "$(times_logged "$1" "$2")" -gt "$3" ]; }

# cut_off_at NUMBER WORDS ARGUMENT...: that machine loses its power once this command of ocf has it log the words.
cut_off_at() {
    victim=$1 words=$2 witness=$(($1 % 3 + 1))
    shift 2
    before=$(times_logged "$victim" "$words")
    ocf "$witness" "$@" > "$folder/interrupted" 2>&1 &
    command=$!
    until_done 900 has_logged_more "$victim" "$words" "$before"
    lose_power "$victim"
    say "n$victim has lost its power"
    await_status "$witness" "OFFLINE.*n$victim"
    switch_on "$victim"
    wait "$command" || fail "$* has failed: $(cat "$folder/interrupted")"
    cat "$folder/interrupted"
}

# The rows that were acknowledged from that time until now are given up.
give_up_since() { echo "$1 $(date +%s.%N)" >> "$folder/given-up"; }

start_load() {
    start_clients
    for each in $numbers; do as_postgres "$each" mkdir $home/space; done
    sql "$primary" "create tablespace space location '$home/space'"
    sql "$primary" 'alter table numbers set tablespace space'
    as_postgres "$primary" "$bin/pgbench" -h /run/postgresql --initialize --quiet
    sql "$primary" 'grant all on all tables in schema public to writer'
    : > "$folder/given-up"
    while [ ! -e "$folder/quiet" ]; do "$bin/pgbench" -n -R 10 -T 3 "$app" || sleep 0.5; done > /dev/null 2>&1 &
}

make_storage() {
    install -d -o postgres "$storage" "$storage/wal"
    cat > "$folder/pgbackrest.conf" << END
[global]
repo1-path=$storage/repository
log-path=/var/log/postgresql
lock-path=/run/postgresql
compress-type=lz4
start-fast=y

[main]
pg1-path=$data
pg1-socket-path=/run/postgresql
END
    [ ! -e /etc/pgbackrest.conf ] || mount --bind "$folder/pgbackrest.conf" /etc/pgbackrest.conf
}

begin_empty() {
    initdb=--wal-segsize=1
    data=$home/15/main
    make_storage
    make_machines
    write_cluster "slot_size: 16MB, waldir: $home/wal, "
    until_done 300 all_stream
    for each in $numbers; do
        [ "$(readlink "$folder/n$each$data/pg_wal")" = $home/wal ] || fail "the WAL of n$each is elsewhere"
    done
    start_load
}

start_patroni() {
    own=http://10.78.0.$1
    cat > "$folder/n$1/patroni.yaml" << END
scope: years
name: n$1
restapi: {listen: "10.78.0.$1:8008", connect_address: "10.78.0.$1:8008"}
etcd: {hosts: "10.78.0.$1:2379", use_proxies: true}
watchdog: {mode: "off"}
bootstrap:
  dcs: {synchronous_mode: true, loop_wait: 2, postgresql: {use_pg_rewind: true, parameters: {shared_buffers: 16MB}}}
  initdb: [{locale: C.UTF-8}, {wal-segsize: "1"}]
postgresql:
  listen: "10.78.0.$1:5432"
  connect_address: 10.78.0.$1:5432
  bin_dir: $bin
  data_dir: $data
  use_unix_socket: true
  pgpass: $home/pgpass
  parameters: {unix_socket_directories: /run/postgresql}
  pg_hba: [local all all peer, local replication all trust, "host all,replication all all scram-sha-256"]
  authentication: {superuser: {username: postgres, password: secret}, replication: {username: replicator, password: secret}}
END
    on "$1" etcd --name "n$1" --data-dir /run/node/etcd --listen-peer-urls "$own:2380" \
        --initial-advertise-peer-urls "$own:2380" --listen-client-urls "$own:2379" --advertise-client-urls "$own:2379" \
        --enable-v2 --initial-cluster n1=http://10.78.0.1:2380,n2=http://10.78.0.2:2380,n3=http://10.78.0.3:2380 &
    as_postgres "$1" env --chdir=/ sh -c 'exec patroni /run/node/patroni.yaml > /var/log/postgresql/patroni 2>&1' &
}

patronictl() { on 1 patronictl -c /run/node/patroni.yaml "$@"; }

streams_under_patroni() { find_primary && answers "$primary" 'select count(*) from pg_stat_replication' 2; }

has_no_patroni() { ! on "$1" pgrep -f bin/patroni > /dev/null; }

start_load_balancer() {
    {
        printf '%s\n' defaults 'timeout connect 4s' 'timeout client 1m' 'timeout server 1m' \
            'default-server inter 500ms fall 2 rise 1' 'listen primary' 'bind 127.0.0.1:5000' \
            'option httpchk OPTIONS /primary' "server present 10.78.0.$primary:5432 backup"
        for each in $numbers; do
            echo "server n$each-patroni 10.78.0.$each:5432 check port 8008"
            echo "server n$each 10.78.0.$each:5432 check port 9664"
        done
    } > "$folder/haproxy.cfg"
    haproxy -db -f "$folder/haproxy.cfg" > "$folder/nodes/haproxy" 2>&1 &
    balancer=$!
    until_done 100 is_balanced
}

is_balanced() {
    [ "$("$bin/psql" -XAt 'host=127.0.0.1 port=5000 user=writer password=secret dbname=postgres gssencmode=disable' \
        -c 'select pg_is_in_recovery()' 2> /dev/null)" = f ]
}

# By docs/operate/from-patroni.md.
begin_with_patroni() {
    data=$home/15/patroni
    make_storage
    make_machines
    data=$home/15/patroni config=$home/15/patroni
    for each in $numbers; do start_patroni "$each"; done
    until_done 900 streams_under_patroni
    start_load
    sql "$primary" 'create unlogged table cache as select 42 answer'
    patronictl list
    start_load_balancer
    patronictl pause --wait
    for each in $numbers; do on "$each" pkill -f bin/patroni; done
    for each in $numbers; do until_done 600 has_no_patroni "$each" && on "$each" pkill -x etcd; done
    former=$primary
    until_done 100 grep -q 'n[123]-patroni is DOWN.* 0 active and 1 backup' "$folder/nodes/haproxy"
    is_balanced || fail 'the load balancer has no backend without Patroni'
    write_cluster "pgdata: $data, slot_size: 16MB, settings: \"listen_addresses = '*'\", "
    await_status 1 'primary, running'
    await_health
    [ "$primary" = "$former" ] || fail 'the primary has moved'
    answers "$primary" 'table cache' 42 || fail 'the unlogged table is empty'
    for each in $numbers; do
        sql "$each" "select pg_drop_replication_slot(slot_name) from pg_replication_slots
            where slot_type = 'physical' and not active and slot_name !~ '^ocf_'" > /dev/null
    done
    [ "$(count_copies)" = 0 ] || fail 'a standby was copied'
    is_balanced || fail 'the load balancer has no backend without the monitor'
    on "$primary" "$program" monitor --socket /run/node/socket --listen "10.78.0.$primary:9664" --insecure \
        > "$folder/nodes/monitor" 2>&1 &
    until_done 300 grep -q "primary/n$primary is UP" "$folder/nodes/haproxy"
    is_balanced || fail 'the load balancer has no backend in the end'
    kill "$balancer"
    until_done 300 is_ok
}

set_all() { update "settings=$(printf '%s\n' "listen_addresses = '*'" 'shared_buffers = 16MB' 'wal_keep_size = 0' "$@")"; }

all_show() { for each in $numbers; do expect "$each" "show $1" "$2"; done; }

change_settings() {
    refused 'work_men.* line 2' resource update db "settings=$(printf 'jit = off\nwork_men = 8MB')"
    refused 'no_such_library' resource update db 'settings=shared_preload_libraries = no_such_library'
    refused 'sets fsync itself' resource update db 'settings=fsync = off'
    refused "line 1 of 'pg_hba'" resource update db 'pg_hba=host all all 10.78.0.0/24 scram'
    update 'pg_hba=host all admin all reject'
    set_all 'work_mem = 8MB' 'max_connections = 120'
    for each in $numbers; do
        answers "$each" 'show work_mem' 8MB || fail "n$each has not reloaded"
        answers "$each" "select auth_method from pg_hba_file_rules where user_name = '{admin}'" reject
    done
    shows 1 'n3: .*restart pending for .*max_connections' || fail 'no restart is pending'
    sql "$standby" "alter system set work_mem = '9MB'"
    sql "$standby" 'select pg_reload_conf()' > /dev/null
    await_status 1 "n$standby: .*ALTER SYSTEM overrides work_mem.*differs from the primary in work_mem"
    sql "$standby" 'alter system reset work_mem'
    # As a minor upgrade replaces the program.
    on "$primary" sh -c "cp $bin/postgres /run/postgres && mount --bind /run/postgres $bin/postgres"
    await_status 1 "n$primary: .*new programs"
    ocf 1 database restart db --dry-run | grep 'switch over to'
    former=$primary
    cut_off_at "$standby" 'ocf: stop' database restart db
    await_health
    [ "$primary" != "$former" ] || fail 'there was no switchover'
    all_show max_connections 120
    until_done 100 lacks 1 'pending\|differs'
}

lower_a_limit() {
    sql "$primary" 'create unlogged table if not exists cache (answer int); truncate cache; insert into cache values (7)'
    set_all 'max_connections = 60'
    former=$primary
    ocf 1 database restart db
    await_health
    all_show max_connections 60
    answers "$former" 'table cache' 7 || fail 'the restart has emptied an unlogged table'
    ocf 1 resource restart db
    await_health
    answers "$former" 'table cache' 7 || fail 'the restart of the resource has emptied an unlogged table'
}

fail_over() {
    lose_power "$primary"
    await_writes
}

# A reporting node acknowledges no commit, and each copy checks the certificate of its upstream.
harden_replication() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=database -keyout "$storage/key" \
        -addext subjectAltName=IP:10.78.0.1,IP:10.78.0.2,IP:10.78.0.3 -out "$storage/crt" 2> /dev/null
    chown postgres "$storage/key"
    set_all 'ssl = on' "ssl_cert_file = '$storage/crt'" "ssl_key_file = '$storage/key'" 'max_connections = 60'
    refused "cannot read $storage/none" resource update db sslmode=verify-full "sslrootcert=$storage/none"
    update sslmode=verify-full sslrootcert=/etc/ssl/certs/ca-certificates.crt
    expect "$primary" 'select count(*) from pg_stat_replication' 0
    await_status 1 "n$standby: .*certificate verify failed"
    update "sslrootcert=$storage/crt" "never_sync=n$standby"
    await_status 1 "n$standby: standby, streaming"
    expect "$primary" "select count(*), count(*) filter (where sync_state = 'quorum') from pg_stat_replication" '2|1'
    update sslmode= sslrootcert= never_sync=
}

backrest() { as_postgres "$primary" pgbackrest --stanza=main "$@"; }

begin_archive() {
    update pgbackrest=main
    ocf 1 database restart db
    await_health
    backrest stanza-create
    backrest backup
}

copy_from_backup() {
    ocf "$primary" node standby "n$standby"
    rm -r "$folder/n$standby$data" "$folder/n$standby$home"/space/PG_"$("$bin/psql" --version | major)"_*
    cut_off_at "$standby" 'ocf: fetch the base backup' node unstandby "n$standby"
    await_health
    ! has_logged "$standby" 'copy has failed' || fail 'the backup was of no use'
}

outrun() {
    for _ in 1 2 3; do
        sql "$primary" "select pg_switch_wal() from generate_series(1, 10)
            where pg_logical_emit_message(false, '', '') is not null" > /dev/null
        expect "$primary" "select count(*) from pg_ls_archive_statusdir() where name ~ 'ready'" 0
        sleep 6
        sql "$primary" checkpoint
    done
}

# The standby misses more than its slot keeps, and a failover.
catch_up_from_archive() {
    copies=$(count_copies) absent=$standby
    lose_power "$absent"
    outrun
    until_done 300 ocf "$primary" resource switchover db "n$((6 - primary - absent))"
    find_primary
    outrun
    await_health
    has_logged "$absent" 'ocf: fetch WAL' || fail 'nothing was fetched'
    [ "$(count_copies)" = "$copies" ] || fail 'the standby was copied'
}

now() { sql "$primary" 'select clock_timestamp()'; }

restore_after_drop() {
    refused 'in the future' database restore db '2999-01-01 00:00 UTC'
    refused 'with a zone' database restore db '2020-01-01 00:00'
    sql "$primary" 'drop table if exists invoices; create table invoices as select generate_series(1, 1000)'
    sleep 1
    since=$(date +%s.%N) && sleep 0.5 && time=$(now)
    sql "$primary" 'drop table invoices'
    ocf 1 database restore db "$time" --dry-run | grep 'lose all commits after'
    cut_off_at "$primary" 'starting archive recovery' database restore db "$time"
    give_up_since "$since"
    await_health
    for each in $numbers; do expect "$each" 'select count(*) from invoices' 1000; done
    ls -d "$folder/n$victim$data.ocf"/set-aside/data-*/data/global
}

# It is too early for any backup, or the backup cannot be read. Neither may lose a row.
restore_in_vain() {
    refused 'no backup' database restore db '2020-01-01 00:00 UTC' --dry-run
    refused 'no backup' database restore db '2020-01-01 00:00 UTC'
    copies=$(count_copies)
    chmod 0 "$storage"/repository/backup/main/2*/pg_data
    refused 'keeps its data.*pgbackrest: ' database restore db "$(now)"
    chmod 750 "$storage"/repository/backup/main/2*/pg_data
    await_health
    [ "$(count_copies)" = "$copies" ] || fail 'a copy was replaced'
    ocf 1 database cancel db
    lacks 1 failed || fail 'the failure is still shown'
}

# The nightly backup has the mistake, so neither a new copy nor the next restore may use it.
restore_behind_a_backup() {
    since=$(date +%s.%N) && sleep 0.5 && time=$(now)
    sql "$primary" 'create table mistake (); select pg_switch_wal()' > /dev/null
    backrest backup
    ocf 1 database restore db "$time"
    give_up_since "$since"
    run_each copy_from_backup
    ocf 1 database restore db latest
    await_health
    answers "$primary" "select to_regclass('mistake') is null" t || fail 'the mistake is back'
}

use_version() {
    bin=$1 data=$2 config=$2
    await_health
    for each in $numbers; do answers "$each" 'show data_directory' "$data" || fail "n$each runs elsewhere"; done
}

upgrade() {
    old_bin=$bin old_data=$data next=$("$newest/postgres" --version | major)
    set -- database upgrade db "$next" "bindir=$newest" "pgdata=$home/$next/main"
    refused 'ocf database upgrade' resource update db "version=$next" "$5" "$6"
    sql "$primary" 'create table odd (function regproc)'
    refused 'reg\* data types' "$@" --dry-run
    sql "$primary" 'drop table odd; alter role writer set force_parallel_mode = off'
    refused 'no setting force_parallel_mode' "$@" --dry-run
    sql "$primary" 'alter role writer reset all'
    ocf 1 "$@" --dry-run | grep 'stop the database'
    ocf 1 "$@"
    use_version "$newest" "$home/$next/main"
    # The rows of the new version were acknowledged before the command had ended.
    since=$(sql "$primary" 'select extract(epoch from pg_postmaster_start_time())')
    ocf 1 "$@" | grep 'nothing to change'
    data=$old_data
    cut_off_at "$primary" 'ocf: start' database undo-upgrade db
    give_up_since "$since"
    use_version "$old_bin" "$old_data"
    check_rows_so_far
    sql "$primary" 'create unlogged table if not exists cache (answer int); truncate cache; insert into cache values (8)'
    rm -r "$folder"/n?"$home/space/PG_$next"_* "$folder"/n?"$home/$next/main"
    data=$home/$next/main
    upgrader=$primary
    cut_off_at "$primary" 'ocf: begin the upgrade' "$@"
    use_version "$newest" "$home/$next/main"
    # A node that was fenced three times gives up the role, and no standby has the rows of an unlogged table.
    [ "$primary" = "$upgrader" ] || return 0
    answers "$primary" 'table cache' 8 || fail 'the upgrade has emptied an unlogged table'
}

# Debian's pgBackRest is too old for the newest PostgreSQL.
archiving_fails() { await_status 1 'archiving fails: db on'; }

archive_by_commands() {
    set_all 'archive_mode = on' "archive_command = 'cp %p $storage/wal/.%f && mv $storage/wal/.%f $storage/wal/%f'" \
        'max_connections = 60' 'wal_level = logical'
    update pgbackrest= "restore_command=cp $storage/wal/%f %p" \
        "restore_backup_command=tar -xf $storage/base/base.tar -C %d && tar -xf $storage/base/[0-9]*.tar -C $home/space"
    ocf 1 database restart db
    await_health
    until_done 600 is_ok
    as_postgres "$primary" "$bin/pg_basebackup" -h /run/postgresql -c fast -X none -F tar -D "$storage/base"
}

consume() {
    while [ ! -e "$folder/quiet" ]; do
        "$bin/pg_recvlogical" -d "$app" --slot feed --start --no-loop --status-interval 1 -f - || sleep 0.5
    done >> "$folder/changes" 2> "$folder/nodes/consumer"
}

has_all_changes() {
    sed -n 's/^table public.numbers: INSERT: number.bigint.://p' "$folder/changes" | sort -u |
        comm -13 - "$folder/rows" > "$folder/missed"
    [ ! -s "$folder/missed" ]
}

fail_over_under_consumer() {
    # After all these losses of power the nodes are avoided, and take no switchover. A clean leave ends that.
    for leaver in $numbers; do
        ocf $((leaver % 3 + 1)) node leave "n$leaver"
        power_off "n$leaver"
        await_health
    done
    choose_standby
    sql "$primary" 'alter role writer replication'
    sql "$primary" "select pg_create_logical_replication_slot('plain', 'test_decoding')"
    await_status 1 "n$standby: .*would lose the logical slot plain"
    ocf 1 resource switchover db --dry-run | grep 'lose the logical slot plain'
    sql "$primary" "select pg_drop_replication_slot('plain')"
    "$bin/pg_recvlogical" -d "$app" --slot feed --create-slot --enable-failover --plugin test_decoding
    sql "$primary" 'table numbers' | sort > "$folder/earlier"
    consume &
    for how in fail_over switch_over fail_over; do
        for each in $numbers; do
            until_done 900 answers "$each" 'select count(*) from pg_replication_slots where failover and not temporary' 1
        done
        until_done 900 lacks 1 'logical slot'
        say "$how of n$primary"
        $how
        await_health
    done
    sql "$primary" 'table numbers' | sort | comm -23 - "$folder/earlier" > "$folder/rows"
    until_done 300 has_all_changes
    say "the consumer has all $(wc -l < "$folder/rows") rows"
}

switch_over() { ocf 1 resource switchover db; }

check_rows_so_far() {
    cat "$folder"/acknowledged-* | awk -v file="$folder/given-up" '
        BEGIN { while ((getline < file) > 0) { from[++count] = $1; to[count] = $2 } }
        NF == 2 { for (i = 1; i <= count; i++) if ($2 > from[i] && $2 < to[i]) next; print $1 }' | sort > "$folder/expected"
    sql "$primary" 'table numbers' | sort | comm -13 - "$folder/expected" > "$folder/lost"
    [ ! -s "$folder/lost" ] || fail "$(wc -l < "$folder/lost") acknowledged rows are lost"
}

check_all() {
    await_health
    touch "$folder/quiet"
    kill "$clients"
    check_rows_so_far
    answers "$primary" 'select sum(delta) = (select sum(abalance) from pgbench_accounts) from pgbench_history' t ||
        fail 'the balances differ from the history'
    for each in $numbers; do until_done 300 equals_primary "$each"; done
    until_done 300 is_ok
    say "all copies stream, and have all $(wc -l < "$folder/expected") rows that were not given up, after" \
        "$(sql "$primary" 'select count(*) from pgbench_history') transactions of pgbench"
}
