// SPDX-License-Identifier: GPL-3.0-or-later
// node-redlock 4 or 5. In a folder with `npm install ioredis redlock`, run:
// lockscope-cli stress --uri 'sandbox:?masters=3' --adapter -- node node_redlock.js
const load = require('node:module').createRequire(`${process.cwd()}/`);
const Redis = load('ioredis');
const Redlock = load('redlock').default ?? load('redlock');
let redlock, lock;

// A master that is down must fail its vote at once, instead of queueing the command.
const options = { enableOfflineQueue: false, maxRetriesPerRequest: 0, retryStrategy: () => 50, lazyConnect: true };
const operations = {
  async init({ servers }) {
    const clients = servers.map(({ url }) => new Redis(url, options).on('error', () => {}));
    await Promise.all(clients.map((client) => client.connect()));
    redlock = new Redlock(clients, { retryCount: 0 });
    return { name: 'node-redlock' };
  },
  acquire: async ({ key, ttl_ms }) => ({ token: (lock = await redlock.acquire([key], ttl_ms)).value }),
  extend: async ({ ttl_ms }) => void (lock = await lock.extend(ttl_ms)),
  release: async () => void (await redlock.release(lock)),
};

(async () => {
  for await (const line of require('node:readline').createInterface({ input: process.stdin })) {
    const request = JSON.parse(line);
    // The library throws the same error whether the lock is held or too few masters replied.
    const reply = await operations[request.op](request).then((fields) => ({ ok: true, ...fields }),
      (error) => (/^(Lock|Execution)Error$/.test(error.name) ? { ok: false } : { error: String(error) }));
    console.log(JSON.stringify({ id: request.id, ...reply }));
  }
  process.exit();
})();
