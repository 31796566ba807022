#!/bin/sh
# Starts the databases that the examples of transactions name. They end with their machine.
set -eu
echo '127.0.0.1 db1 db2' >> /etc/hosts
cd /run

bin=$(find /usr/lib/postgresql -name bin | sort -V | tail -n 1)
postgres() { setpriv --reuid postgres --regid postgres --clear-groups "$@"; }
install -d -o postgres orders postgresql
postgres "$bin/initdb" --auth trust --username root orders
postgres "$bin/pg_ctl" start -D orders -l orders/log -o '-c max_prepared_transactions=10'
"$bin/createdb" orders

mkdir -p maria/stock
mariadbd --no-defaults --user=root --datadir=/run/maria --socket=/run/maria/socket --skip-grant-tables \
    --innodb-log-file-size=8M > maria/log 2>&1 &
until [ -S maria/socket ]; do
    kill -0 $! || { cat maria/log; exit 1; }
    sleep 0.2
done
