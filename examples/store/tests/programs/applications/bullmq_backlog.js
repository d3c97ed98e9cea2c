// BullMQ removes a backlog of JOBS jobs in each of its three ways, and finds its worker at another node.
// One script cleans CLEANS jobs. By itself, BullMQ takes 10,000.
const assert = require("node:assert/strict");
const { Queue, Worker } = require("bullmq");
const Redis = require("ioredis");
const { nodes, until, run } = require("./shared");

// It copies a real job, which is far quicker than adding and running each.
const COPY = `
  local fields = redis.call('HGETALL', ARGV[1] .. 'model')
  for number = ARGV[3] + 1, ARGV[3] + 1000 do
    local id = string.format('%036d', number)
    redis.call('HSET', ARGV[1] .. id, unpack(fields))
    if ARGV[2] == 'wait' then redis.call('LPUSH', ARGV[1] .. 'wait', id)
    else redis.call('ZADD', ARGV[1] .. ARGV[2], number, id) end
  end`;

run(async () => {
  const count = Number(process.env.JOBS), client = new Redis(nodes[0]);
  const queue = new Queue("notifications", { connection: nodes[0] }), prefix = queue.toKey("");
  const removes = async (what, list, action, left = 0) => {
    const model = await queue.add("mail", { to: "ann@example.org" }, { jobId: "model" });
    for (let start = 0; start < count; start += 1000) await client.eval(COPY, 0, prefix, list, start);
    await model.remove();
    const began = Date.now();
    await action();
    console.log(what, "took", Date.now() - began, "ms");
    assert.equal(await queue.getJobCountByTypes("waiting", "completed"), left);
    assert.deepEqual(await client.keys(`${prefix}0000*`), []);
  };
  await removes("drain", "wait", () => queue.drain());
  const clean = async (type) => {
    while ((await queue.clean(0, Number(process.env.CLEANS), type)).length > 0);
  };
  await removes("clean", "completed", () => clean("completed"));
  await removes("clean of waiting jobs", "wait", () => clean("wait"));
  await removes("removeOnComplete", "completed", async () => {
    await queue.add("last", {}, { removeOnComplete: { count: 1 } });
    const worker = new Worker("notifications", async () => {}, { connection: nodes[1] });
    await new Promise((resolve, reject) => worker.on("completed", resolve).on("error", reject));
  }, 1);
  await until(async () => (await queue.getWorkers()).length === 1);
});
