"""Adds jobs to RQ at the leader while that dies. Each job that was acknowledged must run once.

The worker stays at another node: RQ pops a job before it records that, so it can lose one with its connection. It
asks for that node only once, because a Sentinel may still name the dead leader to the process that RQ forks for a job.
"""
import multiprocessing
import select
import sys
import time

import redis
import rq


def note(number):
    rq.get_current_job().connection.rpush("ran", number)
    return 2 * number


def sentinels(ports):
    return redis.Sentinel([("127.0.0.1", int(port)) for port in ports])


def work():
    host, port = sentinels(sys.argv[:0:-1]).discover_master("mymaster")
    rq.Worker(["default"], connection=redis.Redis(host, port)).work()


def main():
    worker = multiprocessing.Process(target=work, daemon=True)
    worker.start()
    queue = rq.Queue(connection=sentinels(sys.argv[1:]).master_for("mymaster"))
    jobs, numbers = {}, iter(range(10**6))

    def add_jobs(count):
        goal = len(jobs) + count
        while len(jobs) < goal:
            number = next(numbers)
            try:
                jobs[number] = queue.enqueue("rq_jobs.note", number)
            except redis.ConnectionError as error:
                print(error, flush=True)
            time.sleep(0.01)

    add_jobs(10)
    while not queue.connection.llen("ran"):
        time.sleep(0.01)
    print("under way", flush=True)
    while not select.select([sys.stdin], [], [], 0)[0]:
        add_jobs(1)
    add_jobs(10)
    for number, job in jobs.items():
        while (status := job.get_status()) != "finished":
            assert status in ("queued", "started") and worker.is_alive(), f"job {number} is {status}"
            time.sleep(0.01)
        assert job.return_value() == 2 * number
    ran = [int(number) for number in queue.connection.lrange("ran", 0, -1)]
    assert [number for number in ran if number in jobs] == list(jobs), ran
    worker.terminate()
    worker.join()
    print("all is well")


if __name__ == "__main__":
    main()
