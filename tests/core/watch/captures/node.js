// SPDX-License-Identifier: GPL-3.0-or-later
// Records node.txt with redlock 5.0.0-beta.2 and redis-semaphore 5 on ioredis:
//   redis-server --port 7411 --bind 127.0.0.1 --protected-mode no --save '' &
//   node node.js 7411 > node.txt
// Each client connects from its own address, 127.0.0.N. The capture starts while the locks are already held.
const { spawn } = require('child_process');
const { setTimeout: sleep } = require('timers/promises');
const Redis = require('ioredis');
const Redlock = require('redlock').default;
const { Mutex, Semaphore } = require('redis-semaphore');

const port = process.argv[2];
const net = require('net');
function connect(host) {
  class Connector {
    check() { return true; }
    disconnect() {}
    async connect() { return net.connect({ port, host: '127.0.0.1', localAddress: `127.0.0.${host}` }); }
  }
  return new Redis({ Connector });
}
const redlock = (host) => new Redlock([connect(host)], { retryCount: -1, retryDelay: 400, retryJitter: 50 });
const options = { lockTimeout: 2500, acquireTimeout: 60000, retryInterval: 400 };

async function deadlock(host, first, second) {
  const client = connect(host);
  await new Mutex(client, first, options).acquire();
  await sleep(300);
  await new Mutex(client, second, options).acquire();
}

async function main() {
  redlock(11).using(['report'], 2000, () => sleep(60000));
  deadlock(21, 'invoice', 'ledger');
  deadlock(22, 'ledger', 'invoice');
  for (const host of [31, 32]) new Semaphore(connect(host), 'exports', 2, options).acquire();
  await sleep(500);
  redlock(12).acquire(['report'], 2000);
  new Semaphore(connect(33), 'exports', 2, options).acquire();
  await sleep(500);
  const monitor = spawn('redis-cli', ['-p', port, 'MONITOR'], { stdio: ['ignore', 'inherit', 'inherit'] });
  await sleep(1000);
  const slow = await redlock(41).acquire(['payout'], 1000);
  const next = await redlock(42).acquire(['payout'], 5000);
  await slow.redlock.release(slow, { retryCount: 0 }).catch(() => {});
  await next.release();
  await sleep(2000);
  monitor.kill();
  process.exit(0);
}
main();
