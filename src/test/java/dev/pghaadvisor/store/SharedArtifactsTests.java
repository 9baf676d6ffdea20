package dev.pghaadvisor.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests storing and deleting the same zip concurrently. */
@SpringBootTest(classes = StoreOnly.class, webEnvironment = WebEnvironment.NONE,
		properties = "spring.datasource.url=jdbc:h2:mem:reports")
class SharedArtifactsTests {

	private static final int PEOPLE = 8;

	private static final int ROUNDS = 20;

	@Autowired
	private Reports reports;

	@Autowired
	private Artifacts artifacts;

	@Test
	@Exhaustive
	@TimeLimited
	void storingAndDeletingTheSameDesignConcurrentlyLosesNothing() throws InterruptedException, ExecutionException {
		Recommendation recommendation = Recommendations.ADVISOR.consult(Recommendations.MONITORING, Map.of());
		ExecutorService people = Executors.newFixedThreadPool(PEOPLE);
		try {
			List<Future<List<Created>>> kept = new ArrayList<>();
			for (int person = 0; person < PEOPLE; person++) {
				kept.add(people.submit(() -> storeAndDeleteEverySecond(recommendation)));
			}
			for (Future<List<Created>> future : kept) {
				assertThat(future.get()).hasSize(ROUNDS / 2)
					.allSatisfy((created) -> assertThat(this.reports.find(created.token())).isInstanceOfSatisfying(
							Lookup.Found.class,
							(found) -> assertThat(this.reports.files(found.report()).isEmpty()).isFalse()));
			}
		}
		finally {
			people.shutdownNow();
		}
	}

	@Test
	@Exhaustive
	@TimeLimited
	void deletingTheLastReportsConcurrentlyRemovesTheZip() throws InterruptedException, ExecutionException {
		ExecutorService people = Executors.newFixedThreadPool(2);
		try {
			for (int round = 0; round < ROUNDS; round++) {
				Recommendation recommendation = Recommendations.ADVISOR.consult(Recommendations.MONITORING,
						Map.of("cluster", "last-" + round));
				long before = this.artifacts.count();
				Created one = this.reports.create(recommendation, true);
				Created other = this.reports.create(recommendation, true);
				Future<Deletion> meanwhile = people.submit(() -> this.reports.delete(one.token(), one.deletionToken()));
				assertThat(this.reports.delete(other.token(), other.deletionToken())).isEqualTo(Deletion.DONE);
				assertThat(meanwhile.get()).isEqualTo(Deletion.DONE);
				assertThat(this.artifacts.count()).isEqualTo(before);
			}
		}
		finally {
			people.shutdownNow();
		}
	}

	private List<Created> storeAndDeleteEverySecond(Recommendation recommendation) {
		List<Created> kept = new ArrayList<>();
		for (int round = 0; round < ROUNDS; round++) {
			Created created = this.reports.create(recommendation, true);
			if (round % 2 == 0) {
				kept.add(created);
			}
			else {
				assertThat(this.reports.delete(created.token(), created.deletionToken())).isEqualTo(Deletion.DONE);
			}
		}
		return kept;
	}

}
