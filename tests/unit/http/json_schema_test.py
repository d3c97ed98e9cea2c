#!/usr/bin/env python3
"""A public validator checks the schemas against what the writer writes."""
import json
import os
import subprocess
import unittest

from jsonschema import Draft202012Validator


class Schemas(unittest.TestCase):
    def setUp(self):
        self.samples = json.loads(subprocess.check_output([os.environ["SYNOD_JSON_SAMPLES"]]))
        self.components = self.samples.pop("components")["schemas"]

    def validator(self, schema):
        Draft202012Validator.check_schema(schema)
        return Draft202012Validator({**schema, "components": {"schemas": self.components}})

    def admits(self, sample, use, value):
        return self.validator(self.samples[sample][use]).is_valid(value)

    def test_they_admit_all_that_is_written(self):
        self.assertEqual(len(self.samples), 6)
        for sample in self.samples.values():
            for value in sample["values"]:
                self.validator(sample["request"]).validate(value)
                self.validator(sample["response"]).validate(value)

    def test_each_class_is_one_valid_component_for_each_use(self):
        names = ["Locker", "Note", "Order", "PageStreet", "Parcel", "Street", "Street2", "Tree"]
        self.assertLessEqual({name + use for name in names for use in ("", "Input")}, set(self.components))
        for schema in self.components.values():
            Draft202012Validator.check_schema(schema)
        self.assertEqual(self.components["Tree"]["properties"]["branches"]["items"],
                         {"$ref": "#/components/schemas/Tree"})

    def test_the_defaults_are_those_of_the_class(self):
        defaults = {name: field["default"] for name, field in self.components["OrderInput"]["properties"].items()}
        self.assertEqual(defaults, self.samples["order"]["values"][0])

    def test_a_request_may_omit_fields_and_a_response_may_gain_some(self):
        self.assertEqual([self.admits("order", use, {}) for use in ("request", "response")], [True, False])
        grown = {**self.samples["order"]["values"][0], "later": 1}
        self.assertEqual([self.admits("order", use, grown) for use in ("request", "response")], [False, True])

    def test_they_refuse_other_shapes(self):
        for wrong in ({"speed": "warp"}, {"stops": [{}]}, {"stops": [{"text": "", "integer": 1}]}, {"weight": "1"},
                      {"stops": [{"Street": {"number": 256}}]}, {"stamps": []}, {"stamps": {"a": -1}},
                      {"extra": [[1]]}):
            self.assertFalse(self.admits("parcel", "request", wrong), wrong)
        for wrong in {"wait": 5}, {"wait": "5"}, {"due": 0}, {"paid": {"value": "x"}}, {"paid": {"error": "ok?"}}:
            self.assertFalse(self.admits("order", "request", wrong), wrong)
        self.assertFalse(self.admits("note", "response", {"text": 1}))
        self.assertFalse(self.admits("colour", "response", "blue"))


if __name__ == "__main__":
    unittest.main()
