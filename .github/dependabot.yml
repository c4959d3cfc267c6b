version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    ignore:
      # jqwik is pinned; see pom.xml.
      - dependency-name: "net.jqwik:*"
      # .ci/release sets the version of the project's own modules.
      - dependency-name: "org.crdt4j:*"
    groups:
      patches:
        update-types: [patch]

  # The packages of the benchmarks are left out, since the published figures belong to their versions.
  - package-ecosystem: npm
    directories:
      - /extensions/examples/src/main/js
      - /extensions/*/src/test/js
      - /tools/site
    schedule:
      interval: monthly
    groups:
      compatible:
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
