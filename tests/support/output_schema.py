"""Holds outputs to docs/json-output.schema.json, and also rejects the fields and formats that the schema lacks."""

import json
from pathlib import Path

from jsonschema import Draft202012Validator

SCHEMA = json.loads((Path(__file__).resolve().parents[2] / "docs/json-output.schema.json").read_text())


def definition_of(schema):
    return SCHEMA["$defs"][schema["$ref"].removeprefix("#/$defs/")]


DEFINITIONS = {name: definition_of(case["then"])
               for case in SCHEMA["allOf"] for name in case["if"]["properties"]["format"]["enum"]}


def fields_of(schema):
    """An object with both `$ref` and `properties` extends the definition that it refers to."""
    return {**(fields_of(definition_of(schema)) if "$ref" in schema else {}), **schema["properties"]}


def closed(schema, requires_fields):
    """A copy of the schema whose objects allow only the fields that it describes."""
    result = dict(schema)
    for key in schema.keys() & {"items", "additionalProperties"}:
        result[key] = closed(schema[key], requires_fields)
    if "anyOf" in schema:
        result["anyOf"] = [closed(one, requires_fields) for one in schema["anyOf"]]
    if "properties" in schema:
        fields = fields_of(schema)
        result.pop("$ref", None)
        result.update(type=schema.get("type", "object"), additionalProperties=False,
                      properties={name: closed(one, requires_fields) for name, one in fields.items()})
        if requires_fields:
            # The top level repeats the fields of a check only if there is exactly one.
            promised = schema["properties"] if schema is DEFINITIONS["kelpie.check/1"] else fields
            result["required"] = [name for name, one in promised.items()
                                  if not one.get("description", "").startswith("Added")]
    return result


def closed_validator(requires_fields):
    definitions = {name: closed(one, requires_fields) for name, one in SCHEMA["$defs"].items()}
    return Draft202012Validator({**SCHEMA, "$defs": definitions})


PUBLISHED = Draft202012Validator(SCHEMA)
CLOSED = closed_validator(requires_fields=False)
COMPLETE = closed_validator(requires_fields=True)


def problem_text(error):
    while error.context:  # the other branch of each `anyOf` is null
        error = error.context[0]
    return f"{'.'.join(map(str, error.absolute_path))}: {error.message[-200:]}"


def is_partial(output):
    return (output.get("error") or output.get("result") in ("bad_input", "saved")
            or any(map(is_partial, output.get("diffs", ()))))


def assert_described(output, may_lack_fields=False):
    name = output.get("format")
    if name not in DEFINITIONS:
        raise AssertionError(f"the schema lacks the format {name}")
    validator = CLOSED if may_lack_fields or is_partial(output) else COMPLETE
    problems = [problem_text(error) for error in validator.iter_errors(output)]
    if problems:
        raise AssertionError(f"{name} does not match its schema:\n" + "\n".join(problems[:10]))


def validate_run(words, stdout):
    """Validates and returns the objects that `kelpie WORDS` has printed."""
    if "--json" not in words or list(words[:2]) == ["trace", "cat"]:
        return []
    texts = stdout.split("\n") if words[0] == "lines" else [stdout]
    outputs = [json.loads(text) for text in texts if text]
    for output in outputs:
        assert_described(output, may_lack_fields=words[0] == "report")  # it copies results of earlier releases
    return outputs
