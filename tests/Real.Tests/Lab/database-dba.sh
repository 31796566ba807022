#!/bin/sh
# Machines with a database and its archive, for the seeded DBA in the folder "dba". Two machines get an arbiter and a
# tablespace. TOOL is pgbackrest or commands, and NEWEST has the programs of a later major version.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       database-dba.sh OCF FOLDER STEPS NODES BINDIR NEWEST TOOL SEED
set -eu
program=$1 folder=$2
for part in machines years; do . "${0%/*}/database-$part.sh"; done

case $3 in
    machine) machine "$4" "$5" ;;
    switch_on | lose_power) "$3" "$4"; exit ;;
esac

# The archive's command never overwrites a file, and accepts the same file again.
write_commands() {
    cat > "$storage/push" << 'END'
#!/bin/sh
[ ! -e "$1/$3" ] || exec cmp "$2" "$1/$3"
new=$(mktemp "$1/.XXXXXX") && cp "$2" "$new" && mv "$new" "$1/$3"
END
    # Each backup is a folder that is named after the time at which it ended.
    cat > "$storage/unpack" << END
#!/bin/sh
set -eu
backup=\$(ls "\$1" | awk -v time="\$2" '\$0 <= time' | tail -n 1)
tar -xf "\$1/\$backup/base.tar" -C "\$3"
for space in "\$1/\$backup"/[0-9]*.tar; do [ ! -e "\$space" ] || tar -xf "\$space" -C $home/space; done
END
    chmod 755 "$storage/push" "$storage/unpack"
}

# Each node has a setting, a rule and a folder of certificates that only its own files name.
configure_node() {
    as_postgres "$1" mkdir "$data/tls" $home/space
    install -o postgres -m 400 "$folder/server.key" "$folder/server.crt" "$folder/n$1$data/tls"
    printf '%s\n' 'ssl = on' "ssl_cert_file = 'tls/server.crt'" "ssl_key_file = 'tls/server.key'" \
        "temp_buffers = '1$1MB'" 'log_checkpoints = off' >> "$folder/n$1$config/postgresql.conf"
    echo "host all node$1 all reject" >> "$folder/n$1$config/pg_hba.conf"
}

numbers=$(seq "$4") bin=$5 initdb=--wal-segsize=1 data=$home/15/main
mount -t tmpfs -o mode=755 tmpfs "$(mkdir -p "$storage" && echo "$storage")"
for each in $numbers; do mkdir -p "$folder/n$each$home" && mount -t tmpfs -o mode=755 tmpfs "$folder/n$each$home"; done
make_storage
make_machines
write_commands
make_certificate
for each in $numbers; do configure_node "$each"; done
write_cluster 'slot_size: 64MB, '
until_done 300 all_stream
sql "$primary" "create role dba superuser login password 'secret'; create table numbers (number bigint primary key)"
if [ "$4" = 2 ]; then
    sql "$primary" "create tablespace space location '$home/space'"
    sql "$primary" 'alter table numbers set tablespace space'
fi
PYTHONDONTWRITEBYTECODE=1 python3 "$here/dba/main.py" "$0" "$@"
