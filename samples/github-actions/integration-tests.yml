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
      # The fixtures for Python, Go and JavaScript create their clusters on this server.
      NOMAD_EMULATOR_ADDR: http://127.0.0.1:4646
    steps:
      - name: Get NomadNodes
        id: nomadnodes
        uses: actions/checkout@v7
        with:
          repository: OWNER/nomadnodes   # wherever you keep it
          # For a private copy, store a token that can read its contents in this secret.
          token: ${{ secrets.NOMADNODES_READ_TOKEN || github.token }}
          persist-credentials: false
          path: nomadnodes

      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x

      # A checkout is always in the workspace, where your tools would take it for a part of your project.
      - name: Move NomadNodes out of the workspace
        run: mv nomadnodes "$RUNNER_TEMP/nomadnodes"

      - name: Get your project
        uses: actions/checkout@v7

      # The server is compiled once for each commit of NomadNodes.
      - uses: actions/cache@v6
        id: cache
        with:
          path: ${{ runner.temp }}/nomadnodes-server
          key: nomadnodes-${{ runner.os }}-${{ runner.arch }}-${{ steps.nomadnodes.outputs.commit }}

      # dotnet reads global.json from the working directory, and that of your project can name an older SDK.
      - name: Build the server
        working-directory: ${{ runner.temp }}/nomadnodes
        if: steps.cache.outputs.cache-hit != 'true'
        run: dotnet publish src/NomadNodes.Agent -c Release -p:StrictBuild=false -o ../nomadnodes-server

      # The file is there as soon as the server answers.
      - name: Start the server
        run: |
          cd "$RUNNER_TEMP"
          nomadnodes-server/nomadnodes -ready-file nomadnodes.ready --Http:Port 4646 --Data:Directory= > nomadnodes.log 2>&1 &
          echo $! > nomadnodes.pid
          timeout 60 sh -c 'until [ -f nomadnodes.ready ]; do sleep 0.1; done'

      # In the place of your own tests.
      - name: Test
        run: |
          "$RUNNER_TEMP/nomadnodes/samples/shell/test.sh"

      - name: What the server said
        if: failure()
        run: cat "$RUNNER_TEMP/nomadnodes.log"

      - name: Stop the server
        if: always()
        run: kill "$(cat "$RUNNER_TEMP/nomadnodes.pid")"
