name: Kelpie
description: Check recorded traces against their TLA+ specifications, and annotate the conjunct that is false.

inputs:
  archive:
    description: >-
      The URL of Kelpie's archive, or its path from the workspace. Without it the action uses the `kelpie` on the PATH,
      and if there is none it builds Kelpie. `{machine}` stands for the runner's `x86_64` or `aarch64`.
    default: ''
  sha256:
    description: The SHA-256 of the archive, or a line for each machine. A URL requires it.
    default: ''
  token:
    description: A token that may read the archive's URL, such as that of a release in a private repository.
    default: ''
  verbs:
    description: Which of check, drive, diff and bench to run, separated by blanks. One summary reports them all.
    default: check
  arguments:
    description: >-
      Arguments of the verb, or of `kelpie report` if there are results or several verbs, one on each line; options
      and their values may share a line. No shell expands them. --accept-doubt CODE, without which a doubt
      fails the step, goes to each verb.
    default: ''
  working-directory:
    description: The folder to run in. Without arguments, Kelpie runs the checks of the nearest kelpie.toml.
    default: .
  shard:
    description: I/N checks one share of the traces, or of the entities of a log, and writes only its result, for a later job to merge.
    default: ''
  results:
    description: A folder with the results of all shards. The action merges them and checks nothing itself.
    default: ''
  coverage:
    description: With `true`, the action measures coverage and writes an LCOV file.
    default: 'false'

outputs:
  exit-code:
    description: 0 conforms, 1 violates, 2 inconclusive, 3 bad input. The step fails unless it is 0.
    value: ${{ steps.run.outputs.exit-code || steps.locate.outputs.exit-code || steps.build.outputs.exit-code }}
  json:
    description: The path of the JSON result. Like the other paths, it is empty if the file was not written.
    value: ${{ steps.run.outputs.json }}
  sarif:
    description: The path of the SARIF file.
    value: ${{ steps.run.outputs.sarif }}
  junit:
    description: The path of the JUnit file.
    value: ${{ steps.run.outputs.junit }}
  markdown:
    description: The path of the summary in Markdown.
    value: ${{ steps.run.outputs.markdown }}
  lcov:
    description: The path of the LCOV file.
    value: ${{ steps.run.outputs.lcov }}
  html:
    description: The path of the HTML report.
    value: ${{ steps.run.outputs.html }}

# Inputs reach the script through the environment only, so that none of them is ever read as shell code.
runs:
  using: composite
  steps:
    - id: locate
      shell: bash
      env:
        INPUT_ARCHIVE: ${{ inputs.archive }}
        INPUT_SHA256: ${{ inputs.sha256 }}
        INPUT_TOKEN: ${{ inputs.token }}
      run: bash "$GITHUB_ACTION_PATH/command/action.sh" locate
    - id: cache
      if: steps.locate.outputs.cache-key != ''
      uses: actions/cache/restore@v6
      with:
        path: ${{ steps.locate.outputs.package-folder }}
        key: ${{ steps.locate.outputs.cache-key }}
    - id: build
      if: steps.locate.outputs.cache-key != ''
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/command/action.sh" build
    - if: steps.locate.outputs.cache-key != '' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v6
      with:
        path: ${{ steps.locate.outputs.package-folder }}
        key: ${{ steps.locate.outputs.cache-key }}
    - id: run
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_VERBS: ${{ inputs.verbs }}
        INPUT_SHARD: ${{ inputs.shard }}
        INPUT_RESULTS: ${{ inputs.results }}
        INPUT_COVERAGE: ${{ inputs.coverage }}
      run: bash "$GITHUB_ACTION_PATH/command/action.sh" run
