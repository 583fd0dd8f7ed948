#!/bin/sh
export PHP_CLI_SERVER_WORKERS=4
exec php -d opcache.enable_cli=1 -d log_errors=0 -d session.save_path="$GLOMERS_STORAGE" -S "$1:8080" -t /usr/share/shaarli
