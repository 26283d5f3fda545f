"""Checks with tools and files that Debian does not ship. Each is skipped where its tool or file is missing."""
import json
import os
import shutil
import unittest
from pathlib import Path

from fixture import SOURCE, RepositoryTest, main


class SarifSchemaTest(RepositoryTest):
    @unittest.skipUnless(os.environ.get("KELPIE_SARIF_SCHEMA"), "KELPIE_SARIF_SCHEMA does not name the schema's file")
    def test_every_kind_of_result_is_valid(self):
        import jsonschema
        schema = json.loads(Path(os.environ["KELPIE_SARIF_SCHEMA"]).read_text())
        validator = jsonschema.validators.validator_for(schema)(schema, format_checker=jsonschema.FormatChecker())
        self.check(0, "runs/good.jsonl", "--sarif", "pass.sarif")
        self.write_every_kind_of_result()
        self.kelpie(1, "check", "--sarif", "fail.sarif")
        self.kelpie(1, "check", "--sarif", "outside.sarif", "--source-root", ".git")
        for name in ["pass.sarif", "outside.sarif", "fail.sarif"]:
            log = json.loads(self.read(name))
            validator.validate(log)
        log["runs"][0]["results"][0]["locations"][0]["physicalLocation"]["region"]["startLine"] = 0
        self.assertFalse(validator.is_valid(log), "the schema accepts anything")


@unittest.skipUnless(shutil.which("actionlint"), "actionlint is not on the PATH")
class ActionlintTest(RepositoryTest):
    def test_the_workflows_of_this_repository_are_valid(self):
        shutil.copytree(SOURCE / ".github", self.root / ".github")
        shutil.copy(SOURCE / "action.yml", self.root)
        self.run_program(0, "actionlint")

    def test_the_workflows_of_the_guides_are_valid(self):
        shutil.copytree(SOURCE / "examples/shop/workflows", self.root / ".github/workflows")
        self.run_program(0, "actionlint")

    def test_the_sample_workflow_fits_the_action(self):
        # actionlint reads the inputs and outputs of an action only if that is in the same repository.
        self.write("action/action.yml", (SOURCE / "action.yml").read_text())
        sample = (SOURCE / "docs/ci/workflow.yml").read_text()
        local = sample.replace("OWNER/kelpie@REVISION", "./action")
        for code, text in [(0, sample), (0, local), (1, local.replace("outputs.sarif", "outputs.sarf"))]:
            self.write(".github/workflows/conformance.yml", text)
            self.run_program(code, "actionlint")


if __name__ == "__main__":
    main()
