# Three calculators on one machine, to try Synod. docs/how-to/deploy.md shows how to use them.
# They use no TLS, so their ports are published on the loopback address only.
# After the first `docker compose up`, found the cluster once: docker compose exec sums-1 synod found
x-calculator: &calculator
  image: synod-calculator
  build: {context: ../../.., target: run}
  restart: unless-stopped
  environment: {SYNOD_ADMIN: /tmp/admin.sock}
  entrypoint:
    - synod-calculator
    - node
    - --cluster=1=sums-1:7101,2=sums-2:7101,3=sums-3:7101
    - --listen=:7101  # An empty host means all interfaces.
    - --data=/volume/journal
    - --clients=:7201
    - --monitor=:7301
    - --http=:8201
    - --admin=/tmp/admin.sock

services:
  sums-1:
    <<: *calculator
    command: [--id=1]
    ports: ["127.0.0.1:8201:8201", "127.0.0.1:7301:7301"]
    volumes: ["journal-1:/volume"]
  sums-2:
    <<: *calculator
    command: [--id=2]
    ports: ["127.0.0.1:8202:8201", "127.0.0.1:7302:7301"]
    volumes: ["journal-2:/volume"]
  sums-3:
    <<: *calculator
    command: [--id=3]
    ports: ["127.0.0.1:8203:8201", "127.0.0.1:7303:7301"]
    volumes: ["journal-3:/volume"]

volumes: {journal-1: {}, journal-2: {}, journal-3: {}}
