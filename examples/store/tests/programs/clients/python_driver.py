"""Drives python3-redis, which by default resends no single command. drivers.py has the usage."""
import concurrent.futures
import sys

import redis


def relay(port):
    client = redis.Redis("127.0.0.1", port, decode_responses=True, single_connection_client=True)
    client.response_callbacks.clear()
    for line in sys.stdin:
        try:
            reply = client.execute_command(*line.split())
        except redis.ResponseError as error:
            reply = ["ERROR", error]
        parts = reply if isinstance(reply, list) else [reply]
        print(",".join("NULL" if part is None else str(part) for part in parts), flush=True)


def expect(actual, expected):
    assert actual == expected, f"expected {expected!r}, got {actual!r}"


def tour(client, other):
    keys = {b"key:%d" % number for number in range(100)}
    pipeline = client.pipeline(transaction=False)
    for key in keys:
        pipeline.set(key, b"\0\r\n\xff")
    expect(pipeline.get("key:0").execute(), [True] * 100 + [b"\0\r\n\xff"])
    expect(set(other.scan_iter("key:*")), keys)
    expect(client.pipeline().hset("hash", "a", 1).hgetall("hash").execute(), [1, {b"a": b"1"}])

    def double(transaction):
        count = int(transaction.get("count") or 0)
        if count == 0:
            other.set("count", 21)  # This spoils the first attempt.
        transaction.multi()
        transaction.set("count", 2 * count)
    client.transaction(double, "count")
    expect(other.get("count"), b"42")

    popped = concurrent.futures.ThreadPoolExecutor().submit(other.blpop, "jobs")
    client.rpush("jobs", "first")
    expect(popped.result(), (b"jobs", b"first"))

    subscriber = other.pubsub()
    subscriber.subscribe("news")
    expect(next(subscriber.listen())["type"], "subscribe")
    client.publish("news", "hello")
    expect(next(subscriber.listen())["data"], b"hello")

    expect(client.info()["role"], "master")
    expect(client.info("keyspace")["db0"]["keys"], 102)
    client.client_setname("tour")
    expect([int(each["id"]) for each in client.client_list() if each["name"] == "tour"], [client.client_id()])
    expect(client.client_info()["name"], "tour")
    expect(client.command()["get"]["arity"], 2)


if __name__ == "__main__":
    ports = [int(word) for word in sys.argv[1:]]
    try:
        if len(ports) == 1:
            relay(*ports)
        else:
            tour(*(redis.Redis("127.0.0.1", port) for port in ports))
    except redis.ConnectionError as failure:
        # Its subclasses stand for error replies, such as LOADING.
        sys.exit(f"LOST {failure}" if type(failure) is redis.ConnectionError else f"ERROR,{failure}")
