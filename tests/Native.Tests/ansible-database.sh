#!/bin/sh
# ansible-database.sh ROOT PACKAGES FOLDER RELEASE DOTNET: the play upgrades a cluster of 0.3.0 while clients write to
# its PostgreSQL, with the steps of docs/start/ansible-upgrade.md and docs/releases/0.4.0.md.
# shellcheck source=upgrades.sh disable=SC2016
. "${0%/*}/upgrades.sh"

sql() { on "$1" env -C / runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 -c "$2"; }
copies() { status n1 '*sorted(copy["state"] for copy in status["databases"][0]["copies"])'; }
primary() { status n1 '*(copy["node"] for copy in status["databases"][0]["copies"] if copy["role"] == "primary")'; }

# Prints the status if not, for the message of a timeout.
all_stream() {
    [ "$(copies)" = 'running streaming streaming' ] && on n1 ocf query 'stable and running(vip)' && return
    on n1 ocf status
    return 1
}

postmasters() {
    for each in n1 n2 n3; do
        sql $each "select split_part(pg_read_file('postmaster.pid'), chr(10), 1), pg_postmaster_start_time()"
    done
}

# The program of each node's ocf-postgresql. That of the release was deleted by the upgrade.
keepers() { for each in n1 n2 n3; do on $each sh -c 'readlink "/proc/$(pgrep -x ocf-postgresql)/exe"'; done; }

# write CLIENT: one session through the address, until its first error or the file 'enough'. Prints the key of each
# acknowledged commit.
write() {
    until [ -e enough ]; do
        # A child of .NET ignores SIGPIPE, so the loop would outlive the session.
        echo "insert into writes (client) values ($1) returning id;" 2> /dev/null || break
        sleep 0.05
    done | chroot "$root" /usr/lib/postgresql/15/bin/psql -XAtq -v ON_ERROR_STOP=1 \
        'host=10.78.0.100 user=app password=secret dbname=postgres connect_timeout=120'
}

write_and_reconnect() { until write "$1"; do sleep 0.5; done; }
has_more_than() { [ "$(cat acknowledged.* | wc -l)" -gt "$1" ]; }
writes_go_on() { eventually has_more_than $(($(cat acknowledged.* | wc -l) + 100)); }
has_all_writes() { [ -z "$(sql "$1" 'select id from writes' | sort | comm -13 - acknowledged)" ]; }

# start_clients FUNCTION
start_clients() {
    rm -f enough
    clients=''
    for client in 1 2 3 4; do
        : >> acknowledged.$client
        $1 $client >> acknowledged.$client 2>> errors &
        clients="$clients $!"
    done
    writes_go_on
}

stop_clients() {
    writes_go_on
    touch enough
    for client in $clients; do wait "$client" || fail "a write has failed: $(cat errors)"; done
    sort acknowledged.* > acknowledged
    for each in n1 n2 n3; do eventually has_all_writes $each; done
    echo "ok: each copy has all $(wc -l < acknowledged) acknowledged writes"
    sql n1 "select 'the longest pause of a client was ' || max(pause)
        from (select at - lag(at) over (partition by client order by at) as pause from writes) as pauses"
}

echo '== set up as the manual of 0.3.0 says'
cluster_file 1 2 3
# The monitors get more time, because the machines share their processors.
sed -i '/^resources:/q' web.yaml
cat >> web.yaml << END
  - id: db
    agent: ocf:ocf:postgresql
    params: {clients: 10.78.0.0/24}
    monitor-timeout: 120s
  - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 10.78.0.100, cidr_netmask: 24}, monitor-timeout: 120s}
constraints:
  - colocation: vip with promoted db
  - {order: promote db then start vip, symmetrical: false}
  - {order: demote db then stop vip, kind: Optional, symmetrical: false}
END
for machine in n1 n2 n3; do
    old_machine $machine
    # Each machine gets a database of its own, as from the package. The data is on a disk, not on the overlay.
    on $machine sh -ec 'systemctl disable --quiet --now postgresql; pg_dropcluster 15 main
        install -d -o postgres -g postgres "/shared/$0"; mount --bind "/shared/$0" /var/lib/postgresql
        pg_createcluster --locale C.UTF-8 15 main -- --no-sync > /dev/null' $machine
done
for machine in n1 n2 n3; do on $machine systemctl enable --now --no-block ocf; done
on n1 ocf wait 'level(n1) == 4 and running(vip)' --timeout 600
eventually all_stream
first=$(primary)
sql "$first" "create role app login password 'secret';
    create table writes (id uuid primary key default gen_random_uuid(), client int, at timestamptz default now());
    grant all on writes to app"
expect 'all nodes run the release' "$old $old $old" "$(versions)"

echo '== upgrade'
before=$(postmasters)
start_clients write
on n1 ocf cluster backup /shared/ocf.backup
changes 'check mode foresees the upgrade' 'n1 n2 n3' upgrade --check
changes 'the play upgrades all nodes' 'n1 n2 n3' upgrade
expect 'all nodes run the new program' "$new $new $new" "$(versions)"
expect 'no node stays under maintenance' 'online online online' "$(states)"
for machine in n1 n2 n3; do on $machine ocf wait "level($machine) >= 5" --timeout 300; done
eventually all_stream
changes 'the role takes the cluster over as it is' '' site -e '{"ocf_package_files": []}'
stop_clients
expect 'no client has got an error or a warning' '' "$(cat errors)"
expect 'no postmaster was restarted' "$before" "$(postmasters)"
expect 'the primary is the same' "$first" "$(primary)"
eventually on n1 ocf status -o oneline

echo '== switch over, while the copies still have the agent of the release'
expect 'the copies have the old agent' '/usr/libexec/ocf/ocf (deleted)' "$(keepers | uniq)"
start_clients write_and_reconnect
second=$([ "$first" = n1 ] && echo n2 || echo n1)
on n3 ocf resource switchover db "$second" --timeout 300
eventually all_stream
expect 'the switchover has moved the primary' "$second" "$(primary)"
writes_go_on

echo '== restart the copies in turn'
for machine in n1 n2 n3; do
    on $machine ocf node standby $machine --timeout 300
    on $machine ocf node unstandby $machine --timeout 300
    eventually all_stream
    writes_go_on
done
expect 'now each postmaster is another' '' "$({ echo "$before"; postmasters; } | sort | uniq -d)"
expect 'the copies have the new agent' /usr/libexec/ocf/ocf "$(keepers | uniq)"
on n1 ocf database restart db --dry-run
stop_clients
expect 'no node was fenced' 'online online online' "$(states)"
eventually on n1 ocf status -o oneline
echo 'ok: the database has come through'
