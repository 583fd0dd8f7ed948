#!/usr/bin/env bash
# Computes after its first message, so that the test can stop the tracer in the middle of a step.
read -r
while :; do ((turns++)); done
