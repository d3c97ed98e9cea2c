// The clients of `store.py PROGRAM applications`: store_applications.js MILLISECONDS ROUNDS PORT…
// Each server gets short windows in turn. For each workload, it prints a line of JSON with the rates of all rounds.
const assert = require("node:assert/strict");
const { randomUUID } = require("node:crypto");
const { Queue, Worker } = require("bullmq");
const Redis = require("ioredis");

const CLIENTS = 50;
const [milliseconds, rounds, ...ports] = process.argv.slice(2).map(Number);
const several = (count, make) => Array.from({ length: count }, (_, index) => make(index));

// Each workload returns its loops' bodies, and a function that closes its connections.

// As redis-py's Lock does it. Each client has a lock of its own.
function locks(connection) {
  const lua = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";
  const clients = several(CLIENTS, () => new Redis({ ...connection, scripts: { release: { lua, numberOfKeys: 1 } } }));
  const steps = clients.map((client, index) => async () => {
    const token = randomUUID();
    assert.equal(await client.set(`lock:${index}`, token, "NX", "PX", 30000), "OK");
    assert.equal(await client.release(`lock:${index}`, token), 1);
  });
  return { steps, close: () => Promise.all(clients.map((client) => client.quit())) };
}

// Half of the clients are workers. Each of the others keeps two jobs under way, from adding until completion.
function jobs(connection) {
  const name = `jobs-${connection.port}`, waiting = new Map();
  const queues = several(CLIENTS / 2, () => new Queue(name, { connection }));
  const workers = several(CLIENTS / 2, () =>
    new Worker(name, async () => {}, { connection }).on("completed", (job) => waiting.get(job.data.token)()));
  const steps = [...queues, ...queues].map((queue) => async () => {
    const token = randomUUID(), completed = new Promise((resolve) => waiting.set(token, resolve));
    await queue.add("job", { token }, { removeOnComplete: true });
    await completed;
    waiting.delete(token);
  });
  return { steps, close: () => Promise.all([...queues, ...workers].map((each) => each.close())) };
}

async function rateOf({ steps }) {
  const began = performance.now();
  let count = 0;
  await Promise.all(steps.map(async (step) => {
    do {
      await step();
      ++count;
    } while (performance.now() - began < milliseconds);
  }));
  return (1000 * count) / (performance.now() - began);
}

async function main() {
  for (const [name, workload] of [["a lock, taken and released", locks], ["a job of BullMQ", jobs]]) {
    const targets = ports.map((port) => workload({ host: "127.0.0.1", port })), runs = [];
    for (let round = 0; round <= rounds; ++round) {
      runs.push([]);
      for (const target of targets) runs[round].push(await rateOf(target));
    }
    console.log(JSON.stringify([name, runs.slice(1)])); // The first round warms up.
    await Promise.all(targets.map((target) => target.close()));
  }
}

main();
