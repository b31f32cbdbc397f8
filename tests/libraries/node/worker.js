// SPDX-License-Identifier: GPL-3.0-or-later
// BullMQ's job lock. The protocol is described in README.md. To lock is to start a worker and wait until it processes
// the queue's only job, and to unlock is to finish that job.
'use strict';
const { once } = require('node:events');
const { createInterface } = require('node:readline');
const { Queue, Worker } = require('bullmq');

class JobLock {
  constructor(uri, name, leaseMs) {
    const { hostname, port } = new URL(uri);
    this.connection = { host: hostname, port: Number(port), connectTimeout: 120_000 };
    this.lockDuration = leaseMs > 0 ? leaseMs : 30_000;
    this.queue = new Queue(name, { connection: this.connection });
    this.queue.on('error', console.error);
  }

  async lock() {
    // BullMQ ignores the job if its ID exists. Only a worker that finds it there looks for stalled jobs, so a job
    // whose lock is gone stays active until there is a waiter.
    const exists = Boolean(await this.queue.getJob('run'));
    await this.queue.add('send-invoices', {}, { jobId: 'run', removeOnComplete: true });
    await new Promise((started) => {
      const work = () => new Promise((finish) => {
        this.finish = finish;
        started();
      });
      const { connection, lockDuration } = this;
      const options = { connection, lockDuration, stalledInterval: 1000, skipStalledCheck: !exists };
      this.worker = new Worker(this.queue.name, work, options);
      this.worker.on('error', console.error);
    });
    return true;
  }

  async try() {
    return await this.queue.getJobState('run') !== 'active' && this.lock();
  }

  async unlock() {
    const completed = once(this.worker, 'completed'); // rejected if the worker has lost the lock
    this.finish();
    await completed;
    await this.worker.close();
    return true;
  }

  async close() {
    await Promise.all([this.worker?.close(true), this.queue.close()]);
    return true;
  }
}

const clients = new Map();

async function run([client, verb, uri, , name, leaseMs]) {
  if (!clients.has(client)) clients.set(client, new JobLock(uri, name, Number(leaseMs)));
  return clients.get(client)[verb]();
}

createInterface({ input: process.stdin }).on('close', () => process.exit(0)).on('line', (line) => {
  const [id, ...request] = line.split(' ');
  run(request).then(
    (result) => console.log(`${id} ${result}`),
    (error) => console.log(`${id} error ${String(error).replaceAll('\n', ' ')}`));
});
