# Machines that run the resources of samples/clusters/database.yaml, and clients that write. A script that reads this
# file sets "program", "folder", "numbers" (those of the machines) and "bin" (PostgreSQL's programs).

here=${0%/*} home=/var/lib/postgresql
. "$here/machines.sh"

mount_disk() {
    for place in /etc/postgresql $home /var/log/postgresql; do mount --rbind "$1$place" $place; done
    mount -t tmpfs tmpfs /dev/shm
    install -d -o postgres /run/postgresql
}

boot() {
    mount_disk "$folder/$1"
    # What the machine had when it lost its power is forgotten, as the kernel's boot id is.
    rm -f /run/node/data/agents/boot
    touch /run/booted
    [ ! -e /run/node/spare ] || exec sleep infinity
    until [ -e "$folder/cluster.yaml" ]; do sleep 0.2; done
    while :; do
        [ ! -e /run/node/upgrade ] || read -r program < /run/node/upgrade
        (run_node "$1") || sleep 1
    done
}

# Debian's package leaves a database on each machine, with its configuration in /etc. Other programs get empty disks,
# and a template that keeps their sockets out of the /tmp that all machines share.
install_postgresql() {
    mount -t tmpfs tmpfs /run
    mount -t tmpfs tmpfs /dev/shm
    version=$("$bin/postgres" --version | sed 's/[^)]*) \([0-9]*\).*/\1/')
    data=$home/$version/main config=/etc/postgresql/$version/main params=''
    for each in $numbers; do
        for place in etc var/lib var/log; do install -d -o postgres "$folder/n$each/$place/postgresql"; done
        [ "$bin" = "/usr/lib/postgresql/$version/bin" ] || continue
        mount_disk "$folder/n$each"
        # shellcheck disable=SC2086
        pg_createcluster --locale C.UTF-8 -o shared_buffers=16MB "$version" main -- --no-sync ${initdb:-} > /dev/null
    done
    [ "$bin" != "/usr/lib/postgresql/$version/bin" ] || return 0
    params="bindir: $bin, pgdata: $data, " config=$data
    template=$(find "$bin/../share" -name postgresql.conf.sample)
    { cat "$template"; echo "unix_socket_directories = '/run/postgresql'"; } > "$folder/template"
    mount --bind "$folder/template" "$template"
}

# write_cluster PARAMETERS: the nodes start when the file is there. A pair gets an arbiter.
write_cluster() {
    "$program" node keygen "$folder/key" > /dev/null
    {
        printf '%s\n' 'name: database' 'key-file: key' "timing: {token: ${OCF_LAB_TOKEN:-2s}}" nodes:
        for each in $numbers; do echo "  n$each: {address: 10.78.0.$each}"; done
        echo 'fencing: [{id: power, agent: fence_lab, targets: all}]'
        sed -n "/^resources:/,\$ { s/10\.0\.0\./10.78.0./; s|clients:|$params$1&|; p }" \
            "$here/../../../samples/clusters/database.yaml"
    } > "$folder/new.yaml"
    [ "$each" != 2 ] || add_arbiter
    mv "$folder/new.yaml" "$folder/cluster.yaml"
}

fingerprint() { sed 's|.* ||'; }

add_arbiter() {
    "$program" arbiter run --data "$folder/arbiter" --address 10.78.0.250 > "$folder/nodes/arbiter" 2>&1 &
    until_done 300 test -s "$folder/nodes/arbiter"
    ours=$("$program" arbiter request --config "$folder/new.yaml" | fingerprint)
    theirs=$("$program" arbiter admit database "$ours" --data "$folder/arbiter" | fingerprint)
    echo "quorum: {device: {host: 10.78.0.250, fingerprint: '$theirs'}}" >> "$folder/new.yaml"
}

on() (
    read -r _ first < "$folder/n$1/power" || exit
    shift
    exec nsenter --target "$first" --net --pid --mount --uts --ipc "$@"
) 2> "$folder/last-error"

ocf() (
    export OCF_SOCKET="$folder/n$1/socket"
    [ ! -e "$folder/n$1/upgrade" ] || read -r program < "$folder/n$1/upgrade"
    shift
    exec "$program" "$@"
)

# A primary commits alone before its lost standby is fenced, so that fencing can hit a machine that boots again.
has_booted() {
    ! has_no_power "n$1" || power_on "n$1"
    on "$1" test -e /run/booted
}

switch_on() {
    until_done 300 has_booted "$1"
    ip neigh flush all
}

switch_all_on() { for off in $numbers; do ! has_no_power "n$off" || switch_on "$off"; done; }

as_postgres() { machine=$1; shift; on "$machine" setpriv --reuid postgres --regid postgres --init-groups "$@"; }

sql() { as_postgres "$1" timeout 60 "$bin/psql" -h /run/postgresql -XqAt -c "$2"; }

answers() { [ "$(sql "$1" "$2")" = "$3" ]; }

expect() { until_done 300 answers "$@"; }

# The details of an item are joined to its line.
shows() { ocf "$1" status 2>&1 | sed -z 's/\n      / /g' | grep -q "$2"; }

# Leaves it in "primary".
find_primary() {
    for primary in $numbers; do ! answers "$primary" 'select pg_is_in_recovery()' f || return 0; done
    return 1
}

# Both ends are asked, because a primary shows the stream to a lost machine for some seconds.
all_stream() {
    switch_all_on
    sleep 0.3
    find_primary || return 1
    for each in $numbers; do
        [ "$each" = "$primary" ] ||
            answers "$each" 'select status, sender_host from pg_stat_wal_receiver' "streaming|10.78.0.$primary" ||
            return 1
    done
    answers "$primary" "select 1 + count(*) from pg_stat_replication
        where state = 'streaming' and sync_state = 'quorum'" "$each"
}

has_rows() { [ "$(wc -l < "$folder/acknowledged-100")" -ge "$1" ]; }

await_writes() { until_done 600 has_rows $(($(wc -l < "$folder/acknowledged-100") + 3)); }

await_health() {
    until_done 300 all_stream
    await_writes
}

# The pause lets the primary commit that its standbys have caught up.
choose_standby() {
    await_health
    sleep 1
    standby=$((primary % 2 + 1))
}

# Calls each function on a healthy cluster.
run_each() {
    for step; do
        choose_standby
        say "$step (primary n$primary, standby n$standby)"
        $step
    done
}

# One client uses the address. The others stay with one machine each, and would find a primary that has been replaced.
start_clients() {
    sql "$primary" "create role writer login password 'secret'; create table numbers (number bigint primary key);
        grant insert on numbers to writer"
    touch "$folder/acknowledged-100"
    # shellcheck disable=SC2086
    python3 "$here/database-clients.py" "$folder" 100 $numbers &
    clients=$!
}

# Each copy must have each row that was acknowledged, and the same rows as the primary.
check_rows() {
    await_health
    kill "$clients"
    wait "$clients" 2> /dev/null || :
    cut -d ' ' -f 1 "$folder"/acknowledged-* | sort > "$folder/expected"
    sql "$primary" 'select number from numbers' | sort | comm -13 - "$folder/expected" > "$folder/lost"
    [ ! -s "$folder/lost" ] || fail "$(wc -l < "$folder/lost") acknowledged rows are lost"
    for each in $numbers; do until_done 300 equals_primary "$each"; done
    password=$(cut -d : -f 5 "$folder/n1$data.ocf/pgpass")
    ! grep -lF "$password" "$folder"/nodes/* "$folder"/n?"$data.ocf/server.log" || fail 'the password is in a log'
    say "PostgreSQL $version: all copies stream, and have all $(wc -l < "$folder/expected") acknowledged rows"
}

equals_primary() {
    digest='select count(*), sum(hashint8(number)) from numbers'
    rows=$(sql "$primary" "$digest") && answers "$1" "$digest" "$rows"
}

# The primary writes what no standby gets, and loses its power.
diverge() {
    on "$primary" pkill -STOP -f '^postgres: .*walsender' || :
    sql "$primary" 'set synchronous_commit = local; insert into numbers select -generate_series(1, 5000)
        on conflict do nothing; delete from numbers where number < 0' || :
    lose_power "$primary"
}

log_of() { cat "$folder/n$1$data.ocf/server.log"; }

has_logged() { log_of "$1" | grep -q "$2"; }

count_copies() { cat "$folder"/n?"$data.ocf/server.log" | grep -c 'ocf: copy from' || :; }

keep_evidence() {
    cp "$folder/last-error" "$folder/nodes" || :
    for each in $numbers; do
        log_of "$each" | grep -v 'read-only\|STATEMENT\|database system is [ns][ot]' \
            > "$folder/nodes/server-n$each" || :
        has_no_power "n$each" || ocf "$each" status > "$folder/nodes/status-n$each" 2>&1 || :
    done
}

make_certificate() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=database \
        -keyout "$folder/server.key" -out "$folder/server.crt" 2> /dev/null
}

make_machines() {
    make_network
    write_fence_agent
    switch &
    install_postgresql
    trap keep_evidence EXIT
    switch_all_on
}
