// Publishes versions of one package, as `npm publish` does. YAML cannot say this, since a version is the name of a field.
const { serve, ServerError } = require('./glomers.cjs');
const url = 'http://verdaccio:4873/demo';
async function send(options) {
  const response = await fetch(url, options);
  if (response.status >= 500) throw new ServerError(response.status, await response.text());
  if (!response.ok) throw new Error(`${response.status} ${await response.text()}`);
  return response.json();
}
serve({
  publish: version => send({ method: 'PUT', headers: { 'content-type': 'application/json' }, body: JSON.stringify({
    name: 'demo', 'dist-tags': { latest: version }, _attachments: { [`demo-${version}.tgz`]: { data: 'aGVsbG8=', length: 5 } },
    versions: { [version]: { name: 'demo', version, dist: { tarball: `${url}/-/demo-${version}.tgz` } } } }) }),
  versions: async () => Object.keys((await send()).versions),
});
