// Prints the server at which each library can write, whenever that changes. HOSTS may list other addresses.
const { Queue, Worker } = require("bullmq");
const Redis = require("ioredis");
const { createSentinel } = require("redis");
const { nodes } = require("./shared");

const hosts = process.env.HOSTS?.split(",") ?? [];
const sentinels = nodes.map((node, index) => ({ ...node, host: hosts[index] ?? node.host }));
const ignore = () => {};
const places = {};

function report(name, id) {
  if (places[name] !== id) console.log(name, "is at", (places[name] = id));
}

// A command at a frozen server never ends, so each try begins without waiting for the last.
function follow(name, client) {
  const attempt = async () => {
    const [, info] = await client.multi().set("k", "v").info("server").exec();
    report(name, /run_id:(\w+)/.exec(String(info))[1]);
  };
  setInterval(() => attempt().catch(ignore), 100);
}

const connection = { sentinels, name: "mymaster", failoverDetector: true };
follow("ioredis", new Redis(connection).on("error", ignore));
// The worker waits in a blocking command. Each job says where ioredis was when the job was added.
const queue = new Queue("jobs", { connection }).on("error", ignore);
setInterval(() => places.ioredis && queue.add("place", places.ioredis).catch(ignore), 100);
new Worker("jobs", async (job) => report("BullMQ", job.data), { connection }).on("error", ignore);
createSentinel({ name: "mymaster", sentinelRootNodes: sentinels }).on("error", ignore).connect()
  .then((client) => follow("node-redis", client));
