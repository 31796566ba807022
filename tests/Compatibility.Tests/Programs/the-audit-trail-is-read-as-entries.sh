# The events of a topic are entries of the replicated state, and `ocf report` of 0.3.0 reads the audit trail so.
ocf state set app/first 1
ocf state list 'cluster/audit#' | grep 'change=set key=.*app/first'
ocf state watch 'cluster/audit#' > watched &
until grep app/first watched; do sleep 0.2; done
ocf state set app/second 2
until grep app/second watched; do sleep 0.2; done
echo 'it works'
