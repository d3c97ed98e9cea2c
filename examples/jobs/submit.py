"""For the script `run`: submits each line of standard input, and shows its result: submit.py RESULTS HOST:PORT…"""
import sys
import time

from worker import call

if __name__ == "__main__":
    nodes = sys.argv[2:]
    with open(sys.argv[1], encoding="utf-8") as results:
        for text in sys.stdin:
            job, line = call(nodes, "/append/Submit", {"text": text.rstrip("\n")}), ""
            while not line.startswith(f"job {job['id']},"):
                print(line := results.readline(), end="", flush=True)
                time.sleep(0 if line else 0.02)
