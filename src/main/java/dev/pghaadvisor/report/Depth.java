package dev.pghaadvisor.report;

/** How much of a report a page shows. The rest stays empty, and isn't calculated. */
public enum Depth {

	/** The verdicts, reasons, risks and hosts beside the wizard's questions. */
	PANEL,

	/** Also the key results, for a link preview. */
	PREVIEW,

	/** Also the remedies and the tabs. */
	WHOLE

}
