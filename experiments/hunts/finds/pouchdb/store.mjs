// Two databases on LevelDB in one process, which replicate to each other. The replica compacts itself after each write.
import { setTimeout as sleep } from 'node:timers/promises';
import PouchDB from 'pouchdb';
import find from 'pouchdb-find';
import { Failed, serve } from './glomers.cjs';

PouchDB.plugin(find);
const open = name => new PouchDB(`${process.argv[2]}/${name}`, { auto_compaction: name === 'replica' });
const databases = { main: open('main'), replica: open('replica') };
const { main } = databases;
const followed = new Map(); // The revision of each document of main, according to a live feed of changes.
const INDEX = { ddoc: 'mango', name: 'size', index: { fields: ['size'] } };

const unlessMissing = error => (error.status === 404 ? undefined : Promise.reject(error));
const documents = async db => (await db.allDocs({ include_docs: true })).rows.map(row => row.doc);
const sync = async () => void await main.sync(databases.replica);
/** The fields of a document with an attachment. `text` says what the attachment should contain. */
const attachment = text => ({ text, _attachments: { file: { content_type: 'text/plain', data: Buffer.from(text) } } });

/** Reads a document, and writes it back with these fields. */
async function change(name, id, fields) {
  const old = await databases[name].get(id).catch(unlessMissing);
  await databases[name].put({ _id: id, ...old, ...fields }).catch(error => {
    throw error.status === 409 ? new Failed('conflict') : error;
  });
}

/** Deploys a version of the view. All versions emit the same rows. */
const redefine = version => change('main', '_design/sizes', {
  views: { sizes: { map: `function (doc) { /* ${version} */ if (doc.size) emit(doc.size); }` } },
});

/** The documents that have a size, as the view and the Mango index list them. */
async function query(name) {
  const view = (await databases[name].query('sizes')).rows.map(row => `${row.id}=${row.key}`);
  const index = (await databases[name].find({ selector: { size: { $gt: 0 } } })).docs.map(doc => `${doc._id}=${doc.size}`);
  return { view, index };
}

/** Replicates, and describes what disagrees with the documents. */
async function audit() {
  const problems = [];
  const compare = (what, found, expected) => {
    if (String(found.sort()) !== String(expected.sort())) problems.push(`${what} has [${found}] instead of [${expected}]`);
  };
  const revisions = docs => docs.map(doc => `${doc._id}@${doc._rev}`);
  await sync();
  await sleep(100); // The live feed may lag.
  compare('the live feed', [...followed].map(entry => entry.join('@')), revisions(await documents(main)));
  compare('the replica', revisions(await documents(databases.replica)), revisions(await documents(main)));
  for (const [name, db] of Object.entries(databases)) {
    const docs = await documents(db);
    const changes = (await db.changes()).results.filter(each => !each.deleted);
    compare(`the changes feed of ${name}`, changes.map(each => `${each.id}@${each.changes[0].rev}`), revisions(docs));
    compare(`doc_count of ${name}`, [(await db.info()).doc_count], [docs.length]);
    for (const doc of docs.filter(each => each._attachments)) {
      compare(`the attachment of ${name}/${doc._id}`, [await db.getAttachment(doc._id, 'file').catch(String)], [doc.text]);
    }
    const sizes = docs.filter(doc => doc.size).map(doc => `${doc._id}=${doc.size}`);
    for (const [kind, rows] of Object.entries(await query(name))) compare(`the ${kind} of ${name}`, rows, sizes);
  }
  return problems;
}

const concurrentCalls = {
  add: number => main.put({ _id: `item-${number}`, number }),
  edit: (name, id, size) => change(name, id, { size }),
  attach: (name, id, text) => change(name, id, attachment(text)),
  remove: (name, id) => change(name, id, { _deleted: true }),
  /** Exchanges the attachments of two documents in one batch. */
  async swap(name) {
    const [first, second] = (await documents(databases[name])).filter(doc => doc.text);
    if (!second) throw new Failed('too few attachments');
    await databases[name].bulkDocs([{ ...first, ...attachment(second.text) }, { ...second, ...attachment(first.text) }]);
  },
  async copy(name, from, to) {
    const source = await databases[name].get(from).catch(unlessMissing);
    if (!source?.text) throw new Failed('no attachment');
    await change(name, to, attachment(source.text));
  },
  async resolve(name, id) {
    const doc = await databases[name].get(id, { conflicts: true }).catch(unlessMissing);
    for (const revision of doc?._conflicts ?? []) await databases[name].remove(id, revision);
  },
  sync,
  compact: name => databases[name].compact(),
  query,
  async reindex() {
    const old = (await main.getIndexes()).indexes.find(index => index.name === INDEX.name);
    return old ? main.deleteIndex(old) : main.createIndex(structuredClone(INDEX));
  },
  redefine,
  viewCleanup: () => main.viewCleanup(),
  read: async () => (await documents(main)).flatMap(doc => doc.number ?? []),
};

const exclusiveCalls = {
  audit,
  async resetReplica() {
    await databases.replica.destroy();
    databases.replica = open('replica');
    await sync();
  },
};

let allEnded = Promise.resolve(), exclusiveEnded = allEnded;

/** An exclusive call waits for all earlier calls, and any other call only for the exclusive ones. */
function scheduled(calls, isExclusive) {
  return Object.fromEntries(Object.entries(calls).map(([name, call]) => [name, async (...args) => {
    await sleep(200 - Date.now() % 200); // Most calls take no virtual time, so they overlap only if they begin together.
    const result = (isExclusive ? allEnded : exclusiveEnded).then(() => call(...args));
    allEnded = Promise.allSettled([allEnded, result]);
    if (isExclusive) exclusiveEnded = allEnded;
    return result;
  }]));
}

if (!await main.get('_design/sizes').catch(unlessMissing)) await redefine(1);
main.changes({ live: true }).on('change', ({ id, deleted, changes }) => (deleted ? followed.delete(id) : followed.set(id, changes[0].rev)));
serve({ ...scheduled(concurrentCalls, false), ...scheduled(exclusiveCalls, true) });
