# Three calculators on one machine, to try Synod. docs/how-to/deploy.md shows how to use them.
# They use TLS, with a file that the service `secrets` makes at the first start.
# After the first `docker compose up`, found the cluster once: docker compose exec sums-1 synod found
x-calculator: &calculator
  image: synod-calculator
  pull_policy: never  # The service `secrets` builds the image.
  depends_on: {secrets: {condition: service_completed_successfully}}
  restart: unless-stopped
  environment: {SYNOD_ADMIN: /tmp/admin.sock}
  entrypoint:
    - synod-calculator
    - node
    - --cluster=1=sums-1:7101,2=sums-2:7101,3=sums-3:7101
    - --listen=:7101  # An empty host means all interfaces.
    - --data=/volume/journal
    - --tls=/secrets/sums.pem
    - --clients=:7201
    - --monitor=:7301
    - --http=:8201
    - --admin=/tmp/admin.sock

services:
  secrets:
    image: synod-calculator
    build: {context: ../../.., target: run}
    command: [sh, -c, test -e /secrets/sums.pem || synod cert cluster /secrets/sums.pem synod-calculator]
    volumes: ["secrets:/secrets"]
  sums-1:
    <<: *calculator
    command: [--id=1]
    ports: ["127.0.0.1:8201:8201", "127.0.0.1:7301:7301"]
    volumes: ["journal-1:/volume", "secrets:/secrets:ro"]
  sums-2:
    <<: *calculator
    command: [--id=2]
    ports: ["127.0.0.1:8202:8201", "127.0.0.1:7302:7301"]
    volumes: ["journal-2:/volume", "secrets:/secrets:ro"]
  sums-3:
    <<: *calculator
    command: [--id=3]
    ports: ["127.0.0.1:8203:8201", "127.0.0.1:7303:7301"]
    volumes: ["journal-3:/volume", "secrets:/secrets:ro"]

volumes: {secrets: {}, journal-1: {}, journal-2: {}, journal-3: {}}
