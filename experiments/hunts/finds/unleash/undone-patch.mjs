// Patches a strategy's rollout and its title. Both patches first test that neither has changed, so only one may succeed.
import { client, compareOrders, withServer } from '../http-server.mjs';

const UNCHANGED = [{ op: 'test', path: '/parameters/rollout', value: '100' }, { op: 'test', path: '/title', value: 'old' }];

await withServer(url => compareOrders(10, async (name, both) => {
  const send = client(`${url}/api/admin`, { Authorization: '*:*.only-for-tests' });
  await send('POST', '/projects/default/features', { name });
  const strategies = `/projects/default/features/${name}/environments/development/strategies`;
  const parameters = { rollout: '100', stickiness: 'default', groupId: name };
  const { id } = await send('POST', strategies, { name: 'flexibleRollout', title: 'old', parameters });
  let accepted = 0, refusal;
  const patch = (path, value) => send('PATCH', `${strategies}/${id}`, [...UNCHANGED, { op: 'replace', path, value }])
    .then(() => accepted++, error => (refusal = error));
  await both(() => patch('/parameters/rollout', '0'), () => patch('/title', 'new'));
  if (accepted === 0) throw refusal;
  const strategy = await send('GET', `${strategies}/${id}`);
  return `${accepted} accepted, rollout ${strategy.parameters.rollout}, ${strategy.title} title`;
}));
