"""Shortens the output of ansible-playbook. With -v, you get Ansible's usual output.

Ansible's own display_ok_hosts=false also hides the messages and the running task, and keeps a banner for each play.
"""

from __future__ import annotations

import os
import re
import sys
import threading
from typing import Any

from ansible import constants
from ansible.plugins.callback import CallbackBase
from ansible.plugins.callback.default import CallbackModule as Default
from ansible.utils.display import Display

DOCUMENTATION = """
name: brief
type: stdout
short_description: shows changes, messages and the result
description: Prints a line for each play, change and slow task. The result or the problem comes last.
extends_documentation_fragment: [default_callback, result_format_callback]
"""

# The messages of these tasks come last. The status replaces the recap.
SUMMARY, STATUS = "Sum up", "Show the status"
# A playbook that only lacks a confirmation stops with this sentence.
PREVIEW = re.compile(r"To (continue|go ahead), add -e really=yes")
SLOW_SECONDS = 10
RECAP = (
    "{host:<26} : ok={ok:<4} changed={changed:<4} unreachable={unreachable:<4} failed={failures:<4} "
    "skipped={skipped:<4} rescued={rescued:<4} ignored={ignored}"
)


def text(message: object) -> str:
    return ("\n".join(map(str, message)) if isinstance(message, list) else str(message)).strip()


def reason(result: dict[str, Any]) -> str:
    keys = ("msg", "censored", "stdout", "stderr", "module_stdout", "module_stderr")
    said = [text(result[key]) for key in keys if result.get(key)]
    useful = [part for part in said if not part.rstrip(".").endswith("non-zero return code")]
    return "\n".join(useful or said) or "To see why, run the playbook again with -v."


class Brief(CallbackBase):
    def __init__(self) -> None:
        super().__init__()
        self.play = self.shown_play = ""
        self.timer: threading.Timer | None = None
        self.changed: dict[str, list[str]] = {}
        self.failed: dict[tuple[str, str], list[str]] = {}
        self.endings: dict[str, str] = {}
        # In newer versions of Ansible, a loop's result doesn't say which items failed or were skipped.
        self.ok_items: dict[str, list[dict[str, Any]]] = {}
        self.failed_items: dict[str, list[dict[str, Any]]] = {}

    def heading(self) -> str:
        """Returns the play's name the first time that the play does something."""
        new, self.shown_play = self.play != self.shown_play, self.play
        return f"{self.play}\n" if new else ""

    def end_task(self) -> None:
        if self.timer:
            self.timer.cancel()
        for task, hosts in self.changed.items():
            self._display.display(f"  changed {', '.join(sorted(hosts))}: {task}", constants.COLOR_CHANGED)
        self.changed.clear()
        self.ok_items.clear()
        self.failed_items.clear()
        sys.stdout.flush()

    def v2_playbook_on_play_start(self, play: Any) -> None:
        self.end_task()
        self.play = play.get_name()

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        self.end_task()
        line = f"  still running: {task.get_name()}\n"
        # Ansible forks its workers, so this thread must not hold the locks of Display or sys.stdout.
        self.timer = threading.Timer(SLOW_SECONDS, lambda: os.write(1, (self.heading() + line).encode()))
        self.timer.daemon = True
        self.timer.start()

    def v2_runner_item_on_ok(self, result: Any) -> None:
        self.ok_items.setdefault(result._host.get_name(), []).append(result._result)

    def v2_runner_item_on_failed(self, result: Any) -> None:
        self.failed_items.setdefault(result._host.get_name(), []).append(result._result)

    def v2_runner_on_ok(self, result: Any) -> None:
        task, values, host = result._task, result._result, result._host.get_name()
        self._handle_warnings(values)
        if task.name in (SUMMARY, STATUS):
            self.endings[task.name] = text(values["msg"])
            return
        if heading := self.heading():
            self._display.display(heading.rstrip())
            # Ansible doesn't flush a pipe, so the timer's line would overtake this one.
            sys.stdout.flush()
        if task.action.endswith("debug"):
            for item in self.ok_items.get(host, [values]):
                said = text(item["msg"]) if "msg" in item else self._dump_results(item)
                if said:
                    named = task.run_once or said.startswith(f"{host}:")
                    source = "" if named else f"{host}:" + ("\n" if "\n" in said else " ")
                    self._display.display("  " + (source + said).replace("\n", "\n  "), constants.COLOR_OK)
        elif values.get("changed"):
            self.changed.setdefault(result.task_name, []).append(host)

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        if result._task.name == STATUS:
            self.endings[STATUS] = text(result._result["msg"])
        elif not ignore_errors:
            host = result._host.get_name()
            for problem in dict.fromkeys(map(reason, self.failed_items.get(host, [result._result]))):
                self.failed.setdefault((result.task_name, problem), []).append(host)

    def v2_runner_on_unreachable(self, result: Any) -> None:
        self.v2_runner_on_failed(result, result._task.ignore_unreachable)

    def v2_on_file_diff(self, result: Any) -> None:
        for item in result._result.get("results", []) if result._task.loop else [result._result]:
            if item.get("changed") and item.get("diff") and (diff := self._get_diff(item["diff"])):
                self._display.display(diff)

    def v2_playbook_on_stats(self, stats: Any) -> None:
        self.end_task()
        show = self._display.display
        if STATUS in self.endings:
            show("\n" + self.endings[STATUS])
        elif self.failed and all(PREVIEW.search(problem) for _, problem in self.failed):
            show("\nPREVIEW (exit status 2)\n" + "\n".join(problem for _, problem in self.failed))
        else:
            show("\nPLAY RECAP")
            for host in sorted(stats.processed):
                show(RECAP.format(host=host, **stats.summarize(host)))
            for (task, problem), hosts in self.failed.items():
                show(f"\nFAILED on {', '.join(sorted(hosts))}: {task}\n{problem}", constants.COLOR_ERROR)
            if SUMMARY in self.endings and not self.failed:
                show("\n" + self.endings[SUMMARY])


class CallbackModule(Default if Display().verbosity else Brief):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "stdout"
    CALLBACK_NAME = "brief"
