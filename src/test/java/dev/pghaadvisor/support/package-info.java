/** Runs and fetches the programs that tests need. */
package dev.pghaadvisor.support;
