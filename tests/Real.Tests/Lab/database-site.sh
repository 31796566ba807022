# A database as administrators set one up: data, WAL and a tablespace on three disks, TLS, a WAL archive and a base
# backup. It builds on database-machines.sh.

# Small segments give the archive and the slots work at a low rate of writes.
initdb="--waldir=$home/wal/pg --wal-segsize=1 --data-checksums"

make_disk() {
    mkdir -p "$1"
    mount -t tmpfs -o "size=2g,mode=700,uid=$(id -u postgres)" tmpfs "$1"
}

# The WAL is on ext4, which can be frozen. The kernel frees its loop device with the lab's last mount.
make_disks() {
    make_disk "$folder/n$1$home"
    install -d -o postgres -m 700 "$folder/n$1$home/space" "$folder/n$1$home/wal"
    make_disk "$folder/n$1$home/space"
    mkfs.ext4 -q -O ^has_journal -E "root_owner=$(id -u postgres):0" "$folder/storage/wal-$1" 1G > /dev/null
    mount -o loop "$folder/storage/wal-$1" "$folder/n$1$home/wal"
}

# As PostgreSQL's manual demands, it never overwrites a file, and accepts the same file again.
write_archiver() {
    install -d -o postgres "$archive"
    cat > "$folder/archiver" << END
#!/bin/sh
while [ -e "$folder/archive-hangs" ]; do sleep 1; done
[ ! -e "$folder/archive-fails" ] || exit 1
[ ! -e "$archive/\$2" ] || exec cmp "\$1" "$archive/\$2"
new=\$(mktemp "$archive/.XXXXXX") && cp "\$1" "\$new" && mv "\$new" "$archive/\$2"
END
    chmod 755 "$folder/archiver"
}

# add_settings NUMBER LINE...
add_settings() (
    file=$folder/n$1$config/postgresql.conf
    shift
    printf '%s\n' "$@" >> "$file"
)

remove_setting() { sed -i "/^$2 /d" "$folder/n$1$config/postgresql.conf"; }

configure_server() {
    # shellcheck disable=SC2086
    [ "$config" != "$data" ] ||
        as_postgres "$1" "$bin/initdb" --no-sync --locale C.UTF-8 $initdb -D "$data" > /dev/null
    install -o postgres -m 400 "$folder/server.key" "$folder/server.crt" "$folder/n$1$data"
    add_settings "$1" 'ssl = on' "ssl_cert_file = 'server.crt'" "ssl_key_file = 'server.key'" \
        'archive_mode = on' "archive_command = '$folder/archiver %p %f'" 'shared_buffers = 16MB' \
        'max_connections = 25' 'max_prepared_transactions = 5' 'log_checkpoints = off'
    # The agent would raise max_connections to the value with which the database has run last.
    as_postgres "$1" "$bin/postgres" --single -D "$config" < /dev/null > /dev/null
}

fill_database() {
    sql "$primary" "create tablespace space location '$home/space'"
    as_postgres "$primary" "$bin/pgbench" -h /run/postgresql --initialize --init-steps dtGp --tablespace space
    sql "$primary" "alter table numbers set tablespace space; create table batches (batch xid8) tablespace space;
        grant all on all tables in schema public to writer; grant pg_checkpoint to writer;
        create role admin superuser login password 'secret'; create extension amcheck"
    sql "$primary" "create procedure batch() language plpgsql as 'begin for line in 1..100 loop
        begin insert into batches values (pg_current_xact_id()); exception when unique_violation then end;
        end loop; end'"
}

# take_backup NAME OPTION...: of the primary.
take_backup() {
    backup=$folder/storage/$1
    shift
    rm -rf "$backup"
    as_postgres "$primary" "$bin/pg_basebackup" -h /run/postgresql --checkpoint fast --no-sync --no-manifest \
        -D "$backup/data" --waldir "$backup/wal" -T "$home/space=$backup/space" "$@"
    ln -sfn $home/wal/pg "$backup/data/pg_wal"
    ln -sfn $home/space "$backup"/data/pg_tblspc/*
    rm -f "$backup/data/standby.signal"
    cp -a "$folder/n$primary/etc" "$backup"
}

# restore_backup NAME NUMBER: writes into the files that are there, as a delta restore does.
restore_backup() {
    for part in "space:$home/space" "wal:$home/wal/pg" "data:$data"; do
        as_postgres "$2" rsync --archive --no-owner --no-group --inplace --ignore-times --delete --mkpath \
            "$folder/storage/$1/${part%:*}/" "${part#*:}"
    done
}

# Ends that many segments, and prints their names.
switch_wal() {
    sql "$primary" "select pg_walfile_name(pg_switch_wal()) from generate_series(1, $1)
        where pg_logical_emit_message(false, '', '') is not null"
}

await_archive() { for segment; do until_done 600 test -e "$archive/$segment"; done; }

start_jobs() {
    setsid "$here/database-jobs.sh" "$folder" "$bin" "$@" 2> "$folder/nodes/jobs" &
    jobs=$! job_names=$*
}

make_site() {
    archive=$folder/storage/archive
    make_disk "$folder/storage"
    for each in $numbers; do make_disks "$each"; done
    make_machines
    write_archiver
    make_certificate
    for each in $numbers; do configure_server "$each"; done
    write_cluster 'slot_size: 64MB, '
    until_done 300 all_stream
    start_clients
    fill_database
    take_backup first --wal-method none
}
