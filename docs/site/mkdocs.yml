# docs/build makes the site from this. Every page under docs/ belongs into `nav`; hooks.py explains top/.
site_name: Synod
site_description: Multi-Paxos for C++23
docs_dir: ..
site_dir: ../../build/site
use_directory_urls: false  # Relative links then mean the same here, in the repository and in the installed copy.
hooks: [hooks.py]
plugins:
  - search:
      separator: '[\s\-:,.()<>=/]+'  # So that a search for `seed` finds `NodeOptions::seed`.
extra_css: [site/style.css]
extra:
  generator: false

theme:
  name: material
  font: false  # The theme would load its fonts from another host.
  features: [navigation.tabs, navigation.sections, navigation.top, search.highlight]

markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}  # The anchors that GitHub makes.

nav:
  - Start:
      - Overview: top/README.md
      - Contents: README.md
      - how-to/install.md
      - tutorial.md
      - tutorial-jobs.md
      - concepts.md
      - faq.md
      - guarantees.md
      - performance.md
      - support.md
      - top/CHANGELOG.md
  - Build:
      - A service:
          - how-to/state.md
          - how-to/append.md
          - how-to/client.md
          - how-to/serve.md
          - how-to/simulate-your-state.md
          - how-to/change-state.md
      - Larger services:
          - how-to/databases.md
          - how-to/follow.md
          - how-to/groups.md
      - The parts of a node:
          - how-to/decorations.md
          - how-to/communicator.md
          - how-to/voter.md
          - how-to/storage.md
          - how-to/decoration.md
      - Examples:
          - top/examples/calculator/README.md
          - top/examples/jobs/README.md
          - top/examples/embedding/README.md
          - top/examples/ledger/README.md
          - top/examples/sql/README.md
          - top/examples/shards/README.md
          - top/examples/store/README.md
          - top/examples/store/LIMITS.md
          - top/examples/chat/README.md
          - top/examples/broadcast/README.md
          - top/examples/console/README.md
          - top/examples/checked/README.md
          - top/examples/boost_asio/README.md
          - top/examples/common/README.md
  - Operate:
      - how-to/deploy.md
      - how-to/tls.md
      - how-to/members.md
      - how-to/monitoring.md
      - how-to/disks.md
      - how-to/recover.md
      - how-to/upgrade.md
      - how-to/symptoms.md
      - how-to/groups-operate.md
      - how-to/groups-backups.md
  - Reference:
      - reference/README.md
      - reference/settings.md
      - C++ API: /api/index.html
      - reference/headers.md
      - reference/options.md
      - reference/errors.md
      - reference/http.md
      - The command synod: reference/command.md
      - reference/older-releases.md
  - Internals:
      - top/CONTRIBUTING.md
      - architecture.md
      - hazards.md
      - Protocol:
          - protocol.md
          - protocol/phases.md
          - protocol/learning.md
          - protocol/leadership.md
          - protocol/reads.md
          - protocol/deduplication.md
          - protocol/time.md
          - protocol/membership.md
          - protocol/founding.md
          - protocol/identity.md
          - protocol/doubt.md
          - protocol/skipping.md
          - protocol/invariants.md
      - Design:
          - design/core.md
          - design/members.md
          - design/storage.md
          - design/clients.md
          - design/groups.md
          - design/testing.md
      - Formats:
          - formats/wire.md
          - formats/tcp.md
          - formats/multicast.md
          - formats/client.md
          - formats/journal.md
          - formats/shared-journal.md
          - formats/snapshot.md
          - formats/database.md
          - formats/groups-backup.md
          - formats/release-0.1.md
      - Testing:
          - testing.md
          - testing/simulator.md
          - testing/mutants.md
          - models.md
          - top/tests/released/README.md
          - top/bench/README.md
