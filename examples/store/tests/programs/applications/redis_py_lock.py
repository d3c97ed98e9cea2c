"""Threads compete for redis-py's Lock while the leader dies. One more lock is held all the time."""
import concurrent.futures
import os
import sys
import threading
import time
import uuid

import redis

sentinels = [("127.0.0.1", int(port)) for port in sys.argv[1:]]
holders, turns, is_over = [], [0] * 4, threading.Event()


def connect():
    return redis.Sentinel(sentinels, min_other_sentinels=len(set(sentinels)) - 1).master_for("mymaster")


def compete(number):
    client = connect()
    lock, doubtful = client.lock("busy"), set()
    while not is_over.is_set():
        token = uuid.uuid4().hex.encode()
        try:
            # The lock has no timeout. So whoever has missed a reply must look whether they hold it.
            if doubtful and (holder := client.get("busy")) in doubtful:
                lock.do_release(holder)
            assert not client.lock("held").acquire(blocking=False), "two holders of the lasting lock"
            if lock.acquire(blocking=False, token=token):
                holders.append(number)
                assert lock.owned() and holders == [number], f"holders: {holders}"
                holders.remove(number)
                lock.release()
                turns[number] += 1
        except redis.ConnectionError:
            if number in holders:
                holders.remove(number)
            doubtful.add(token)
        time.sleep(0.002)


def await_turns(count):
    goals = [each + count for each in turns]
    while any(done < goal for done, goal in zip(turns, goals)):
        for thread in threads:
            if thread.done():
                print(repr(thread.exception()), flush=True)
                os._exit(1)
        time.sleep(0.01)


held = connect().lock("held", timeout=1000)
assert held.acquire()
with concurrent.futures.ThreadPoolExecutor(len(turns)) as pool:
    threads = [pool.submit(compete, number) for number in range(len(turns))]
    await_turns(10)
    print("under way", flush=True)
    sys.stdin.read()
    await_turns(10)
    is_over.set()
for thread in threads:
    thread.result()
held.extend(1000)
assert held.redis.ttl("held") > 1000
held.release()
assert not held.locked()
print("all is well")
