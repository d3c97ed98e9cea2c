// What the programs for Node.js have in common.
const { setTimeout: pause } = require("node:timers/promises");

const nodes = process.argv.slice(2).map((port) => ({ host: "127.0.0.1", port: Number(port) }));

// The test ends a program that waits for too long.
async function until(condition) {
  while (!(await condition())) await pause(10);
}

// An exception ends the process with an error.
async function run(main) {
  await main();
  console.log("all is well");
  process.exit(0);
}

module.exports = { nodes, throughSentinel: { sentinels: nodes, name: "mymaster" }, until, run };
