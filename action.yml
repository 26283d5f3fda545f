name: Kelpie
description: Check recorded traces against their TLA+ specifications, and annotate the conjunct that is false.

inputs:
  arguments:
    description: Arguments of `kelpie check` or `kelpie report`, one on each line. No shell expands them.
    default: ''
  working-directory:
    description: The folder to run in. Without arguments, Kelpie runs the checks of the nearest kelpie.toml.
    default: .
  shard:
    description: I/N checks one share of the traces and writes only its result, for a later job to merge.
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
    value: ${{ steps.run.outputs.exit-code }}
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
    description: The path of the HTML report, which a merge does not have.
    value: ${{ steps.run.outputs.html }}

# Inputs reach the script through the environment only, so that none of them is ever read as shell code.
runs:
  using: composite
  steps:
    - id: locate
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/command/action.sh" locate
    - id: cache
      if: steps.locate.outputs.cache-key != ''
      uses: actions/cache/restore@v4
      with:
        path: ${{ steps.locate.outputs.package-folder }}
        key: ${{ steps.locate.outputs.cache-key }}
    - if: steps.locate.outputs.cache-key != ''
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/command/action.sh" install
    - if: steps.locate.outputs.cache-key != '' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v4
      with:
        path: ${{ steps.locate.outputs.package-folder }}
        key: ${{ steps.locate.outputs.cache-key }}
    - id: run
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_SHARD: ${{ inputs.shard }}
        INPUT_RESULTS: ${{ inputs.results }}
        INPUT_COVERAGE: ${{ inputs.coverage }}
      run: bash "$GITHUB_ACTION_PATH/command/action.sh" run
