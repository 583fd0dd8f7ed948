#!/bin/sh
# The spam service, the list of login providers and the limit of one comment a minute are off.
export PG_DB=postgres PG_USER=postgres JWT_TOKEN=only-for-tests MARKDOWN_TEX=false DISABLE_REGION=true
export AKISMET_KEY=false OAUTH_URL='data:,{"services":[]}' IPQPS=0
exec node node_modules/@waline/vercel/vanilla.js
