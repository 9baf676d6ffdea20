"""Tests which forecast the demo prints beside an outage."""

from support import HostTest

import demo_watch

FORECASTS = {"LEADER_POWEROFF": "30 40", "LB_POWEROFF": "4 6", "SWITCHOVER": "5 15"}
BEFORE = {"a": ["leader"], "b": ["vip"], "c": []}


class ForecastTests(HostTest):
    def test_the_forecast_fits_what_happened(self):
        for changes, expected in [
            ([{"a": ["down"], "c": ["leader"]}], "a failed leader is 30 s, and at most 40 s"),
            ([{"a": ["down"]}, {}], "a failed leader"),
            ([{"b": ["down"], "c": ["vip"]}], "a failed VIP host is 4 s"),
            ([{"a": [], "c": ["leader"]}], "a switchover is 5 s"),
            ([{"a": ["stopped"], "c": ["leader"]}], "no forecast"),
            ([{"a": ["down"], "b": ["down"]}, {}], "no forecast"),
            ([{"c": ["down"]}], "no forecast"),
            ([{}], "no forecast"),
        ]:
            with self.subTest(changes):
                self.assertIn(expected, demo_watch.forecast([BEFORE, *(BEFORE | one for one in changes)], FORECASTS))
