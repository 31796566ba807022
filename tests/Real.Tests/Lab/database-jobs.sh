#!/bin/sh
# The applications of database-site.sh. Each job is repeated until its process group is ended, and notes its name in
# FOLDER/jobs-done when it succeeds. They connect to the cluster's address, by TLS.
#
#   database-jobs.sh FOLDER BINDIR JOB...
set -u
folder=$1 bin=$2
shift 2
export PGHOST=10.78.0.100 PGUSER=writer PGPASSWORD=secret PGSSLMODE=require PGGSSENCMODE=disable PGAPPNAME=job
target='dbname=postgres connect_timeout=5 tcp_user_timeout=3000 keepalives_idle=1 keepalives_interval=1'

run() { printf '%s\n' "$@" | "$bin/psql" -XqAt -v ON_ERROR_STOP=1 "$target"; }

# A vacuum by pgbench would empty the history, against which the balances are checked.
transfers() { "$bin/pgbench" --no-vacuum --client 2 --rate 10 --time 5 "$target"; }

# A standby that starts from a checkpoint with more than 64 open subtransactions admits no session.
batch() {
    run 'begin;' 'call batch();' 'checkpoint;' '\! sleep 5' 'commit;' 'checkpoint;' && sleep 5
}

# The numbers of each writer end in three digits of its own.
long() {
    run 'begin isolation level repeatable read;' "insert into numbers values (${round}201);" '\! sleep 15' 'commit;' &&
        echo "${round}201" >> "$folder/acknowledged-long"
}

# A prepared transaction is a promise too. The next round commits it, on whichever copy is the primary then.
prepared() {
    run "select format('commit prepared %L', gid) from pg_prepared_xacts \\gexec" \
        'begin;' "insert into numbers values (${round}202);" "prepare transaction '$round';" &&
        echo "${round}202" >> "$folder/acknowledged-prepared" && sleep 5
}

ddl() (
    PGUSER=admin
    run 'begin;' 'drop table if exists report;' 'drop role if exists reader;' 'create role reader;' \
        'create table report as select generate_series(1, 500) line;' 'grant select on report to reader;' 'commit;' \
        'create index on report (line);' 'alter table report set tablespace space;' \
        'reindex table pg_authid;' 'vacuum full pg_database;' && sleep 7
)

repeat() {
    round=0
    while round=$((round + 1)); do
        if "$1" > /dev/null; then echo "$1" >> "$folder/jobs-done"; else sleep 2; fi
    done
}

for job; do repeat "$job" & done
wait
