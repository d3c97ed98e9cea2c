// A server of socket.io at each node. Its adapter counts the subscribers to know how many answers to wait for.
const assert = require("node:assert/strict");
const { once } = require("node:events");
const http = require("node:http");
const { createAdapter } = require("@socket.io/redis-adapter");
const Redis = require("ioredis");
const { Server } = require("socket.io");
const { io: connect } = require("socket.io-client");
const { nodes, run } = require("./shared");

async function startServer(node, number) {
  const web = http.createServer().listen(0, "127.0.0.1"), subscriber = new Redis(node);
  await once(web, "listening");
  const server = new Server(web, { adapter: createAdapter(new Redis(node), subscriber) });
  server.on("connection", (socket) => socket.join("room"));
  server.on("who", (answer) => answer(number));
  await subscriber.ping(); // Its subscriptions come first.
  const client = connect(`http://127.0.0.1:${web.address().port}`);
  client.on("who", (answer) => answer(number));
  await once(client, "connect");
  return { server, client };
}

run(async () => {
  const all = await Promise.all(nodes.map(startServer));
  for (const [number, { server }] of all.entries()) {
    const heard = Promise.all(all.map(({ client }) => once(client, "news")));
    server.to("room").emit("news", number);
    assert.deepEqual(await heard, [[number], [number], [number]]);
    assert.equal((await server.in("room").fetchSockets()).length, 3);
    assert.deepEqual((await server.timeout(60000).emitWithAck("who")).sort(), [0, 1, 2]);
    assert.deepEqual((await server.serverSideEmitWithAck("who")).sort(), [0, 1, 2].filter((each) => each !== number));
  }
});
