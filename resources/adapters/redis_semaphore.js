// SPDX-License-Identifier: GPL-3.0-or-later
// redis-semaphore's Mutex, whose watchdog renews the lock. In a folder with `npm install ioredis redis-semaphore`, run:
// lockscope-cli stress --uri sandbox: --adapter -- node redis_semaphore.js
const load = require('node:module').createRequire(`${process.cwd()}/`);
const Redis = load('ioredis');
const { Mutex } = load('redis-semaphore');
const mutexes = []; // by thread, which is an asynchronous task here
let client;

const operations = {
  async init({ servers, prefix }) {
    // The library puts "mutex:" before each key, so the lab's prefix has to go in front of that.
    client = new Redis(servers[0].url, { keyPrefix: prefix, retryStrategy: () => 200 }).on('error', () => {});
    await client.ping();
    return { name: `redis-semaphore ${load('redis-semaphore/package.json').version}`, features: ['wait', 'threads'] };
  },
  async acquire({ key, ttl_ms, wait_ms = 0, thread = 0 }) {
    const attempts = wait_ms > 0 ? { acquireTimeout: wait_ms } : { acquireAttemptsLimit: 1, retryInterval: 0 };
    const mutex = (mutexes[thread] = new Mutex(client, key, { lockTimeout: ttl_ms, onLockLost() {}, ...attempts }));
    return { ok: await mutex.tryAcquire(), token: mutex.identifier };
  },
  extend: () => Promise.reject(new Error('the library renews its locks automatically')),
  release: ({ thread = 0 }) => mutexes[thread].release(),
};

process.on('unhandledRejection', console.error); // a failed renewal would otherwise end the process
require('node:readline').createInterface({ input: process.stdin }).on('line', async (line) => {
  const request = JSON.parse(line);
  const reply = await operations[request.op](request).then((fields) => ({ ok: true, ...fields }),
    (error) => ({ error: String(error) }));
  console.log(JSON.stringify({ id: request.id, ...reply }));
}).on('close', () => process.exit());
