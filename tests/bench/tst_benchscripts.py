# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests runner.py with scripted benchmarks, and tables.py with sample.json, whose figures are examples."""
import json
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import runner
import tables

HERE = Path(__file__).resolve().parent
PAGES = ("docs/performance.md", "README.md", "README.zh-CN.md")


def sample():
    return json.loads((HERE / "sample.json").read_text("utf-8"))


class ScriptTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def call(self, script, *arguments):
        return subprocess.run([sys.executable, "-B", HERE / script, *arguments], capture_output=True, encoding="utf-8")


class TablesTest(ScriptTest):
    def setUp(self):
        super().setUp()
        (self.folder / "docs").mkdir()
        for page in PAGES:
            shutil.copy(HERE.parents[1] / page, self.folder / page)

    def pages(self):
        return [(self.folder / page).read_text("utf-8") for page in PAGES]

    def generate(self, *documents):
        paths = [self.folder / f"{index}.json" for index in range(len(documents))]
        for path, document in zip(paths, documents):
            path.write_text(json.dumps(document))
        return self.call("tables.py", "--root", self.folder, *paths)

    def assert_refused(self, reason, *documents):
        before = self.pages()
        process = self.generate(*documents)
        self.assertEqual(process.returncode, 1)
        self.assertIn(reason, process.stderr)
        self.assertEqual(self.pages(), before)

    def test_figures_change_and_prose_stays(self):
        prose = tables.BLOCK.sub("", self.pages()[0])
        self.assertEqual(self.generate(sample()).stderr, "")

        manual = self.pages()[0]
        self.assertIn("2 cores (Example CPU)", manual)
        self.assertIn("| Releasing 2,000 locks, and undoing that | 1.2 s and 1.3 s | `batch` |", manual)
        self.assertIn("With 100,000 locks and 10,000 changes per second, the list stays current.", manual)
        self.assertIn("With 1,000,000 locks and 40,000 changes per second, the list falls behind.", manual)
        self.assertEqual(tables.BLOCK.sub("", manual), prose)

        self.generate(sample())
        self.assertEqual(self.pages()[0], manual)

    def test_a_later_document_replaces_a_benchmark_on_every_page(self):
        later = sample()
        later["benchmarks"] = {"scan": later["benchmarks"]["scan"]}
        later["benchmarks"]["scan"]["results"][0]["list_s"] = 9.96
        self.assertEqual(self.generate(sample(), later).returncode, 0)

        manual, english, chinese = self.pages()
        self.assertIn("| `list` | 10 s | 5.6 s |", manual)
        self.assertIn("| 10 s; 5.6 s over a 30 ms link |", english)
        self.assertIn("| 10 秒；往返时间为 30 毫秒时 5.6 秒 |", chinese)

    def test_the_cost_of_recording_is_that_of_the_command(self):
        self.assertEqual(self.generate(sample()).returncode, 0)

        manual, english, _ = self.pages()
        self.assertIn("| 25% of a core; 9,100 events per second recorded, at 20 bytes each | `record` |", manual)
        self.assertIn("| 25% of a core |", english)

    def test_a_missing_figure_changes_no_file(self):
        document = sample()
        result = document["benchmarks"]["list"]["results"][0]
        for value in (None, -1):
            result["cli_s"] = value
            self.assert_refused("cli_s", document)

        del result["cli_s"]
        self.assert_refused("cli_s", document)
        del document["benchmarks"]["list"]
        self.assert_refused("list has no result", document)

    def test_another_workload_or_machine_changes_no_file(self):
        self.assert_refused("LOCKSCOPE_BENCH_KEYS", sample() | {"settings": {"LOCKSCOPE_BENCH_KEYS": "10"}})
        self.assert_refused("different machines", sample(), sample() | {"machine": {}})

    def test_a_page_without_its_places_changes_no_file(self):
        (self.folder / "README.zh-CN.md").write_text("")
        self.assert_refused("table row", sample())
        (self.folder / "docs/performance.md").write_text("")
        self.assert_refused("markers", sample())

    def test_a_default_run_has_the_names_of_the_sample(self):
        commands = runner.known_commands()
        for name, benchmark in sample()["benchmarks"].items():
            self.assertNotIn(name, runner.ONLY_BY_NAME)
            source = next(HERE.glob(f"bench_{commands[name].program}.*")).read_text("utf-8")
            literals = set(re.findall(r'"((?:[^"\\\n]|\\.)*)"', source))
            for result in benchmark["results"]:
                keys = {result["bench"], *result, *(goal["what"] for goal in result["goals"])} - {"bench", "goals"}
                self.assertEqual(keys - literals, set(), name)


class RunnerTest(ScriptTest):
    @staticmethod
    def printing(is_met):
        goal = {"what": "ms", "measured": 1, "goal": 2, "kind": "at_most", "met": is_met}
        return f"echo '{json.dumps({'bench': 'example', 'goals': [goal]})}'"

    def write_benchmark(self, name, script):
        program = self.folder / f"bench_{name}"
        program.write_text(f"#!/bin/sh\n{script}\n")
        program.chmod(0o755)

    def test_a_default_run_passes_and_gives_each_duration(self):
        for command in runner.known_commands().values():
            self.write_benchmark(command.program, self.printing(True))
        process = self.call("runner.py", self.folder)

        self.assertEqual(process.returncode, 0)
        self.assertRegex(process.stderr, r"(?m)^scan-link +\d+\.\d s  passed$")
        names = json.loads(process.stdout)["benchmarks"].keys()
        self.assertEqual(runner.known_commands().keys() - names, {"proxy", "soak"})

    def test_one_failed_benchmark_fails_the_run(self):
        self.write_benchmark("table", self.printing(True))
        self.assertIn("could not be started", self.failure_of_list())

        failures = {
            "missed a goal": self.printing(False),
            "printed no result": "",
            "not JSON": "echo text",
            "status 1": self.printing(True) + "; exit 1",
            "signal 9": self.printing(True) + "; kill -9 $$",
        }
        for reason, script in failures.items():
            self.write_benchmark("list", script)
            self.assertIn(reason, self.failure_of_list())

    def failure_of_list(self):
        process = self.call("runner.py", self.folder, "list", "table")
        benchmarks = json.loads(process.stdout)["benchmarks"]
        self.assertEqual(process.returncode, 1)
        self.assertIsNone(benchmarks["table"]["failure"])
        return benchmarks["list"]["failure"]

    def test_an_unknown_name_is_an_error(self):
        self.assertEqual(self.call("runner.py", self.folder, "tabel").returncode, 2)


if __name__ == "__main__":
    unittest.main()
