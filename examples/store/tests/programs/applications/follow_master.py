"""Prints where redis-py's Sentinel mode is, until it has moved."""
import sys
import time

import redis

sentinels = [("127.0.0.1", int(port)) for port in sys.argv[1:]]
client = redis.Sentinel(sentinels, sentinel_kwargs={"password": "secret"}).master_for("mymaster", password="secret")
place = None
while place != b"second":
    try:
        place = client.get("place")
        print("at the", place.decode(), flush=True)
    except redis.RedisError as error:
        print(error, flush=True)
    time.sleep(0.05)
