#!/bin/sh
# The years of a database, by the manual and under pgbench: the named steps of database-years.sh and
# database-mishaps.sh, in a row. Three machines have Debian's PostgreSQL, and NEWEST has the programs of a later major
# version.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       database-procedures.sh OCF FOLDER COUNT BINDIR NEWEST BEGINNING STEP...
set -eu
program=$1 folder=$2 numbers=$(seq 3)
for part in machines years mishaps; do . "${0%/*}/database-$part.sh"; done

if [ "$3" = machine ]; then machine "$4" "$5"; fi

bin=$4 newest=$5 begin=$6
shift 6
$begin
run_each "$@"
check_all
