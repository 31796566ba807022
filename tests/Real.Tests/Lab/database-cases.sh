#!/bin/sh
# What Ocf's PostgreSQL agent finds on machines, and what operators do to it.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       database-cases.sh OCF FOLDER NODES CASE BINDIR
set -eu
program=$1 folder=$2
. "${0%/*}/database-machines.sh"

# Needs Debian's layout. Its servers run, and only that of n2 has been used.
adoption() {
    echo 'max_connections = 120' > "$folder/n2/etc/postgresql/$version/main/conf.d/own.conf"
    for each in $numbers; do on "$each" pg_ctlcluster "$version" main start; done
    as_postgres 2 mkdir /var/lib/postgresql/space
    sql 2 "create tablespace space location '/var/lib/postgresql/space'"
    sql 2 'create table old tablespace space as select 42 answer'
    write_cluster ''
    until_done 300 all_stream
    expect 1 'table old' 42
    start_clients
    choose_standby
    former=$primary
    sql "$former" "alter system set work_mem = '7MB'"
    diverge
    await_writes
    check_rows
    has_logged "$former" 'ocf: rewind from' || fail 'the former primary was not rewound'
    ! has_logged "$former" 'ocf: copy from' || fail 'the former primary was copied'
    expect "$former" 'show work_mem' 7MB
    "$bin/pg_waldump" "$(find "$folder/n$former$data.ocf/set-aside" -path '*/wal-*/00000002????????????????' | sort |
        tail -n 1)" 2> /dev/null | grep -q DELETE || fail 'the diverged WAL is not set aside'
    grep -qx manual "$folder/n1/etc/postgresql/$version/main/start.conf"
}

overflow_slot() {
    lose_power "$standby"
    for _ in 1 2 3 4 5 6; do
        sql "$primary" "select pg_logical_emit_message(false, '', ''), pg_switch_wal(); checkpoint" > /dev/null
    done
    expect "$primary" "select count(*) <= 4 from pg_ls_waldir()
        where length(name) = 24 and name <= pg_walfile_name(pg_current_wal_lsn())" t
    mv "$folder/n$standby$data/pg_wal" "$folder/n$standby/var/lib/postgresql/wal"
    ln -s /var/lib/postgresql/wal "$folder/n$standby$data/pg_wal"
    await_health
    [ "$(readlink "$folder/n$standby$data/pg_wal")" = /var/lib/postgresql/wal ] || fail 'pg_wal is no link any more'
    until_done 50 test ! -e "$folder/n$standby$data.ocf/outdated"
}

# The standby has missed a checkpoint, and the next primary still has its WAL.
miss_a_switchover() {
    copies=$(log_of "$standby" | grep -c 'ocf: copy from' || :)
    lose_power "$standby"
    sql "$primary" 'select pg_switch_wal(); checkpoint' > /dev/null
    until_done 300 ocf "$primary" resource switchover db "n$((6 - primary - standby))"
    await_health
    [ "$(log_of "$standby" | grep -c 'ocf: copy from')" = "$copies" ] || fail 'the standby was copied'
}

bring_foreign_database() {
    ocf "$primary" node standby "n$standby"
    rm -r "$folder/n$standby$data"
    as_postgres "$standby" "$bin/initdb" --no-sync -D "$data" > /dev/null
    echo 'create table other ()' | as_postgres "$standby" "$bin/postgres" --single -D "$data" > /dev/null
    before=$(cksum < "$folder/n$standby$data/global/pg_control")
    ocf "$primary" node unstandby "n$standby"
    until_done 300 shows "$primary" "n$standby: foreign"
    sleep 3
    [ "$(cksum < "$folder/n$standby$data/global/pg_control")" = "$before" ] || fail 'the foreign database has changed'
    mv "$folder/n$standby$data" "$folder/n$standby$data.foreign"
}

override_settings() {
    sed -i '/ # by Ocf$/d' "$folder/n$primary$data/pg_hba.conf"
    sql "$primary" "alter system set synchronous_standby_names = ''"
    sql "$primary" 'select pg_reload_conf()' > /dev/null
    until_done 300 grep -q '^# Ocf sets this' "$folder/n$primary$data/postgresql.auto.conf"
}

change_password() {
    before=$(sql "$primary" "select rolpassword from pg_authid where rolname = 'ocf_replicator'")
    ocf "$primary" state remove cluster/postgresql/db/password
    expect "$primary" "select count(*) from pg_authid where rolpassword = '$before'" 0
    sql "$primary" "select pg_terminate_backend(pid) from pg_stat_activity
        where application_name like 'ocf%'" > /dev/null
}

restart_daemons() {
    before=$(sql "$primary" 'select pg_postmaster_start_time()')
    ocf "$primary" resource update db replication=strict slot_size=1GB
    expect "$primary" 'show max_slot_wal_keep_size' 1GB
    ocf "$primary" property set maintenance-mode=true
    for each in $numbers; do on "$each" pkill -f ' node run '; done
    for each in $numbers; do until_done 600 grep -q 'back after a detach' "$folder/nodes/n$each"; done
    await_writes
    until_done 300 ocf "$primary" property set maintenance-mode=false
    await_health
    expect "$primary" 'select pg_postmaster_start_time()' "$before"
}

hang_primary() {
    on "$primary" pkill -STOP -x postgres
    await_writes
}

promote_by_hand() {
    sql "$standby" 'select pg_promote()' > /dev/null || :
    expect "$standby" 'select pg_is_in_recovery()' t
}

wipe_primary() {
    lose_power "$primary"
    rm -r "$folder/n$primary$data"
}

remove_agents_folder() {
    rm -r "$folder/n$primary$data.ocf"
    until_done 300 test -e "$folder/n$primary$data.ocf/pgpass"
}

# The limit is lowered on each node, and not in the cluster file.
lower_a_limit() {
    for each in $numbers; do sql "$each" 'alter system set max_connections = 50'; done
    ocf "$primary" resource disable db
    ocf "$primary" resource enable db
    await_health
    ocf "$primary" database restart db
    for each in $numbers; do expect "$each" 'show max_connections' 50; done
}

mishaps() {
    write_cluster 'slot_size: 48MB, '
    until_done 300 all_stream
    start_clients
    run_each overflow_slot bring_foreign_database override_settings change_password restart_daemons \
        miss_a_switchover hang_primary promote_by_hand wipe_primary lower_a_limit remove_agents_folder
    check_rows
}

if [ "$3" = machine ]; then machine "$4" "$5"; fi

numbers=$(seq "$3") bin=$5
make_machines
"$4"
