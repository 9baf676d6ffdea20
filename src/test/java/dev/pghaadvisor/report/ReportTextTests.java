package dev.pghaadvisor.report;

import java.util.Map;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.report.document.Markdown;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.support.Worded;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static dev.pghaadvisor.support.Sentences.existing;
import static org.assertj.core.api.Assertions.assertThat;

/** A report gives the real reasons, and says each thing once. */
class ReportTextTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					sites=two-and-witness | {row.machines.site-pairs} |
					sites=two-and-witness | {offer.smaller.replication.sync:4:6} | {row.replication.for-limit}
					host-failures=two | {row.machines.spare} |
					hosts=one&replication=quorum&rpo=minutes&write-load=low | {action.pair} | {remedy.none}
					criticality=revenue&etcd=existing&network=gcp&read-age=minutes&read-scaling=now&replication=strict&rto=30s&second-site=three&sites=distant&write-load=heavy | {action.rto.60s} | {action.rto.minutes}
							criticality=business | {recovery.restore} |
					criticality=business | You can lose committed transactions | We estimate that you meet
					criticality=business | {recovery.until-freed} | earlier files
					criticality=internal&rpo=minutes | {trade.writes-stop} | {action.replication.sync}
					availability=best-effort | {tile.average} |
					availability=99.99 | {row.decides.strict-sla-favours-full} | article
					hosts=two | {third-machine.message} | No backups
					hosts=one | {price.one-server} | Consequence
					hosts=one&backups=none&availability=99.9 | {event.title.server-lost} | {event.title.mistake}
					hosts=one&backups=none&criticality=internal | {price.one-server} |
					team=dba-on-call&failure-domains=shared | {recovery.until-rebuilt} | {recovery.wait}
					drivers=multi-host&sites=two-and-witness&hosts=three | only have one replica |
					hosts=one | {row.entry.direct} | others are defaults
					hosts=two&backups=own | {price.promotion} | {tile.second-failure}
					network=routed&hosts=three&drivers=single-host | {row.entry.no-address} | {row.entry.multi-host}
					network=aws | {row.entry.cloud} | Keepalived
					network=aws&rto=30s | {contest.closer.full:45:55} | recommend the simple
					rpo=zero&sites=two | {action.sites.two-and-witness} | Add a small witness
					availability=99.9&team=none | {action.team.generalist} | No design can meet
					sites=three | {recovery.if.leaders-site} | {recovery.if.site}
					sites=three | {limit.distance} | hypervisor
					sites=two-and-witness | {limit.distance.databases} | hypervisor
					platform=rhel-9 | {tile.average} | Consequence
					platform=ubuntu-24 | {platform.not-tried.project} | PGDG
					sites=three | {row.entry.one-subnet} |
					sites=three | {order.site:site2} |
					sites=two | {order.second-site:pg1-b and backup1} | {row.entry.one-subnet}
					hosts=two&backups=s3&drivers=multi-host | {row.entry.both-listed} | {row.entry.other-address}
					sites=two&existing-data=same | {existing.add-site-later} | keep your server, because
					read-scaling=now | {row.reads.age:10} | {row.reads.any-age}
					criticality=internal&rpo=zero&hosts=two | {tile.second-failure} | you lose at most
					platform=rhel-9 | We recommend the full design | Not covered
					existing-data=same | {step.mark-old-server} | {step.reuse-old-server}
					""")
	void aReportSaysThisOnceAndNeverThat(String query, @Worded String once, @Worded String never) {
		ReportView view = new ReportWriter(Recommendations.ADVISOR)
			.view(Recommendations.ADVISOR.consult(Recommendations.answers(query), Map.of()));
		assertThat(Markdown.render("report", view)).containsOnlyOnce(once);
		if (never != null) {
			assertThat(Markdown.render("report", view)).doesNotContain(existing(never));
		}
	}

}
