// BullMQ's producers and workers are all at the leader when it dies. Each job that was acknowledged must complete.
const assert = require("node:assert/strict");
const { Queue, Worker } = require("bullmq");
const { throughSentinel: connection, until, run } = require("./shared");

run(async () => {
  const report = (error) => console.log(error.message);
  const acknowledged = new Map(), ran = new Set();
  // If a worker misses the reply with its job, the job waits until it counts as stalled. By default, that is a minute.
  const options = { connection, concurrency: 4, lockDuration: 2000, stalledInterval: 500, maxStalledCount: 100 };
  const work = async (job) => {
    ran.add(job.data.number);
    return 2 * job.data.number;
  };
  for (let i = 0; i < 2; ++i) new Worker("jobs", work, options).on("error", report);

  const queue = new Queue("jobs", { connection }).on("error", report);
  let next = 0, goal = Infinity;
  const produce = async () => {
    while (acknowledged.size < goal) {
      const number = next++;
      await queue.add("double", { number }).then((job) => acknowledged.set(number, job.id), report);
    }
  };
  const producers = [produce(), produce(), produce()];
  await until(() => ran.size >= 50);
  console.log("under way");
  await new Promise((resolve) => process.stdin.on("end", resolve).resume());
  goal = acknowledged.size + 50;
  await Promise.all(producers);

  await until(async () => (await queue.getJobCountByTypes("waiting", "active")) === 0);
  for (const [number, id] of acknowledged) {
    assert.ok(ran.has(number), `job ${id} has not run`);
    assert.equal((await queue.getJob(id))?.returnvalue, 2 * number, `the result of job ${id}`);
  }
  assert.equal(await queue.getFailedCount(), 0);
});
