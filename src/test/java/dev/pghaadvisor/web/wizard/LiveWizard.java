package dev.pghaadvisor.web.wizard;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;

/** Answers questions in a browser and locates the live summary. */
public final class LiveWizard {

	public static final String SIMPLE_SO_FAR = "/advisor?step=read-scaling&criticality=internal&failover-errors=tolerated";

	private LiveWizard() {
	}

	public static Locator changed(Page page) {
		return page.locator("#changed");
	}

	/** Opens the step that has an option. */
	public static void toStepOf(Page page, String option) {
		page.locator("#show").waitFor();
		for (int step = 1; page.locator("#" + option).count() == 0; step++) {
			String current = ".topics > :nth-child(" + step + ")[aria-current]";
			if (page.locator(current).count() == 0) {
				page.click(".topics > :nth-child(" + step + ")");
				page.locator(current).waitFor();
				page.waitForLoadState();
			}
		}
	}

	/** Clicks an option and waits for the URL to update. */
	public static void answer(Page page, String id) {
		toStepOf(page, id);
		String before = page.url();
		page.locator("#" + id).click();
		page.waitForCondition(() -> !page.url().equals(before));
	}

}
