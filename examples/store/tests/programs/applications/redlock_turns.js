// A client at each node takes turns with redlock. The cluster counts as one Redis.
const assert = require("node:assert/strict");
const Redis = require("ioredis");
const Redlock = require("redlock");
const { nodes, run } = require("./shared");

run(async () => {
  const clients = nodes.map((node) => new Redis(node));
  const takeTurns = async (client) => {
    const redlock = new Redlock([client]);
    for (let turns = 0; turns < 10; ) {
      const lock = await redlock.lock("lock", 60000).catch((error) => assert.equal(error.name, "LockError"));
      if (!lock) continue;
      await client.set("count", Number(await client.get("count")) + 1);
      await lock.extend(600000);
      assert.ok((await client.pttl("lock")) > 60000);
      await lock.unlock();
      ++turns;
    }
  };
  await Promise.all(clients.map(takeTurns));
  assert.equal(await clients[0].get("count"), "30");

  await new Redlock([clients[0]]).lock("forgotten", 300);
  await new Redlock([clients[1]]).lock("forgotten", 300);
});
