// Limiters of rate-limiter-flexible at all nodes share one budget.
const assert = require("node:assert/strict");
const Redis = require("ioredis");
const { RateLimiterRedis, RateLimiterRes } = require("rate-limiter-flexible");
const { nodes, until, run } = require("./shared");

run(async () => {
  const budget = { points: 25, duration: 600 };
  const limiters = nodes.map((node) => new RateLimiterRedis({ storeClient: new Redis(node), ...budget }));
  const attempts = await Promise.allSettled(Array.from({ length: 60 }, (_, i) => limiters[i % 3].consume("ann")));
  const refusals = attempts.filter((attempt) => attempt.status === "rejected").map((attempt) => attempt.reason);
  assert.equal(refusals.length, 35);
  for (const refusal of refusals) assert.ok(refusal instanceof RateLimiterRes && refusal.msBeforeNext > 0, refusal);
  assert.equal((await limiters[1].reward("ann", 40)).remainingPoints, 5);

  await limiters[0].block("bob", 1);
  await until(async () => (await limiters[2].get("bob")) === null);
  assert.equal((await limiters[2].consume("bob")).remainingPoints, 24);
});
