package dev.pghaadvisor.plan.shape;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.rules.Design;

/** The layout of a second site whose hosts aren't known yet. */
public enum StandbySize implements Named {

	SAME, THREE, ONE;

	public static final Choice.Ruled<StandbySize> CHOICE = new Choice.Ruled<>("standby-size",
			Values.of(StandbySize.class));

	public Topology beside(Topology first) {
		if (this == ONE) {
			return Footprint.SIMPLE_1.nodes();
		}
		Topology three = ((first.design() == Design.FULL) ? Footprint.FULL_3 : Footprint.SIMPLE_3).nodes();
		return (this == THREE && first.hosts() > three.hosts()) ? three : first;
	}

}
