"""Celery through Sentinel, with its queue in database 0 and its results in database 1."""
import os
import pathlib
import subprocess
import sys

import celery

ports = os.environ.setdefault("PORTS", " ".join(sys.argv[1:])).split()
if __name__ != "__main__":  # The worker prefers another node.
    ports.reverse()
broker, backend = (";".join(f"sentinel://127.0.0.1:{port}/{database}" for port in ports) for database in (0, 1))
app = celery.Celery("celery_tasks", broker=broker, backend=backend)
app.conf.broker_transport_options = app.conf.result_backend_transport_options = {"master_name": "mymaster"}


@app.task(name="add")
def add(a, b):
    return a + b


@app.task(name="total")
def total(numbers):
    return sum(numbers)


@app.task(name="shaky", bind=True)
def shaky(task):
    if task.request.retries < 2:
        raise task.retry(countdown=0.1)
    return task.request.retries


if __name__ == "__main__":
    worker = subprocess.Popen([sys.executable, "-B", "-m", "celery", "--app", "celery_tasks", "worker"],
                              env=os.environ | {"PYTHONPATH": str(pathlib.Path(__file__).parent)})
    results = [add.delay(number, 1) for number in range(50)]
    assert [result.get() for result in results] == list(range(1, 51))
    assert add.apply_async((1, 2), countdown=0.5).get() == 3
    assert shaky.delay().get() == 2
    assert (add.s(1, 1) | add.s(5))().get() == 7
    assert celery.chord(add.s(number, number) for number in range(10))(total.s()).get() == 90
    assert isinstance(add.delay(1, "a").get(propagate=False), TypeError)
    assert len(app.control.ping(timeout=60, limit=1)) == 1
    worker.terminate()
    assert worker.wait() == 0
    print("all is well")
