question: Do Verdaccio's requests end as they would one after the other?
services:
  verdaccio: {command: [./start.sh, $STORAGE, $ADDRESS, "4873"], ready: GET /-/ping}
workload:
  port: 4873
  check: {serial: {kills: false}}  # The documentation promises nothing about crashes.
  # These are the requests of npm's commands publish, dist-tag and unpublish. Each round has a package in a scope of its own.
  requests:
    create:
      http: PUT /@s${unique}%2fdemo
      capture: {scope: s$unique}
      send:
        name: "@s${unique}/demo"
        dist-tags: {latest: 1.0.0}
        versions: {1.0.0: {name: "@s${unique}/demo", version: 1.0.0, dist: {tarball: "http://verdaccio/demo/-/demo-1.0.0.tgz"}}}
        _attachments: {demo-1.0.0.tgz: {data: aGVsbG8=, length: 5}}
    publish:
      http: PUT /@${scope}%2fdemo
      send:
        name: "@${scope}/demo"
        dist-tags: {latest: 1.1.0}
        versions: {1.1.0: {name: "@${scope}/demo", version: 1.1.0, dist: {tarball: "http://verdaccio/demo/-/demo-1.1.0.tgz"}}}
        _attachments: {demo-1.1.0.tgz: {data: aGVsbG8=, length: 5}}
    publish-next:
      http: PUT /@${scope}%2fdemo
      send:
        name: "@${scope}/demo"
        dist-tags: {next: 2.0.0}
        versions: {2.0.0: {name: "@${scope}/demo", version: 2.0.0, dist: {tarball: "http://verdaccio/demo/-/demo-2.0.0.tgz"}}}
        _attachments: {demo-2.0.0.tgz: {data: aGVsbG8=, length: 5}}
    add-tag: {http: "PUT /-/package/@${scope}%2fdemo/dist-tags/stable", send: 1.0.0}
    remove-tag: {after: add-tag, http: "DELETE /-/package/@${scope}%2fdemo/dist-tags/stable"}
    document: {weight: 0, http: "GET /@${scope}%2fdemo?write=true", capture: {revision: $reply._rev}}
    unpublish: {http: "DELETE /@${scope}%2fdemo/-rev/$revision"}

    get-versions: {read-only: true, http: "GET /@${scope}%2fdemo", result: $reply.versions.*.version, pages: none}
    get-tags: {read-only: true, http: "GET /-/package/@${scope}%2fdemo/dist-tags"}
    download-first: {read-only: true, http: "GET /@${scope}/demo/-/demo-1.0.0.tgz"}
    download: {read-only: true, http: "GET /@${scope}/demo/-/demo-1.1.0.tgz"}
    download-next: {read-only: true, http: "GET /@${scope}/demo/-/demo-2.0.0.tgz"}
