question: Do PowerDNS' requests end as they would one after the other?
services:
  powerdns: {command: [./start.sh]}
workload:
  port: 18081
  headers: {X-API-Key: test}
init:
  bodies:
    POST /servers/{server_id}/zones: {name: "z${unique}.test.", kind: Native}
    PATCH /servers/{server_id}/zones/{zone_id}: {rrsets: [{name: "h${unique}.$zone.name", type: TXT, ttl: 60, changetype: REPLACE, records: [{content: '"t"'}]}]}
    POST /servers/{server_id}/zones/{zone_id}/metadata: {kind: X-NOTE, metadata: [m$unique]}
    POST /servers/{server_id}/zones/{zone_id}/cryptokeys: {keytype: ksk, active: true}
