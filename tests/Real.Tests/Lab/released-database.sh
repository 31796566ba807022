#!/bin/sh
# Records the disks of machines with Ocf's PostgreSQL agent, or resumes from such a recording.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       released-database.sh OCF FOLDER NODES record|resume BINDIR ARCHIVE
set -eu
program=$1 folder=$2
. "${0%/*}/database-machines.sh"

# insert FIRST LAST: each copy must then have the numbers from 1 to LAST.
insert() {
    until_done 600 all_stream
    sql "$primary" "insert into numbers select generate_series($1, $2)"
    for each in $numbers; do
        until_done 300 answers "$each" 'select count(*), min(number), max(number) from numbers' "$2|1|$2"
    done
}

# A copy's id is the number in this file XOR the file's time of birth, so unpacked data would count as a restored
# backup, which is never promoted. The archive has the id itself, and this converts in either direction.
toggle_births() {
    for file in "$folder"/n?"$data/ocf.id"; do
        birth=$(LC_ALL=C stat -c %.9W "$file") id=$(cat "$file")
        nanoseconds=$((1${birth#*.} - 1000000000))
        printf '%08X%08X\n' $((0x${id%????????} ^ ${birth%.*})) $((0x${id#????????} ^ nanoseconds)) > "$file"
    done
}

# From 0.4.0 on the agent remembers the birth and the inode of the folder "base", and unpacking changes both.
renew_folder_identities() {
    for file in "$folder"/n?"$data.ocf/parts"; do
        [ -e "$file" ] || continue
        base=${file%.ocf/parts}/base
        birth=$(LC_ALL=C stat -c %.9W "$base")
        nanoseconds=$((1${birth#*.} - 1000000000))
        sed -i "s/^base .*/base $(((${birth%.*} << 32) + nanoseconds)) $(stat -c %i "$base")/" "$file"
    done
}

# The database has had a switchover, and its last rows are only in the WAL when all machines lose power.
record() {
    install_postgresql
    switch_all_on
    write_cluster ''
    until_done 600 all_stream
    sql "$primary" 'create table numbers (number bigint primary key)'
    insert 1 500
    until_done 30 ocf 1 resource switchover db
    insert 501 1000
    for each in $numbers; do lose_power "$each"; done
    toggle_births
    # The dictionary spans a copy, so the other copies take almost no room.
    (cd "$folder" && tar -c --exclude=agents --exclude=running --exclude='*/set-aside/*/*' cluster.yaml* key n?) |
        xz --lzma2=preset=3,dict=192MiB > "$archive"
}

resume() {
    tar -xf "$archive" -C "$folder"
    data=/$(cd "$folder/n1" && echo var/lib/postgresql/*/main)
    toggle_births
    renew_folder_identities
    # A new copy has new files, so a second link to an old one shows it, whatever the agent logs.
    for each in $numbers; do ln "$folder/n$each$data/base/1/1259" "$folder/original-$each"; done
    switch_all_on
    insert 1001 1500
    for each in $numbers; do
        [ "$folder/n$each$data/base/1/1259" -ef "$folder/original-$each" ] || fail "n$each has a new copy"
    done
    say 'all copies are kept'
}

[ "$3" != machine ] || machine "$4" "$5"
numbers=$(seq "$3") bin=$5 archive=$6
make_network
write_fence_agent
switch &
trap keep_evidence EXIT
$4
