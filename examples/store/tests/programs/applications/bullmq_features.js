// BullMQ with the producer, the worker and the listener at different nodes, in database 1.
const assert = require("node:assert/strict");
const { FlowProducer, Queue, QueueEvents, Worker } = require("bullmq");
const { nodes, until, run } = require("./shared");

run(async () => {
  const [first, second, third] = nodes.map((node) => ({ connection: { ...node, db: 1 } }));
  const queue = new Queue("jobs", first), events = new QueueEvents("jobs", third), order = [];
  await events.waitUntilReady();
  await queue.addBulk([3, 1, 2].map((priority) => ({ name: "ranked", data: priority, opts: { priority } })));
  let ticks = 0;
  const kinds = {
    ranked: (job) => order.push(job.data),
    echo: (job) => job.data,
    tick: () => ++ticks,
    sum: async (job) => Object.values(await job.getChildrenValues()).reduce((a, b) => a + b),
    shaky: (job) => (job.attemptsMade < 2 ? Promise.reject(new Error("not yet")) : job.attemptsMade),
  };
  new Worker("jobs", async (job) => kinds[job.name](job), second);
  const result = async (...job) => (await queue.add(...job)).waitUntilFinished(events);

  await until(() => order.length === 3);
  assert.deepEqual(order, [1, 2, 3]);
  const data = { text: "é", list: [1.5, null] };
  assert.deepEqual(await result("echo", data, { delay: 200 }), data);
  assert.equal(await result("shaky", {}, { attempts: 3, backoff: 50 }), 2);
  await assert.rejects(result("shaky", {}), /not yet/);
  const children = [4, 5].map((data) => ({ name: "echo", queueName: "jobs", data }));
  const flow = await new FlowProducer(first).add({ name: "sum", queueName: "jobs", children });
  assert.equal(await flow.job.waitUntilFinished(events), 9);
  await queue.upsertJobScheduler("often", { every: 100 }, { name: "tick" });
  await until(() => ticks >= 3);
  assert.ok(await queue.removeJobScheduler("often"));
  assert.equal((await queue.clean(0, 100, "failed")).length, 1);
  await queue.obliterate({ force: true });
  assert.equal(await queue.getCompletedCount(), 0);
});
