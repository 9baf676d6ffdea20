package dev.pghaadvisor.store;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import org.springframework.transaction.TransactionTimedOutException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link WriteLimiter}. */
class WriteLimiterTests {

	private final WriteLimiter turns = new WriteLimiter(Duration.ZERO);

	@Test
	void twoUsualClustersAreStoredAtOnceAndAThirdIsAskedToWait() {
		assertThat(this.turns.take(3, () -> this.turns.take(3, () -> "stored"))).isEqualTo("stored");
		assertThatExceptionOfType(TransactionTimedOutException.class)
			.isThrownBy(() -> this.turns.take(3, () -> this.turns.take(3, () -> this.turns.take(3, () -> ""))));
	}

	@Test
	void aLargeClusterIsStoredAloneAndAFailureFreesItsTurn() {
		assertThatExceptionOfType(TransactionTimedOutException.class)
			.isThrownBy(() -> this.turns.take(31, () -> this.turns.take(3, () -> "")));
		assertThat(this.turns.take(31, () -> "stored")).isEqualTo("stored");
	}

}
