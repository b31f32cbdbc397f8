// SPDX-License-Identifier: GPL-3.0-or-later
// node-redlock 4 or 5. In a folder with `npm install ioredis redlock`, run:
// lockscope-cli stress --uri 'sandbox:?masters=3' --adapter -- node node_redlock.js
const load = require('node:module').createRequire(`${process.cwd()}/`);
const Redis = load('ioredis');
const Redlock = load('redlock').default ?? load('redlock');
const locks = []; // by thread, which is an asynchronous task here
let clients;

// A master that is down must fail its vote at once, instead of queueing the command.
const options = { enableOfflineQueue: false, maxRetriesPerRequest: 0, retryStrategy: () => 50, lazyConnect: true };
const operations = {
  async init({ servers }) {
    clients = servers.map(({ url }) => new Redis(url, options).on('error', () => {}));
    await Promise.all(clients.map((client) => client.connect()));
    return { name: 'node-redlock', features: ['wait', 'threads'] };
  },
  async acquire({ key, ttl_ms, wait_ms = 0, thread = 0 }) {
    const redlock = new Redlock(clients, { retryCount: Math.ceil(wait_ms / 50), retryDelay: 50, retryJitter: 10 });
    locks[thread] = await redlock.acquire([key], ttl_ms);
    locks[thread].redlock = new Redlock(clients, { retryCount: 0 }); // only the acquisition is retried
    return { token: locks[thread].value };
  },
  extend: async ({ ttl_ms, thread = 0 }) => void (locks[thread] = await locks[thread].extend(ttl_ms)),
  release: async ({ thread = 0 }) => void (await locks[thread].redlock.release(locks[thread])),
};

require('node:readline').createInterface({ input: process.stdin }).on('line', async (line) => {
  const request = JSON.parse(line);
  // The library throws the same error whether the lock is held or too few masters replied.
  const reply = await operations[request.op](request).then((fields) => ({ ok: true, ...fields }),
    (error) => (/^(Lock|Execution)Error$/.test(error.name) ? { ok: false } : { error: String(error) }));
  console.log(JSON.stringify({ id: request.id, ...reply }));
}).on('close', () => process.exit());
