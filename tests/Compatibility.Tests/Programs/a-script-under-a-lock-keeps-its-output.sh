# A script writes its backup through a process that outlasts it. `cat` ends when that process has ended.
ocf lock run backup -- bash -c 'exec > >(sleep 2; gzip > backup.gz); seq 1000' 2>&1 | cat
[ "${PIPESTATUS[0]}" = 0 ]
zcat backup.gz | cmp - <(seq 1000)
echo 'it works'
