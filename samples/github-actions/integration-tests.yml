# Integration tests against NomadNodes. Copy it to .github/workflows/ of your project.
name: integration tests
on: [push, pull_request]

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    env:
      DOTNET_CLI_TELEMETRY_OPTOUT: 1
      NOMAD_ADDR: http://127.0.0.1:4646
    steps:
      - uses: actions/checkout@v6

      - name: Get NomadNodes
        id: nomadnodes
        uses: actions/checkout@v6
        with:
          repository: OWNER/nomadnodes   # wherever you keep it
          path: nomadnodes

      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: nomadnodes/global.json

      # The server is compiled once for each commit of NomadNodes.
      - uses: actions/cache@v5
        id: cache
        with:
          path: server
          key: nomadnodes-${{ runner.os }}-${{ runner.arch }}-${{ steps.nomadnodes.outputs.commit }}

      # dotnet reads global.json from the working directory, and that of your project can name an older SDK.
      - name: Build the server
        working-directory: nomadnodes
        if: steps.cache.outputs.cache-hit != 'true'
        run: dotnet publish src/NomadNodes.Agent -c Release -o ../server

      # The file is there as soon as the server answers.
      - name: Start the server
        run: |
          server/nomadnodes -ready-file ready --Http:Address 127.0.0.1 --Http:Port 4646 --Data:Directory= > server.log 2>&1 &
          echo $! > server.pid
          timeout 60 sh -c 'until [ -f ready ]; do sleep 0.1; done'

      # In the place of your own tests.
      - name: Test
        run: nomadnodes/samples/shell/test.sh

      - name: What the server said
        if: failure()
        run: cat server.log

      - name: Stop the server
        if: always()
        run: kill "$(cat server.pid)"
