# Failures of machines, links and processes. Each function of the list begins on a healthy cluster, with "primary" and
# "standby" set. It may leave machines off.

failures='primary_loses_power standby_loses_power primary_is_cut standby_is_cut primary_is_killed standby_is_killed
    switchover blackout blackout_and_late_primary rewind_loses_power rewind_loses_source keeper_is_killed
    replication_is_cut successor_loses_power'

# Leaves a number below the limit in "drawn".
draw() { seed=$(((seed * 1103515245 + 12345) % 2147483648)) drawn=$((seed / 65536 % $1)); }

# Clients must be served again while that machine is still off.
primary_loses_power() { lose_power "$primary"; await_writes; }

standby_loses_power() { lose_power "$standby"; await_writes; }

cut_link() {
    ip link set "port$1" down
    until_done 600 has_no_power "n$1"
    await_writes
}

primary_is_cut() { cut_link "$primary"; }

standby_is_cut() { cut_link "$standby"; }

kill_server() { on "$1" pkill -KILL -F "$data/postmaster.pid"; sleep 2; }

primary_is_killed() { kill_server "$primary"; }

standby_is_killed() { kill_server "$standby"; }

keeper_is_killed() { on "$primary" pkill -KILL -F "$data.ocf/keeper.pid"; sleep 3; }

switchover() {
    until_done 50 ocf "$primary" resource switchover db "n$standby"
    answers "$standby" 'select pg_is_in_recovery()' f || fail "n$standby is not the primary"
}

blackout() { for each in $numbers; do lose_power "$each"; done; }

# The primary outlives its standbys, and returns last.
blackout_and_late_primary() {
    for each in $numbers; do [ "$each" = "$primary" ] || lose_power "$each"; done
    draw 8
    sleep "$drawn"
    lose_power "$primary"
    for each in $numbers; do [ "$each" = "$primary" ] || switch_on "$each"; done
    sleep 10
}

# The nodes still hear each other, so the primary goes on alone. Its standbys then must not replace it.
replication_is_cut() {
    on "$primary" nft 'add table cut; add chain cut in { type filter hook input priority 0; };
        add rule cut in ip saddr 10.78.0.1-10.78.0.9 tcp dport 5432 drop'
    await_writes
    lose_power "$primary"
    sleep 8
    ! find_primary || fail "n$primary is promoted without the last rows"
}

# It may have begun a timeline that nobody else knows.
successor_loses_power() {
    for each in $numbers; do
        timeout 120 tail -n 0 -f "$folder/n$each$data.ocf/server.log" |
            { grep -q 'selected new timeline' && mkdir "$folder/hit-$count" 2> /dev/null && lose_power "$each"; } &
    done
    lose_power "$primary"
    until_done 600 test -e "$folder/hit-$count"
    sleep 1
}

# Holds pg_rewind on the former primary when it has begun to change files.
reach_rewind() {
    former=$primary
    diverge
    await_writes
    find_primary
    sql "$primary" 'create table if not exists ballast (filler int); truncate ballast;
        insert into ballast select generate_series(1, 20000)'
    fresh=$(sql "$primary" "select pg_relation_filepath('ballast')")
    switch_on "$former"
    # It works on staged data. The file is in its final place only after the rewind.
    on "$former" timeout 120 python3 -c "import os, time
staged = '$data/ocf.kept/pgsql_tmp.staged/$fresh'
while not (os.path.exists(staged) or os.path.exists('$data/$fresh')): time.sleep(0.002)
if os.system('pkill -STOP -x pg_rewind') == 0: print('  pg_rewind is half done')" || fail "n$former is not rewound"
}

rewind_loses_power() { reach_rewind; lose_power "$former"; }

rewind_loses_source() {
    reach_rewind
    lose_power "$primary"
    on "$former" pkill -CONT -x pg_rewind || :
    sleep 3
}
