// Adds two legal values to a context field.
import { client, compareOrders, withServer } from '../http-server.mjs';

await withServer(url => compareOrders(10, async (name, both) => {
  const send = client(`${url}/api/admin`, { Authorization: '*:*.only-for-tests' });
  await send('POST', '/context', { name });
  const add = value => send('POST', `/context/${name}/legal-values`, { value });
  await both(() => add('a'), () => add('b'));
  const { legalValues } = await send('GET', `/context/${name}`);
  return legalValues.map(({ value }) => value).sort().join(' and ');
}));
