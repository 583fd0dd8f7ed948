#!/bin/sh
# Runs java with the classes that the experiment has built, and with the system's jars. The command of the corpus sets
# CLASSPATH to those jars.
exec java -cp "classes:$CLASSPATH" "$@"
