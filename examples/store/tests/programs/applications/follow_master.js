// Prints where the Sentinel mode of ioredis is, until it has moved.
const { setTimeout: pause } = require("node:timers/promises");
const Redis = require("ioredis");
const { throughSentinel, run } = require("./shared");

run(async () => {
  const client = new Redis({ ...throughSentinel, password: "secret", sentinelPassword: "secret" });
  for (let place; place !== "second"; await pause(50)) {
    place = await client.get("place").catch((error) => error.message);
    console.log("at the", place);
  }
});
