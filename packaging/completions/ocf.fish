complete --command ocf --arguments '(ocf completion --of (commandline --current-process --cut-at-cursor) 2> /dev/null)'
