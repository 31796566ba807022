# PostgreSQL under pgsqlms, with synchronous replication. See replicas.sh.
bin=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1)

as_postgres() { runuser -u postgres -- "$bin/$1" "${@:2}" > /dev/null; }

prepare() {
    local first=$folder/n1/database
    install -d -o postgres -m 700 "$folder"/n{1,2,3}/database
    as_postgres initdb -A trust --no-sync -D "$first"
    echo 'host all,replication all 10.78.0.0/24 trust' >> "$first/pg_hba.conf"
    printf '%s\n' "listen_addresses = '*'" "synchronous_standby_names = '*'" 'shared_buffers = 16MB' \
        'wal_keep_size = 256MB' 'wal_receiver_timeout = 15s' 'logging_collector = on' >> "$first/postgresql.conf"
    as_postgres pg_ctl -D "$first" -o "-k ''" -w start
    for name in n2 n3; do as_postgres pg_basebackup -h 127.0.0.1 -D "$folder/$name/database" -c fast --no-sync; done
    as_postgres pg_ctl -D "$first" -w stop
    for name in n1 n2 n3; do
        echo "primary_conninfo = 'host=n1,n3,n2 target_session_attrs=primary application_name=$name'" \
            >> "$folder/$name/database/postgresql.conf"
    done
}

furnish() { install -d -o postgres /run/postgresql; }

resource() {
    cat << END
    agent: "ocf:heartbeat:pgsqlms"
    params: {bindir: $bin, pgdata: /run/node/database}
    clone: {promotable: true, notify: true}
    monitor: 15s
END
}

sql() { PGCONNECT_TIMEOUT=5 timeout 120 "$bin/psql" -h "10.78.0.${1#n}" -U postgres -XqAtc "$2"; }

write() { sql "$1" 'insert into rows select generate_series(1, 100)'; }

rows() { sql "$1" 'select count(*) from rows'; }

is_scored() { [ "$(tool "$1" crm_master -r db -N "$1" -l forever -Gq)" -gt 1 ]; }

crash() {
    say "PostgreSQL crashes on $1"
    on "$1" runuser -u postgres -- "$bin/pg_ctl" -D /run/node/database -m immediate stop
}

has_primary() { primary=$(promoted n3) && [ -n "$primary" ]; }

exercise() {
    await is n1 promoted n3
    sql n1 'create table rows (n int)'
    write n1
    await is_scored n2
    await is_scored n3

    say 'switchover to n2'
    ocf n3 resource move db n2 --no-wait
    await is n2 promoted n3
    write n2
    await is 200 rows n1
    await is 1001 tool n2 crm_master -r db -l forever -Gq

    crash n3
    write n2
    await is 300 rows n3
    crash n2
    # The agent starts the crashed primary once before it is demoted, so the server's role proves nothing.
    await is 2 grep -c 'promote db: exit code 0' "$folder/nodes/n2"
    write n2
    for name in n1 n3; do await is 400 rows $name; done
    for name in n1 n3; do await is_scored $name; done

    write n2
    lose n3 n2
    await has_primary
    expect 500 rows "$primary"
    write "$primary"
    for name in n1 n3; do await is 600 rows $name; done
    say "$primary is the primary, with all 600 rows"
}
