// Sends the requests of npm's commands. Starting npm itself for each operation would be too slow.
const { createHash } = require('node:crypto');
const { serve, Failed, ServerError } = require('./glomers.cjs');

const REGISTRY = 'http://verdaccio:4873';
const shasum = content => createHash('sha1').update(content).digest('hex');

/** Returns the body of the response, or null if a read finds nothing. */
async function send(method, path, body) {
  const response = await fetch(REGISTRY + path, { method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) });
  const text = await response.text();
  if (response.status === 404 && method === 'GET') return null;
  if (response.status >= 500) throw new ServerError(response.status, text);
  if (!response.ok) throw new Error(`${response.status} ${text}`);
  return text;
}

async function publish(name, version, content) {
  const file = `${name}-${version}.tgz`;
  await send('PUT', `/${name}`, {
    name,
    'dist-tags': { latest: version },
    versions: { [version]: { name, version, dist: { shasum: shasum(content), tarball: `${REGISTRY}/${name}/-/${file}` } } },
    _attachments: { [file]: { data: btoa(content), length: content.length } },
  });
}

const readDocument = async name => JSON.parse(await send('GET', `/${name}?write=true`));
const versions = async name => Object.keys((await readDocument(name))?.versions ?? {});

async function tag(name) {
  const [version] = await versions(name);
  if (!version) throw new Failed('The package has no version.');
  await send('PUT', `/-/package/${name}/dist-tags/stable`, version);
}

async function unpublish(name) {
  const document = await readDocument(name);
  if (!document) throw new Failed('The package does not exist.');
  await send('DELETE', `/${name}/-rev/${document._rev}`);
}

/** Describes each listed version that npm could not install. */
async function broken(...names) {
  const problems = [];
  for (const name of names) {
    for (const { version, dist } of Object.values((await readDocument(name))?.versions ?? {})) {
      const tarball = await send('GET', `/${name}/-/${name}-${version}.tgz`);
      if (tarball === null) problems.push(`${name}@${version} has no tarball`);
      else if (shasum(tarball) !== dist.shasum) problems.push(`${name}@${version} has a wrong checksum`);
    }
  }
  return problems;
}

serve({ publish, tag, unpublish, versions, broken });
