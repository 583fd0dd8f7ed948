// Adds two entries of one kind to the metadata of a zone.
import { client, compareOrders, withServer } from '../http-server.mjs';

await withServer(url => compareOrders(20, async (name, both) => {
  const send = client(`${url}/api/v1/servers/localhost`, { 'X-API-Key': 'only-for-tests' });
  const zone = await send('POST', '/zones', { name: `${name}.test.`, kind: 'Native' });
  const add = value => send('POST', `/zones/${zone.id}/metadata`, { kind: 'X-NOTE', metadata: [value] });
  await both(() => add('a'), () => add('b'));
  const { metadata } = await send('GET', `/zones/${zone.id}/metadata/X-NOTE`);
  return metadata.sort().join(' and ');
}));
