package dev.pghaadvisor.store;

/**
 * A durably stored report.
 *
 * @param token the secret in the report's link
 * @param deletionToken the secret that authorises deletion. This token is returned once
 * and stored only as a hash
 */
public record Created(String token, String deletionToken) {

}
