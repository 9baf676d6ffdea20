package dev.pghaadvisor.forecast;

import java.util.List;

import dev.pghaadvisor.rules.Design;
import org.jspecify.annotations.Nullable;

/**
 * What people read of a forecast. It is put together for those who do: most forecasts are
 * only compared.
 *
 * @param scenario what happens
 * @param design to which design
 * @param outages of that design
 * @param outage the one that is told
 */
record Words(Scenario scenario, Design design, Outages outages, Outages.Outage outage) {

	String clientSees() {
		return ClientView.of(this.scenario, this.design, this.outages.steps().entry(),
				this.outages.steps().platform().etcdApi(), this.outages.synchronous().on());
	}

	List<ExpectedLane> lanes() {
		return ClientLanes.of(this.scenario, this.design, this.outages.synchronous().on(), this.outage.unbounded(),
				this.outage.span().expected(), this.outages.fenced());
	}

	String how() {
		return this.outage.how().get();
	}

	/** Those that read alike are alike. */
	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof Words words && how().equals(words.how()) && clientSees().equals(words.clientSees())
				&& lanes().equals(words.lanes());
	}

	@Override
	public int hashCode() {
		return how().hashCode();
	}

}
