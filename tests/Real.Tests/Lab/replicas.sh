#!/bin/bash
# Three machines with a replicated service whose unmodified agent calls Pacemaker's tools. The file replicas-SERVICE.sh
# has the functions "prepare" (the disks), "furnish" (a machine that boots), "resource" and "exercise".
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       replicas.sh OCF FOLDER TIMES SERVICE
#
# With OCF_HOLD=1 the machines stay up after a failure.
set -eu
program=$1 folder=$2
[ "$3" = machine ] || export service=$4

. "${0%/*}/machines.sh"
. "${0%/*}/replicas-$service.sh"

boot() {
    mount -t tmpfs tmpfs /var/log
    printf '%s\n' '127.0.0.1 localhost' '10.78.0.1 n1' '10.78.0.2 n2' '10.78.0.3 n3' > /run/hosts
    printf '%s: files\n' passwd group shadow hosts > /run/nsswitch.conf
    for file in hosts nsswitch.conf; do mount --bind /run/$file /etc/$file; done
    furnish "$1"
    run_node "$1"
}

on() { nsenter --target "$(cut -d ' ' -f 2 "$folder/$1/power")" --net --pid --mount --uts --ipc "${@:2}"; }

ocf() { "$program" "${@:2}" --socket "$folder/$1/socket"; }

# Slower than until_done, because each check starts a program.
await() {
    local deadline=$((SECONDS + 600))
    until "$@" 2> /dev/null; do
        [ $SECONDS -lt $deadline ] || fail "in vain: $*"
        sleep 4
    done
}

is() { [ "$("${@:2}")" = "$1" ]; }

expect() { found=$("${@:2}") && [ "$found" = "$1" ] || fail "${*:2}: '$found' instead of '$1'"; }

# The nodes that run the resource, or have it promoted, as that node knows them.
running() { tool "$1" crm_resource -r db --locate --quiet | sort | xargs; }

promoted() { tool "$1" crm_resource -r db --locate | awk '$7 == "Promoted" { print $6 }' | sort | xargs; }

is_fenced() { tool "$1" cibadmin -Q --xpath "//node_state[@uname='$2'][@expected='down']" > /dev/null; }

# The second node loses its power, and the first one sees it fenced.
lose() {
    say "$2 loses its power"
    power_off "$2" 2> /dev/null
    await is_fenced "$1" "$2"
}

if [ "$3" = machine ]; then machine "$4" "$5"; fi

trap '[ $? = 0 ] || [ -z "${OCF_HOLD:-}" ] || { say holding; sleep infinity; }' EXIT
cd /
make_network
mkdir -p "$folder"/n{1,2,3}
prepare
write_fence_agent
"$program" node keygen "$folder/key" > /dev/null
cat > "$folder/cluster.yaml" << END
name: replicas
key-file: key
timing: {token: 8s}
quorum: {wait-for-all: true}
nodes:
  n1: {address: 10.78.0.1}
  n2: {address: 10.78.0.2}
  n3: {address: 10.78.0.3}
fencing:
  - {id: power, agent: fence_lab, targets: [n1, n2, n3]}
resources:
  - id: db
    start-timeout: 8m
    stop-timeout: 5m
    monitor-timeout: 5m
$(resource)
END
switch &
for name in n1 n2 n3; do power_on $name; done
exercise
ocf n3 status > "$folder/status"
if grep 'does not support' "$folder/status"; then fail 'a call was not supported'; fi
say passed
