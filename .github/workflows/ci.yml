name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  # These two run every test.
  schedule:
    - cron: "17 2 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  gate:
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    # The gate installs Debian's packages, and makes its test hosts from namespaces of the kernel.
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v5
        with:
          # The gate compares the commit with earlier ones, to find the labs that it changes.
          fetch-depth: 0
      - name: Let git read the checkout, which belongs to the runner's user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Install micromamba, which fetches the JDK for Windows
        uses: mamba-org/setup-micromamba@v2
      - uses: ./.github/actions/java
      - run: bash .ci/run

  desktop:
    name: ${{ matrix.system }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        include:
          - { system: win32-x64, runner: windows-2025, command: storm-lab.exe }
          - { system: darwin-arm64, runner: macos-15, command: storm-lab/storm-lab }
          - { system: darwin-x64, runner: macos-15-intel, command: storm-lab/storm-lab }
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # Windows runs npm in PowerShell, as a user does. Git's bash would put Unix tools on the PATH.
      - run: npm start
      - run: npm test
        if: ${{ !cancelled() }}
      - run: npm run build:binary -- --for ${{ matrix.system }}
        id: build
        if: ${{ !cancelled() }}
      - name: Count words with the built file, without the clone's build and packages
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        shell: pwsh
        env:
          STORM_LAB_HOME: ${{ runner.temp }}/home
        run: |
          $PSNativeCommandUseErrorActionPreference = $true
          $folder = (New-Item -ItemType Directory "$env:RUNNER_TEMP/my course").FullName
          if ($IsWindows) { Copy-Item dist/storm-lab.exe $folder }
          else { tar xzf dist/storm-lab-${{ matrix.system }}.tar.gz -C $folder }
          Rename-Item dist dist.unused
          Rename-Item node_modules node_modules.unused
          Set-Location $folder
          ./${{ matrix.command }} quickstart --yes | Tee-Object -Variable lines
          if (-not ($lines -match 'counts: 1,131,840 in all, 57,406 different')) { throw 'The word count is wrong.' }

  all-tests:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v5
        with:
          # The check for lost speed builds an earlier commit.
          fetch-depth: 0
      - name: Let git read the checkout, which belongs to the runner's user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Install micromamba, which fetches the JDK for Windows
        uses: mamba-org/setup-micromamba@v2
      - uses: ./.github/actions/java
      - run: npm run test:all -- --shard ${{ matrix.shard }}/${{ strategy.job-total }}

  release-files:
    if: github.event_name == 'push' && github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - uses: ./.github/actions/java
      - run: npm run release -- --tag "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: release
          if-no-files-found: error

  # This is the only job that may write to the repository, so it runs no code of the project or of its packages.
  draft-release:
    needs: [gate, desktop, release-files]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: release
      - name: Create a draft, which a maintainer publishes
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          version=${GITHUB_REF_NAME#v}
          cd "$version"
          sha256sum --check --strict SHA256SUMS
          gh release create "$GITHUB_REF_NAME" ./* --draft --verify-tag --title "storm-lab $version" \
            --notes "See [the changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
