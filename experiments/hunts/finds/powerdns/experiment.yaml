question: Do PowerDNS' requests on zones end as they would one after the other?
services:
  powerdns: {command: [./start.sh, $STORAGE, $ADDRESS, "8081"]}
workload:
  port: 8081
  headers: {X-API-Key: only-for-tests}
  check: serial
  # These are the requests on zones and their metadata, of those that `glomers init` derives from the OpenAPI description.
  requests:
    zone: {http: POST /api/v1/servers/localhost/zones, send: {name: "z${unique}.test.", kind: Native}}
    edit-zone:
      http: PATCH /api/v1/servers/localhost/zones/$zone.id
      send: {rrsets: [{name: "h${unique}.$zone.name", type: TXT, ttl: 60, changetype: REPLACE, records: [{content: '"t"'}]}]}
    put-zone-kind: {http: PUT /api/v1/servers/localhost/zones/$zone.id, send: {kind: $Native|Master|Slave}}
    delete-zone: {http: DELETE /api/v1/servers/localhost/zones/$zone.id}
    get-zone: {read-only: true, http: GET /api/v1/servers/localhost/zones/$zone.id}

    add-metadata: {http: POST /api/v1/servers/localhost/zones/$zone.id/metadata, send: {kind: X-NOTE, metadata: [m$unique]}}
    put-metadata: {http: PUT /api/v1/servers/localhost/zones/$zone.id/metadata/$add-metadata.kind, send: {metadata: [m$unique]}}
    delete-metadata: {http: DELETE /api/v1/servers/localhost/zones/$zone.id/metadata/$add-metadata.kind}
    get-metadata: {read-only: true, http: GET /api/v1/servers/localhost/zones/$zone.id/metadata}
