"""Tests what the demo prints after an outage."""

from unittest import mock

from support import HostTest

from demo_watch import Client, Probe, WaitingQuery


def client(now, reads=None, outages=((100, 130),), **queries):
    ledger = mock.Mock(loss=lambda: "Lost so far: 0 of 9 commits.")
    return Client(ledger, Probe(last=now, outages=list(outages)), reads, queries)


class SummaryTests(HostTest):
    def test_a_hanging_query_gets_its_time_and_is_reported_once(self):
        seen = client(135, hanging=WaitingQuery("", sent=98), freed=WaitingQuery("", sent=131, errors=[20, 114]))
        self.assertEqual(seen.summary(135), [])
        seen.writes.last = 141
        self.assertEqual(
            seen.summary(141),
            [
                "Writes stopped for 30 s. Lost so far: 0 of 9 commits.",
                "Waiting query, hanging: STILL WAITING after 41 s",
                "Waiting query, freed: error after 14 s",
            ],
        )
        self.assertEqual(seen.summary(142), [])

    def test_a_query_that_got_no_error_isnt_called_hanging(self):
        for sent, expected in [(139, "not interrupted"), (0, "wasn't connected")]:
            with self.subTest(expected):
                waiting = WaitingQuery("", sent=sent)
                self.assertEqual(client(141, one=waiting).summary(141)[-1], f"Waiting query, one: {expected}")

    def test_reads_count_only_gaps_of_this_outage(self):
        for reads, expected in [
            (Probe(last=131, outages=[(20, 40)]), "Reads kept working."),
            (Probe(last=131, outages=[(20, 40), (99.8, 104)]), "Reads stopped for 4 s."),
            (Probe(last=101), "Reads stopped for 30 s."),
        ]:
            with self.subTest(expected):
                self.assertEqual(client(131, reads).summary(131)[1], expected)

    def test_two_gaps_are_both_named(self):
        self.assertIn("for 30 s and 2 s.", client(136, outages=[(100, 130), (133, 135)]).summary(136)[0])

    def test_an_earlier_short_gap_doesnt_start_the_clock(self) -> None:
        seen = client(
            141,
            Probe(last=141, outages=[(94, 96)]),
            outages=[(94, 96), (100, 130)],
            freed=WaitingQuery("", sent=139, errors=[105]),
            hanging=WaitingQuery("", sent=98, errors=[95]),
        )
        self.assertEqual(
            seen.summary(141),
            [
                "Writes stopped for 2 s and 30 s. Lost so far: 0 of 9 commits.",
                "Reads kept working.",
                "Waiting query, freed: error after 5 s",
                "Waiting query, hanging: STILL WAITING after 41 s",
            ],
        )

    def test_nothing_is_summed_up_while_writes_fail(self):
        self.assertEqual(client(131).summary(150), [])

    def test_a_line_shows_only_what_the_hosts_report(self):
        seen = client(100, Probe(last=112), hanging=WaitingQuery("", sent=98))
        self.assertEqual(
            seen.line({"a": ["unplugged"], "b": ["vip"]}, 112),
            "leader none  VIP on b     NO WRITE for 12 s  read OK  query hangs (hanging)  (unplugged: a)",
        )
