# MariaDB with Galera. See replicas.sh.
prepare() {
    install -d -o mysql -g mysql "$folder/n1/database"
    mariadb-install-db --no-defaults --user=mysql --datadir="$folder/n1/database" --innodb-log-file-size=8M > /dev/null
    for name in n2 n3; do cp -a "$folder/n1/database" "$folder/$name/"; done
}

furnish() {
    cat > /run/node/my.cnf << END
[mysqld]
binlog_format = ROW
innodb_buffer_pool_size = 32M
innodb_log_file_size = 8M
innodb_use_native_aio = 0
wsrep_on = ON
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_provider_options = "gcache.size=8M;evs.suspect_timeout=PT15S;evs.inactive_timeout=PT30S;evs.install_timeout=PT15S"
wsrep_cluster_address = gcomm://n1,n2,n3
wsrep_node_address = 10.78.0.${1#n}
END
}

resource() {
    cat << END
    agent: "ocf:heartbeat:galera"
    params:
      wsrep_cluster_address: "gcomm://n1,n2,n3"
      config: /run/node/my.cnf
      datadir: /run/node/database
      log: /run/node/mariadb.log
    clone: {promotable: true, promoted-max: 3}
    monitor: 20s
END
}

sql() { on "$1" timeout 120 mariadb --no-defaults -S /run/mysqld/mysqld.sock -BNe "$2" test; }

write() { sql "$1" 'insert into items select null from seq_1_to_100'; }

rows() { sql "$1" 'set wsrep_sync_wait = 1; select count(*) from items'; }

exercise() {
    await is 'n1 n2 n3' promoted n3
    sql n1 'create table items (n int auto_increment primary key)'
    write n1
    lose n3 n1
    await is 100 rows n2
    write n2
    power_on n1
    await is 'n1 n2 n3' promoted n3
    expect 200 rows n1

    # At equal positions the agent bootstraps the last node, so that is the one to be outdated.
    lose n2 n3
    await is 200 rows n2
    write n2
    say 'all machines lose their power'
    for name in n1 n2; do power_off $name; done
    for name in n1 n2 n3; do power_on $name; done
    for name in n1 n2 n3; do await is 300 rows $name; done
    await is 'n1 n2 n3' promoted n3
    say 'each node has all 300 rows'
}
