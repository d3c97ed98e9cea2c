// Drives ioredis. drivers.py has the usage.
"use strict";
const assert = require("node:assert/strict");
const { once } = require("node:events");
const readline = require("node:readline");
const Redis = require("ioredis");

async function relay(port) {
  // By default, ioredis reconnects and resends what got no reply, so an INCR may count twice.
  const client = new Redis(port, "127.0.0.1", { autoResendUnfulfilledCommands: false, retryStrategy: null });
  client.on("error", (error) => error.syscall || console.log(`ERROR,${error.message}`));
  for await (const line of readline.createInterface({ input: process.stdin })) {
    try {
      console.log(String((await client.call(...line.split(" "))) ?? "NULL"));
    } catch (error) {
      console.log((client.status === "end" ? "LOST " : "ERROR,") + error.message);
    }
  }
  client.disconnect();
}

async function tour(client, other) {
  await Promise.all([once(client, "ready"), once(other, "ready")]);
  const keys = Array.from({ length: 100 }, (_, number) => `key:${number}`);
  assert.deepEqual(await client.pipeline(keys.map((key) => ["set", key, 1])).exec(), keys.map(() => [null, "OK"]));
  assert.deepEqual(new Set((await other.scanStream({ match: "key:*" }).toArray()).flat()), new Set(keys));
  assert.deepEqual(await client.multi().hset("hash", { a: 1 }).hgetall("hash").exec(), [[null, 1], [null, { a: "1" }]]);

  await client.watch("count");
  await other.incr("count");
  assert.equal(await client.multi().incr("count").exec(), null);

  const popped = other.blpop("jobs", 0);
  await client.rpush("jobs", "first");
  assert.deepEqual(await popped, ["jobs", "first"]);

  await other.subscribe("news");
  const message = once(other, "message");
  await client.publish("news", "hello");
  assert.deepEqual(await message, ["news", "hello"]);

  assert.match(await client.info(), /^role:master/m);
  await client.client("SETNAME", "tour");
  assert.match(await client.client("LIST"), / name=tour /);
  assert.equal((await client.command()).find(([name]) => name === "get")[1], 2);
  assert.deepEqual(await Promise.all([client.quit(), other.quit()]), ["OK", "OK"]);
}

const ports = process.argv.slice(2).map(Number);
if (ports.length === 1) relay(...ports);
else tour(...ports.map((port) => new Redis(port, "127.0.0.1")));
